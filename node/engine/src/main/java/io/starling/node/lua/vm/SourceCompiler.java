package io.starling.node.lua.vm;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.starling.node.command.argument.Limits;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.luaj.vm2.LuaError;
import org.luaj.vm2.Prototype;
import org.luaj.vm2.compiler.LuaC;

/**
 * Compiles source text, never bytecode. LuaJ's compiler has no hook, and needs quadratic time for
 * chains of jumps and for constants with equal hashes. Jumps are therefore counted beforehand, and
 * the source reports the progress as it is read.
 */
public final class SourceCompiler {
  private static final Pattern BRANCH =
      Pattern.compile("(?<![g-z_])(?:and|or|elseif|break|goto)(?!\\w)|::");

  /** Lua 5.1 has none. LuaJ resolves them all at once, without reading on. */
  private static final Pattern GOTO = Pattern.compile("(?<![g-z_])goto(?!\\w)|::");

  /** More branches cost more work than an event loop allows, and more labels are refused. */
  private static final int JUMPS_MAX = 8000;

  /** A byte costs one unit of work. */
  private static final int BYTES_PER_REPORT = 1024;

  /** The source is not valid. The message has the position and reason. */
  public static final class InvalidSourceException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public InvalidSourceException(String message) {
      super(message, null, false, false);
    }
  }

  private SourceCompiler() {}

  /**
   * Compiles a chunk, or throws {@link InvalidSourceException}.
   *
   * @param chunkBytes what its memory counts against a script's limit
   * @param work is told of units of about 100 ns; what it throws passes through
   */
  public static Code compile(byte[] source, String chunk, long chunkBytes, LongConsumer work) {
    if (source.length > JUMPS_MAX * 2) {
      long branches = count(BRANCH, source, work);
      if (branches > JUMPS_MAX) {
        work.accept(Limits.WORK_UNITS_MAX);
        if (count(GOTO, source, work) > JUMPS_MAX) {
          throw new InvalidSourceException(
              chunk + ": more than " + JUMPS_MAX + " labels and gotos");
        }
      }
    }
    Prototype compiled = translate(source, chunk, work);
    return new Code(
        ImplicitArg.isUsedBy(compiled)
            ? translate(ImplicitArg.declareIn(source), chunk, work)
            : compiled,
        chunk,
        chunkBytes,
        null);
  }

  private static Prototype translate(byte[] source, String chunk, LongConsumer work) {
    MeteredSource input = new MeteredSource(source, work);
    try {
      return LuaC.instance.compile(input, "=");
    } catch (LuaError error) {
      String reason =
          String.valueOf(error.getMessage())
              .replaceFirst("^[^:]*:\\d+: ", "")
              .replace("<eos>", "<eof>")
              .replaceFirst("(?s)^(unexpected symbol).*", "$1");
      throw input.failure(chunk, reason);
    } catch (NumberFormatException malformed) {
      throw input.failure(chunk, "malformed number");
    } catch (StackOverflowError | IOException | RuntimeException beyondLimits) {
      // LuaJ runs into these instead of reporting that one of its limits is exceeded.
      throw input.failure(chunk, "function or expression too complex");
    }
  }

  private static long count(Pattern words, byte[] source, LongConsumer work) {
    work.accept(source.length / 8);
    return words.matcher(new String(source, ISO_8859_1)).results().count();
  }

  @SuppressWarnings("InputStreamSlowMultibyteRead") // LuaJ reads single bytes.
  private static final class MeteredSource extends ByteArrayInputStream {
    private final LongConsumer work;
    private @Nullable RuntimeException stopped;

    MeteredSource(byte[] source, LongConsumer work) {
      super(source);
      this.work = work;
    }

    @Override
    public synchronized int read() {
      if (pos == count) {
        return -1;
      }
      if (pos % BYTES_PER_REPORT == 0) {
        try {
          work.accept(Math.min(BYTES_PER_REPORT, count - pos));
        } catch (RuntimeException e) {
          stopped = e;
          throw e;
        }
      }
      return buf[pos++] & 0xff;
    }

    RuntimeException failure(String chunk, String reason) {
      if (stopped != null) {
        return stopped;
      }
      long line = 1 + IntStream.range(0, pos - 1).filter(i -> buf[i] == '\n').count();
      return new InvalidSourceException(chunk + ":" + line + ": " + reason);
    }
  }
}
