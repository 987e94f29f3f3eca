package io.starling.node.script;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.starling.node.catalog.CatalogChange;
import io.starling.node.catalog.Section;
import io.starling.node.command.LimitExceededException;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.engine.Digest;
import io.starling.node.command.engine.FunctionInfo;
import io.starling.node.command.engine.Programs;
import io.starling.node.command.engine.ScriptEngine;
import io.starling.node.command.reply.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/** The engine of one thread, and what it has compiled lately. */
public final class ProgramCache implements Programs {
  /** Of sources, for scripts and for libraries. */
  private static final long CACHED_BYTES_MAX = 2 << 20;

  private static final int COMPILE_UNITS = 200;
  private static final int HASHED_BYTES_PER_UNIT = 32;

  private final ScriptEngine engine;
  private final ScriptRegistry scripts;
  private final FunctionRegistry functions;
  private final BoundedCache<Program> compiledScripts = new BoundedCache<>(CACHED_BYTES_MAX);
  private final BoundedCache<ScriptEngine.Library> compiledLibraries =
      new BoundedCache<>(CACHED_BYTES_MAX);

  ProgramCache(ScriptEngine engine, ScriptRegistry scripts, FunctionRegistry functions) {
    this.engine = engine;
    this.scripts = scripts;
    this.functions = functions;
  }

  @Override
  public Program fromSource(byte[] source, LongConsumer work) {
    work.accept(source.length / HASHED_BYTES_PER_UNIT);
    return script(digestOf(source), source, work);
  }

  @Override
  public Program byDigest(byte[] argument, LongConsumer work) {
    String digest = Digest.parse(argument);
    byte[] source = scripts.stored(digest);
    if (source == null) {
      throw new RefusedException(ErrorCode.NOSCRIPT, "No matching script. Please use EVAL.");
    }
    return script(digest, source, work);
  }

  @Override
  public Program function(byte[] name, LongConsumer work) {
    FunctionRegistry.Located found = functions.find(new String(name, ISO_8859_1));
    if (found == null) {
      throw new RefusedException("Function not found");
    }
    ScriptEngine.Library library =
        library(found.library().digest(), found.library().source(), work);
    return new Program(found.function().name(), found.function().flags(), library::call);
  }

  /** Runs a library's code to find its functions, or refuses it. */
  public FunctionLibrary examine(byte[] source) {
    String name = Shebang.libraryName(source);
    String digest = digestOf(source);
    LongConsumer work = budget("FUNCTION LOAD timeout");
    List<FunctionInfo> registered;
    try {
      registered = library(digest, source, work).functions(work);
    } catch (LimitExceededException exceeded) {
      throw new RefusedException("Error registering functions: ERR " + exceeded.getMessage());
    }
    if (registered.isEmpty()) {
      throw new RefusedException("No functions registered");
    }
    return new FunctionLibrary(name, digest, source, registered);
  }

  /** The same for a dump. Short sources can register long texts, so their total is bounded. */
  public List<FunctionLibrary> examineAll(List<byte[]> sources) {
    List<FunctionLibrary> libraries = new ArrayList<>();
    long bytes = 0;
    for (byte[] source : sources) {
      libraries.add(examine(source));
      bytes += libraries.getLast().encode().length;
      if (bytes > Section.FUNCTIONS.bytesMax()) {
        throw new RefusedException("the payload exceeds the limits for functions");
      }
    }
    return libraries;
  }

  /** The work limit of a request, for code that runs outside a segment. */
  private static LongConsumer budget(String error) {
    AtomicLong spent = new AtomicLong();
    return units -> {
      if (spent.addAndGet(units) > Limits.WORK_UNITS_MAX) {
        throw new LimitExceededException(error);
      }
    };
  }

  private Program script(String digest, byte[] source, LongConsumer work) {
    return compiledScripts.computeIfAbsent(
        digest,
        source.length,
        () -> {
          work.accept(COMPILE_UNITS + source.length);
          return new Program(digest, Shebang.scriptFlags(source), engine.compileScript(source));
        });
  }

  private ScriptEngine.Library library(String digest, byte[] source, LongConsumer work) {
    return compiledLibraries.computeIfAbsent(
        digest,
        source.length,
        () -> {
          work.accept(COMPILE_UNITS + source.length);
          return engine.compileLibrary(source);
        });
  }

  private static String digestOf(byte[] source) {
    if (source.length > CatalogChange.VALUE_BYTES_MAX) {
      throw new RefusedException(
          "script is " + source.length + " bytes; the limit is " + CatalogChange.VALUE_BYTES_MAX);
    }
    return Digest.of(source);
  }
}
