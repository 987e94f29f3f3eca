package io.starling.node.importing.live;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.node.importing.ImportStoppedException;
import io.starling.node.rdb.RdbInput;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.TimeUnit;

/**
 * What the auxiliary fields at the start of a snapshot say about the stream after it.
 *
 * @param database selected at the start; a source that is itself a replica sends no SELECT first
 */
record SnapshotHeader(long takenAtMillis, int database) {
  private static final int MAGIC_BYTES = 9;
  private static final int AUX = 0xFA;

  static SnapshotHeader read(InputStream snapshot) throws IOException {
    snapshot.skipNBytes(MAGIC_BYTES);
    RdbInput in = new RdbInput(snapshot, Long.MAX_VALUE, units -> {});
    long seconds = -1;
    int database = 0;
    while (in.unsignedByte() == AUX) {
      String name = new String(in.string(), US_ASCII);
      String value = new String(in.string(), US_ASCII);
      if (name.equals("ctime") && value.matches("[0-9]{1,12}")) {
        seconds = Long.parseLong(value);
      } else if (name.equals("repl-stream-db") && value.matches("[0-9]{1,9}")) {
        database = Integer.parseInt(value);
      }
    }
    if (seconds < 0) {
      throw new ImportStoppedException("the source's snapshot does not say when it was taken");
    }
    return new SnapshotHeader(TimeUnit.SECONDS.toMillis(seconds), database);
  }
}
