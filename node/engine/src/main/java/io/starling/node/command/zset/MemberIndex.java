package io.starling.node.command.zset;

import io.starling.node.command.element.ElementScan;
import io.starling.node.command.paged.Cursor;
import io.starling.node.command.paged.Dictionary;
import io.starling.node.command.paged.DictionaryBatch;
import io.starling.node.command.paged.PagedValue;
import io.starling.node.command.paged.Tree;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.function.IntFunction;
import java.util.function.ObjDoubleConsumer;
import java.util.stream.IntStream;

/**
 * Maps the members of a large sorted set to their scores.
 *
 * <p>A long member is not stored a second time. It is indexed by its SHA-256 digest, and mapped to
 * a locator: a prefix of its order key that has the whole score and is above the preceding key. A
 * scan finds the member by seeking the locator. Only an insertion right before the member, with the
 * same score, can make a locator too short.
 */
final class MemberIndex {
  private static final int SHORT_BYTES_MAX = 48;
  private static final int DIGEST_BYTES_PER_UNIT = 64;

  /** The last byte of a dictionary key says what precedes it. */
  private static final byte MEMBER = 0;

  private static final byte DIGEST = 1;

  /** The number of the value that is 1 once a long member has been indexed. */
  private static final int HAS_LOCATORS = 1;

  private final PagedValue value;
  private final Dictionary dictionary;
  private final Tree order;

  MemberIndex(PagedValue value, Tree order) {
    this.value = value;
    this.dictionary = new Dictionary(value);
    this.order = order;
  }

  boolean isEmpty() {
    return dictionary.size() == 0;
  }

  /** NaN if it is not a member. */
  double score(byte[] member) {
    byte[] stored = dictionary.get(keyOf(member));
    return stored == null ? Double.NaN : OrderKeys.score(stored);
  }

  /** Indexes a key that has been put into the order tree. */
  void put(byte[] orderKey) {
    byte[] previous = Tree.EMPTY;
    if (isLong(orderKey)) {
      value.setNumber(HAS_LOCATORS, 1);
      previous = neighbour(orderKey, false);
    }
    putAfter(previous, orderKey);
    if (value.number(HAS_LOCATORS) != 0) {
      byte[] next = neighbour(orderKey, true);
      if (Arrays.mismatch(orderKey, next) >= OrderKeys.scoreLength(orderKey) && isLong(next)) {
        putAfter(orderKey, next);
      }
    }
  }

  void remove(byte[] member) {
    dictionary.remove(keyOf(member));
  }

  /** One step of ZSCAN; returns the next cursor. */
  long scan(long from, ElementScan scan, ObjDoubleConsumer<byte[]> visitor) {
    return dictionary.scan(
        from,
        item -> {
          byte[] key = dictionary.keyAt(item);
          byte[] stored = item.value();
          byte[] member =
              key[key.length - 1] == MEMBER
                  ? Arrays.copyOf(key, key.length - 1)
                  : OrderKeys.member(order.seek(stored).key());
          visitor.accept(member, OrderKeys.score(stored));
          return scan.continuesAfter(member.length);
        });
  }

  private void putAfter(byte[] previous, byte[] orderKey) {
    dictionary.put(keyOf(OrderKeys.member(orderKey)), locator(previous, orderKey));
  }

  /** Like {@link #put}, for the highest key. */
  void append(byte[] previous, byte[] orderKey, DictionaryBatch batch) {
    boolean isLong = isLong(orderKey);
    if (isLong) {
      value.setNumber(HAS_LOCATORS, 1);
    }
    batch.put(keyOf(OrderKeys.member(orderKey)), locator(isLong ? previous : Tree.EMPTY, orderKey));
  }

  static byte[] locator(byte[] previous, byte[] orderKey) {
    return Arrays.copyOf(
        orderKey,
        Math.max(OrderKeys.scoreLength(orderKey), Arrays.mismatch(previous, orderKey) + 1));
  }

  Dictionary dictionary() {
    return dictionary;
  }

  /** Whether these members can be indexed without a look at their neighbours. */
  boolean needsNoLocators(int count, IntFunction<byte[]> members) {
    return value.number(HAS_LOCATORS) == 0
        && IntStream.range(0, count).allMatch(i -> members.apply(i).length <= SHORT_BYTES_MAX);
  }

  private byte[] neighbour(byte[] orderKey, boolean forward) {
    Cursor item = order.seek(orderKey);
    item.move(forward);
    return item.isValid() ? item.key() : Tree.EMPTY;
  }

  private static boolean isLong(byte[] orderKey) {
    return orderKey.length - OrderKeys.scoreLength(orderKey) > SHORT_BYTES_MAX;
  }

  byte[] keyOf(byte[] member) {
    boolean isShort = member.length <= SHORT_BYTES_MAX;
    byte[] name = isShort ? member : digest(member);
    byte[] key = Arrays.copyOf(name, name.length + 1);
    key[name.length] = isShort ? MEMBER : DIGEST;
    return key;
  }

  private byte[] digest(byte[] member) {
    value.charge(2 + member.length / DIGEST_BYTES_PER_UNIT);
    try {
      return MessageDigest.getInstance("SHA-256").digest(member);
    } catch (NoSuchAlgorithmException missing) {
      throw new IllegalStateException("every Java runtime has SHA-256", missing);
    }
  }
}
