package io.starling.node.script;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.starling.node.catalog.CatalogChange;
import io.starling.node.catalog.Section;
import io.starling.node.command.LimitExceededException;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.engine.Digest;
import io.starling.node.command.engine.FunctionInfo;
import io.starling.node.command.engine.Programs;
import io.starling.node.command.engine.ScriptEngine;
import io.starling.node.command.engine.ScriptMeter;
import io.starling.node.command.reply.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/** The engine of one thread, and what it has compiled lately. */
public final class ProgramCache implements Programs {
  /** Of sources, for scripts and for libraries. */
  private static final long CACHED_BYTES_MAX = 2 << 20;

  private static final int COMPILE_UNITS = 200;

  /** About the 500 ms that Redis allows. */
  private static final long LOAD_UNITS_MAX = 5_000_000;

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
    String digest = Digest.of(source, work);
    return source.length > CatalogChange.VALUE_BYTES_MAX
        ? compile(digest, source, work)
        : script(digest, source, work);
  }

  /** Returns the digest of a source that compiles and that the catalog can hold, or refuses it. */
  public String examineScript(byte[] source) {
    return script(digestOf(source), source, units -> {}).name();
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

    List<FunctionInfo> registered;
    try {
      registered = library(digest, source, units -> {}).functions(new LoadMeter());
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

  /** Limits the code of a library while it is loaded. */
  private static final class LoadMeter implements ScriptMeter {
    private long spent;

    @Override
    public void charge(long units) {
      spent += units;
      if (spent > LOAD_UNITS_MAX) {
        throw new LimitExceededException("FUNCTION LOAD timeout");
      }
    }

    @Override
    public RuntimeException tooLarge(String message) {
      return new LimitExceededException(message);
    }
  }

  private Program script(String digest, byte[] source, LongConsumer work) {
    return compiledScripts.computeIfAbsent(
        digest, source.length, () -> compile(digest, source, work));
  }

  private Program compile(String digest, byte[] source, LongConsumer work) {
    work.accept(COMPILE_UNITS);
    return new Program(digest, Shebang.scriptFlags(source), engine.compileScript(source, work));
  }

  private ScriptEngine.Library library(String digest, byte[] source, LongConsumer work) {
    return compiledLibraries.computeIfAbsent(
        digest,
        source.length,
        () -> {
          work.accept(COMPILE_UNITS);
          return engine.compileLibrary(source, work);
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
