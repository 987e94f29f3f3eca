package io.starling.node.importing.live;

import io.starling.node.importing.TargetLimits;
import io.starling.node.remote.FastInput;
import io.starling.storage.entry.Key;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Reads the commands of a replication stream or an append-only file. */
public final class CommandReader {

  /** Of a command that is too large, so that its keys can be named. */
  public static final long KEPT_BYTES_MAX = 64L << 20;

  private static final int ARGUMENT_OVERHEAD_BYTES = 32;

  /**
   * One command.
   *
   * @param whole false if it exceeds the limits, and then empty words may stand for those longer
   *     than a key, and words beyond {@link #KEPT_BYTES_MAX} are left out
   */
  public record Parsed(List<byte[]> words, boolean whole) {}

  /** The input is not a command, or ends within one. */
  public static final class MalformedException extends IOException {
    private static final long serialVersionUID = 1L;

    private final boolean truncated;

    MalformedException(boolean truncated) {
      super(truncated ? "a command is incomplete" : "a command is malformed");
      this.truncated = truncated;
    }

    public boolean isTruncated() {
      return truncated;
    }
  }

  private final FastInput in;
  private final TargetLimits limits;

  public CommandReader(FastInput in, TargetLimits limits) {
    this.limits = limits;
    this.in = in;
  }

  public Parsed read() throws IOException {
    List<byte[]> words = new ArrayList<>();
    boolean whole = true;
    long bytes = 0;
    long keptBytes = 0;
    for (long left = number('*'); left > 0; left--) {
      long length = number('$');
      bytes += length + ARGUMENT_OVERHEAD_BYTES;
      whole &= length <= limits.elementBytesMax() && bytes <= limits.requestBytesMax();
      int kept = whole || length <= Key.LENGTH_MAX ? (int) length : 0;
      keptBytes += kept + ARGUMENT_OVERHEAD_BYTES;
      if (whole || keptBytes <= KEPT_BYTES_MAX) {
        words.add(in.readNBytes(kept));
        length -= kept;
      }
      if (length > 0) {
        long _ = in.skip(length); // Skips less only at the end, which the next byte shows.
      }
      require(next() == '\r' && next() == '\n');
    }
    require(!words.isEmpty());
    return new Parsed(words, whole);
  }

  /** Skips a line of an append-only file that starts with {@code #}, such as a timestamp. */
  public void skipAnnotation() throws IOException {
    for (int octet = next(); octet != '\n'; octet = next()) {
      require(octet != 0);
    }
  }

  private long number(char prefix) throws IOException {
    require(next() == prefix);
    long number = 0;
    for (int digit = next(); digit != '\r'; digit = next()) {
      require(digit >= '0' && digit <= '9' && number <= Integer.MAX_VALUE);
      number = 10 * number + digit - '0';
    }
    require(next() == '\n');
    return number;
  }

  private int next() throws IOException {
    int octet = in.read();
    if (octet < 0) {
      throw new MalformedException(/* truncated= */ true);
    }
    return octet;
  }

  private static void require(boolean wellFormed) throws MalformedException {
    if (!wellFormed) {
      throw new MalformedException(/* truncated= */ false);
    }
  }
}
