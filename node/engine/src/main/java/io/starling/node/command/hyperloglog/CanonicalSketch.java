package io.starling.node.command.hyperloglog;

import io.starling.node.command.argument.RefusedException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Makes HyperLogLogs comparable: equal registers can have different encodings and cached counts.
 */
public final class CanonicalSketch {
  private CanonicalSketch() {}

  /** The dense form without a count; any string that is not a HyperLogLog is returned as it is. */
  public static byte[] of(byte[] string) {
    if (string.length <= HyperLogLog.HEADER_BYTES
        || Arrays.mismatch(string, HyperLogLog.MAGIC) < HyperLogLog.MAGIC.length) {
      return string;
    }
    byte[] body = Arrays.copyOfRange(string, HyperLogLog.HEADER_BYTES, string.length);
    byte encoding = string[HyperLogLog.MAGIC.length];
    if (encoding == HyperLogLog.SPARSE) {
      Registers registers = new Registers();
      try {
        SparseEncoding.mergeInto(registers, body);
      } catch (RefusedException malformed) {
        return string;
      }
      body = DenseEncoding.encode(registers);
    } else if (encoding != HyperLogLog.DENSE || body.length != DenseEncoding.BYTES) {
      return string;
    }
    return ByteBuffer.allocate(HyperLogLog.HEADER_BYTES + body.length)
        .put(HyperLogLog.MAGIC)
        .put(HyperLogLog.HEADER_BYTES, body)
        .array();
  }
}
