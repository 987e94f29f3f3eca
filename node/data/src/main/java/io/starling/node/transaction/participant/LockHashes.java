package io.starling.node.transaction.participant;

import com.google.protobuf.ByteString;
import io.starling.node.transaction.KeyIndex;
import io.starling.node.transaction.Steps;
import io.starling.storage.entry.Key;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The locks of an intent with a log, at four bytes for each key. A new primary locks all keys with
 * these hashes, without reading the log. The rare other key with such a hash only waits.
 */
final class LockHashes {
  static final LockHashes NONE = new LockHashes(ByteString.EMPTY);

  private final int[] ascending;

  LockHashes(ByteString encoded) {
    ascending = new int[encoded.size() / Integer.BYTES];
    encoded.asReadOnlyByteBuffer().asIntBuffer().get(ascending);
  }

  static ByteString encode(KeyIndex keys) {
    ByteBuffer out = ByteBuffer.allocate(Integer.BYTES * keys.size());
    IntStream.range(0, keys.size()).map(keys::hashAt).sorted().forEach(out::putInt);
    return Steps.wrap(out.array());
  }

  boolean covers(Key stored) {
    return Arrays.binarySearch(ascending, stored.hashCode()) >= 0;
  }
}
