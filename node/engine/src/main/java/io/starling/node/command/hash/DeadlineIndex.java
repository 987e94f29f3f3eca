package io.starling.node.command.hash;

import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.paged.Dictionary;
import io.starling.node.command.paged.PagedValue;
import io.starling.node.command.paged.Tree;
import io.starling.node.level.NodeLevel;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.FieldDeadlines;
import io.starling.storage.id.FeatureLevel;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The deadlines of a hash's fields, in two more trees of its value: one by field, and one by time.
 * The expired fields are the first items of the second, so a rank counts them.
 */
public final class DeadlineIndex {
  /** Bounds the work of removing a field in the background. */
  public static final int NAME_BYTES_MAX = 64 << 10;

  private static final int BY_FIELD = 1;
  private static final int BY_TIME = 2;

  private final PagedValue value;

  public DeadlineIndex(PagedValue hash) {
    this.value = hash;
  }

  int size() {
    return value.treeSize(BY_TIME);
  }

  /** {@link EntryHeader#NEVER} if the field has none. */
  long get(byte[] field) {
    byte[] stored = mayHave(field) ? value.tree(BY_FIELD).get(hashed(field)) : null;
    return stored == null ? EntryHeader.NEVER : ByteBuffer.wrap(stored).getLong();
  }

  private boolean mayHave(byte[] field) {
    return size() > 0 && field.length <= NAME_BYTES_MAX;
  }

  /** Replaces or removes a deadline, and returns the old one. */
  public long set(byte[] field, long deadline) {
    long old = get(field);
    if (old == deadline) {
      return old;
    }
    if (old != EntryHeader.NEVER) {
      value.tree(BY_TIME).remove(timed(old, hashed(field)));
    }
    if (deadline == EntryHeader.NEVER) {
      value.tree(BY_FIELD).remove(hashed(field));
      return old;
    }
    if (value.view().featureLevel() < FeatureLevel.ELASTIC) {
      throw new RefusedException(NodeLevel.refusal("field expiry", FeatureLevel.ELASTIC));
    }
    if (field.length > NAME_BYTES_MAX) {
      throw new RefusedException(
          "the name of a field that expires has at most " + NAME_BYTES_MAX + " bytes");
    }
    value.tree(BY_FIELD).put(hashed(field), timed(deadline, Tree.EMPTY));
    value.tree(BY_TIME).put(timed(deadline, hashed(field)), Tree.EMPTY);
    return old;
  }

  /** The number of deadlines at or before a time. */
  int countThrough(long millis) {
    return value.tree(BY_TIME).rankOf(timed(millis + 1, Tree.EMPTY));
  }

  /** The field with this many earlier deadlines. */
  byte[] fieldAt(int rank) {
    byte[] key = value.tree(BY_TIME).at(rank).key();
    return Arrays.copyOfRange(key, Long.BYTES + Integer.BYTES, key.length);
  }

  long deadlineAt(int rank) {
    return ByteBuffer.wrap(value.tree(BY_TIME).at(rank).key()).getLong();
  }

  /** Must precede the saving of the value. */
  public void summarize(int liveFields) {
    value.setFieldDeadlines(
        size() == 0
            ? null
            : new FieldDeadlines(
                deadlineAt(0),
                size() == value.size() ? deadlineAt(size() - 1) : EntryHeader.NEVER,
                liveFields));
  }

  /**
   * In the order of a large hash, so that walks and removals visit neighbouring pages of all trees.
   */
  private static byte[] hashed(byte[] field) {
    return ByteBuffer.allocate(Integer.BYTES + field.length)
        .putInt(Dictionary.hashOf(field))
        .put(field)
        .array();
  }

  private static byte[] timed(long millis, byte[] rest) {
    return ByteBuffer.allocate(Long.BYTES + rest.length).putLong(millis).put(rest).array();
  }
}
