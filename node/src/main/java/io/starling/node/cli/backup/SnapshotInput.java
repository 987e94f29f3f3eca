package io.starling.node.cli.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.node.remote.RespClient;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/**
 * The RDB file that a node sends in answer to SYNC. It ends only at the node's end mark, and
 * otherwise throws.
 *
 * <p>A node that gives up appends its reason, even in the middle of a value. The latest bytes are
 * held back, so that the reason is never read as data.
 */
final class SnapshotInput extends BlockInput {
  private static final String START = "$EOF:";
  private static final String FAILURE = "\r\n-SNAPSHOTFAILED ";
  private static final int HELD_BYTES = 1024;

  private final InputStream in;
  private final byte[] mark;
  private final byte[] buffer = new byte[64 << 10];
  private int start;
  private int end;
  private boolean complete;

  SnapshotInput(InputStream in, byte[] mark) {
    this.in = in;
    this.mark = mark;
  }

  /** Asks for a snapshot with users and scripts. */
  static SnapshotInput request(RespClient client) throws IOException {
    client.call("REPLCONF", "catalog", "1");
    client.send("SYNC");
    client.flush();
    String line;
    do {
      line = client.readLine().strip();
    } while (line.isEmpty());
    if (!line.startsWith(START)) {
      throw new IOException("the node refused the snapshot: " + line.replaceFirst("^-", ""));
    }
    return new SnapshotInput(client.input(), line.substring(START.length()).getBytes(ISO_8859_1));
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    while (!complete && end - start <= HELD_BYTES) {
      fill();
    }
    if (start == end && length > 0) {
      return -1;
    }
    int count = Math.min(length, end - start - (complete ? 0 : HELD_BYTES));
    System.arraycopy(buffer, start, into, offset, count);
    start += count;
    return count;
  }

  private void fill() throws IOException {
    System.arraycopy(buffer, start, buffer, 0, end - start);
    end -= start;
    start = 0;
    int count = in.read(buffer, end, buffer.length - end);
    if (count < 0) {
      String tail = new String(buffer, 0, end, UTF_8);
      int failure = tail.lastIndexOf(FAILURE);
      throw new IOException(
          failure < 0
              ? "the node closed the connection before the end of the snapshot"
              : tail.substring(failure + FAILURE.length()).strip());
    }
    end += count;
    if (end >= mark.length && Arrays.equals(buffer, end - mark.length, end, mark, 0, mark.length)) {
      end -= mark.length;
      complete = true;
    }
  }
}
