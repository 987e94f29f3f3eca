package io.starling.node.importing.live;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.starling.node.importing.ImportStoppedException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * Receives the RDB file that follows SYNC or PSYNC: after its length, or between two equal marks.
 */
final class SnapshotTransfer {
  private static final String MARKED = "$EOF:";
  private static final String TARGET_FAILURE = "-SNAPSHOTFAILED ";
  private static final int TAIL_BYTES = 1024;
  private static final int LINE_BYTES_MAX = 4096;

  private SnapshotTransfer() {}

  /** The next line that is not empty. A server sends empty ones while it prepares a snapshot. */
  static String nextLine(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    while (line.length() < LINE_BYTES_MAX) {
      int next = in.read();
      if (next < 0) {
        throw new EOFException("the connection was closed; the server's log may say why");
      }
      if (next == '\n' && !line.isEmpty()) {
        return line.toString();
      }
      if (next != '\n' && next != '\r') {
        line.append((char) next);
      }
    }
    throw new ImportStoppedException("the server does not speak the replication protocol");
  }

  /** A closing mark is copied too. Nothing follows it until the replica acknowledges. */
  static void copy(InputStream in, OutputStream out) throws IOException {
    String header = nextLine(in);
    boolean marked = header.startsWith(MARKED);
    if (!marked && !header.matches("\\$\\d{1,18}")) {
      throw header.startsWith("-NOPERM")
          ? new ImportStoppedException(header.substring(1))
          : new IOException("no snapshot was sent: " + header);
    }
    byte[] chunk = new byte[64 << 10];
    String tail = "";
    long left = marked ? Long.MAX_VALUE : Long.parseLong(header.substring(1));
    while (marked ? !tail.endsWith(header.substring(MARKED.length())) : left > 0) {
      int count = in.read(chunk, 0, (int) Math.min(chunk.length, left));
      if (count < 0) {
        int reason = tail.lastIndexOf(TARGET_FAILURE);
        throw new EOFException(
            reason < 0
                ? "the snapshot ends early"
                : tail.substring(reason + TARGET_FAILURE.length()).strip());
      }
      try {
        out.write(chunk, 0, count);
      } catch (IOException e) {
        throw new ImportStoppedException("cannot write to --spool-dir: " + e.getMessage());
      }
      left -= count;
      int fresh = Math.min(count, TAIL_BYTES);
      tail =
          tail.substring(Math.max(0, tail.length() + fresh - TAIL_BYTES))
              + new String(chunk, count - fresh, fresh, ISO_8859_1);
    }
  }
}
