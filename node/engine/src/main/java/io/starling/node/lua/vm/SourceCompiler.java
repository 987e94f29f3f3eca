package io.starling.node.lua.vm;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.starling.node.command.argument.RefusedException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.luaj.vm2.LuaError;
import org.luaj.vm2.compiler.LuaC;

/**
 * Compiles source text, never bytecode. LuaJ's compiler has no hook, and needs quadratic time for
 * chains of jumps and for constants with equal hashes. Jumps are therefore counted beforehand, and
 * a long source has a deadline.
 */
public final class SourceCompiler {
  private static final Pattern JUMP =
      Pattern.compile("(?<![g-z_])(?:and|or|elseif|break|goto)(?!\\w)|::");
  private static final int JUMPS_MAX = 8000;

  /** A shorter source cannot take long. */
  private static final int UNTIMED_BYTES = 64 << 10;

  private static final long NANOS_MAX = 300_000_000;

  private SourceCompiler() {}

  /**
   * Compiles a chunk.
   *
   * @param nanos a monotonic clock
   * @throws RefusedException with the position and reason
   */
  public static Code compile(byte[] source, String chunk, LongSupplier nanos) {
    if (source.length > JUMPS_MAX * 2
        && JUMP.matcher(new String(source, ISO_8859_1)).results().count() > JUMPS_MAX) {
      throw new RefusedException(chunk + ": more than " + JUMPS_MAX + " branches");
    }
    TimedSource input = new TimedSource(source, nanos);
    try {
      return new Code(LuaC.instance.compile(input, "="), chunk);
    } catch (LuaError error) {
      String reason =
          String.valueOf(error.getMessage())
              .replaceFirst("^[^:]*:\\d+: ", "")
              .replace("<eos>", "<eof>")
              .replaceFirst("(?s)^(unexpected symbol).*", "$1");
      throw input.refusal(chunk, reason);
    } catch (NumberFormatException malformed) {
      throw input.refusal(chunk, "malformed number");
    } catch (StackOverflowError | IOException | RuntimeException beyondLimits) {
      // LuaJ runs into these instead of reporting that one of its limits is exceeded.
      throw input.refusal(chunk, "function or expression too complex");
    }
  }

  @SuppressWarnings("InputStreamSlowMultibyteRead") // LuaJ reads single bytes.
  private static final class TimedSource extends ByteArrayInputStream {
    private final LongSupplier nanos;
    private long deadline;

    TimedSource(byte[] source, LongSupplier nanos) {
      super(source);
      this.nanos = nanos;
    }

    @Override
    public synchronized int read() {
      if (pos == UNTIMED_BYTES) {
        deadline = nanos.getAsLong() + NANOS_MAX;
      } else if (pos > UNTIMED_BYTES && pos % 1024 == 0 && nanos.getAsLong() - deadline > 0) {
        throw new LuaError("compilation takes too long");
      }
      return pos < count ? buf[pos++] & 0xff : -1;
    }

    RefusedException refusal(String chunk, String reason) {
      long line = 1 + IntStream.range(0, pos - 1).filter(i -> buf[i] == '\n').count();
      return new RefusedException(chunk + ":" + line + ": " + reason);
    }
  }
}
