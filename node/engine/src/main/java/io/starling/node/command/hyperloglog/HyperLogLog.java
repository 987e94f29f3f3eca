package io.starling.node.command.hyperloglog;

import io.starling.node.command.EncodingParameter;
import io.starling.node.command.EventClass;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.string.StringValue;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.commons.codec.digest.MurmurHash2;
import org.jspecify.annotations.Nullable;

/**
 * The HyperLogLog of one key, opened for one command; empty if the key is missing.
 *
 * <p>Its header has {@code HYLL}, the encoding, three unused bytes and a cached count. Reads do not
 * write, so the count is always marked as stale.
 */
final class HyperLogLog {
  static final byte[] MAGIC = {'H', 'Y', 'L', 'L'};
  static final int HEADER_BYTES = 16;
  static final byte DENSE = 0;
  static final byte SPARSE = 1;
  private static final byte STALE = (byte) 0x80;
  private static final int HASH_SEED = 0xadc83b19;
  private static final int ALL_REGISTERS_UNITS = 400;
  private static final int SPARSE_BYTES_PER_UNIT = 64;

  private final SegmentView view;
  private final Key key;
  private final StringValue string;

  /** The registers if they are sparse; otherwise they are changed in the string. */
  private byte @Nullable [] sparse = SparseEncoding.EMPTY;

  HyperLogLog(SegmentView view, Key key) {
    this.view = view;
    this.key = key;
    this.string = StringValue.open(view, key);
    if (!string.exists()) {
      return;
    }
    byte[] header = string.read(0, HEADER_BYTES);
    int bodyBytes = string.length() - HEADER_BYTES;
    byte encoding = header[MAGIC.length];
    boolean fits =
        encoding == SPARSE ? bodyBytes >= 0 : encoding == DENSE && bodyBytes == DenseEncoding.BYTES;
    if (!fits || Arrays.mismatch(header, MAGIC) < MAGIC.length) {
      throw new RefusedException(
          ErrorCode.WRONGTYPE, "Key is not a valid HyperLogLog string value.");
    }
    sparse = encoding == SPARSE ? string.read(HEADER_BYTES, bodyBytes) : null;
  }

  boolean exists() {
    return string.exists();
  }

  /** Returns whether a register changed. */
  boolean add(byte[] element) {
    long hash = MurmurHash2.hash64(element, element.length, HASH_SEED);
    int index = (int) hash & (Registers.COUNT - 1);
    int rank =
        1
            + Math.min(
                Registers.RANK_BITS, Long.numberOfTrailingZeros(hash >>> Registers.INDEX_BITS));
    if (sparse != null && rank <= SparseEncoding.RANK_MAX) {
      view.charge(1 + sparse.length / SPARSE_BYTES_PER_UNIT);
      byte[] raised = SparseEncoding.raise(sparse, index, rank);
      if (raised == null) {
        return false;
      }
      if (mayStaySparse(raised)) {
        sparse = raised;
        return true;
      }
    }
    if (sparse != null) {
      Registers registers = new Registers();
      mergeInto(registers);
      setDense(registers);
    }
    int offset = HEADER_BYTES + DenseEncoding.groupOffset(index);
    byte[] group = string.read(offset, DenseEncoding.GROUP_BYTES);
    boolean changed = DenseEncoding.raise(group, 0, index, rank);
    if (changed) {
      string.write(offset, group);
    }
    return changed;
  }

  void mergeInto(Registers registers) {
    view.charge(ALL_REGISTERS_UNITS);
    if (sparse == null) {
      DenseEncoding.mergeInto(registers, string.read(HEADER_BYTES, DenseEncoding.BYTES));
    } else {
      SparseEncoding.mergeInto(registers, sparse);
    }
  }

  void set(Registers registers) {
    sparse = sparse == null ? null : SparseEncoding.encode(registers);
    if (sparse == null || !mayStaySparse(sparse)) {
      setDense(registers);
    }
  }

  void save() {
    byte[] header = Arrays.copyOf(MAGIC, HEADER_BYTES);
    header[MAGIC.length] = sparse == null ? DENSE : SPARSE;
    header[HEADER_BYTES - 1] = STALE;
    if (sparse != null) {
      replace(header, sparse);
    } else if (string.length() > HEADER_BYTES + DenseEncoding.BYTES) {
      replace(header, string.read(HEADER_BYTES, DenseEncoding.BYTES));
    } else {
      if (!Arrays.equals(header, string.read(0, HEADER_BYTES))) {
        string.write(0, header);
      }
      string.save();
    }
    view.notify(EventClass.STRING, "pfadd", key);
  }

  private void replace(byte[] header, byte[] body) {
    byte[] bytes = ByteBuffer.allocate(header.length + body.length).put(header).put(body).array();
    Limits.check(key, bytes.length);
    EntryHeader old = view.header(key);
    view.setEdited(key, bytes, old == null ? EntryHeader.NEVER : old.expireAtMillis());
  }

  private boolean mayStaySparse(byte[] runs) {
    return HEADER_BYTES + runs.length
        <= view.services().encoding(EncodingParameter.HLL_SPARSE_MAX_BYTES);
  }

  private void setDense(Registers registers) {
    sparse = null;
    string.write(HEADER_BYTES, DenseEncoding.encode(registers));
  }
}
