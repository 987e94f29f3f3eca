package io.starling.node.cli.backup;

import java.nio.ByteBuffer;

/**
 * What an archive holds.
 *
 * @param instantMillis the wall time of the snapshot
 * @param functions counts libraries
 * @param rdbBytes the size before compression
 */
record Manifest(
    long instantMillis, long keys, long functions, long scripts, long users, long rdbBytes) {
  static final int BYTES = 6 * Long.BYTES;

  static Manifest readFrom(ByteBuffer in) {
    return new Manifest(
        in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong());
  }

  void writeTo(ByteBuffer out) {
    out.putLong(instantMillis)
        .putLong(keys)
        .putLong(functions)
        .putLong(scripts)
        .putLong(users)
        .putLong(rdbBytes);
  }
}
