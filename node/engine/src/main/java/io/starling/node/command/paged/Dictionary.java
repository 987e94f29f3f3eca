package io.starling.node.command.paged;

import io.starling.node.command.HeldBytes;
import io.starling.storage.entry.Entry;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * An unordered map in a {@link Tree}: the fields of a hash, or the members of a set or sorted set.
 *
 * <p>A small one is a sequence in insertion order, as in Redis. A large one is sorted by a 32-bit
 * hash that precedes each key, which gives scans a cursor that survives any change.
 */
public final class Dictionary {
  private static final int PACKED_MAX = 128;

  /** Bounds the one scan step of a small dictionary. */
  private static final int PACKED_ITEM_BYTES_MAX = 65 << 10;

  private static final long HASH_MAX = 0xffff_ffffL;
  private static final VarHandle BIG_ENDIAN_INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

  private final PagedValue value;
  private final Tree tree;

  /** Uses the first tree and the first number of a value. */
  public Dictionary(PagedValue value) {
    this.value = value;
    this.tree = value.tree(0);
  }

  public PagedValue value() {
    return value;
  }

  public int size() {
    return tree.size();
  }

  public boolean isHashed() {
    return value.number(0) != 0;
  }

  /** The item with this rank in iteration order. Read its key with {@link #keyAt}. */
  public Cursor at(long rank) {
    return tree.at(rank);
  }

  public byte[] keyAt(Cursor item) {
    byte[] key = item.key();
    return isHashed() ? Arrays.copyOfRange(key, Integer.BYTES, key.length) : key;
  }

  public @Nullable Cursor find(byte[] key) {
    return isHashed() ? tree.find(hashed(key)) : tree.findPacked(key);
  }

  public void forEachKey(Consumer<byte[]> visitor) {
    for (Cursor item = at(0); item.isValid(); item.next()) {
      visitor.accept(keyAt(item));
    }
  }

  /** Null if it is empty. */
  public byte @Nullable [] randomKey(RandomGenerator random) {
    return size() == 0 ? null : keyAt(at(random.nextInt(size())));
  }

  public boolean contains(byte[] key) {
    return find(key) != null;
  }

  public byte @Nullable [] get(byte[] key) {
    if (isHashed()) {
      return tree.get(hashed(key));
    }
    Cursor item = find(key);
    return item == null ? null : item.value();
  }

  /** Sets the value of a key, and returns whether the key is new. */
  public boolean put(byte[] key, byte[] mapped) {
    if (isHashed()) {
      return tree.put(hashed(key), mapped);
    }
    Cursor item = find(key);
    if (item == null) {
      tree.insert(tree.at(size()), key, mapped);
    } else {
      tree.setValue(item, mapped);
    }
    if (size() > PACKED_MAX
        || !tree.isPacked()
        || key.length + mapped.length > PACKED_ITEM_BYTES_MAX) {
      value.setNumber(0, 1);
      tree.sortBy(this::hashed);
    }
    return item == null;
  }

  /** Returns whether the key was there. */
  public boolean remove(byte[] key) {
    if (isHashed()) {
      return tree.remove(hashed(key));
    }
    Cursor item = find(key);
    if (item != null) {
      tree.remove(item);
    }
    return item != null;
  }

  /** Returns how many of the keys were there. */
  public int removeAll(List<byte[]> keys) {
    int before = size();
    if (keys.size() < TreeBatch.WORTHWHILE) {
      keys.forEach(this::remove);
    } else {
      value.view().expectWork(TreeBatch.CHANGE_UNITS * keys.size());
      DictionaryBatch batch = new DictionaryBatch(this);
      keys.forEach(batch::remove);
      batch.finish();
    }
    return before - size();
  }

  public void remove(Cursor item) {
    tree.remove(item);
  }

  /**
   * Visits items from a scan cursor on, until the visitor answers false. Items with the same hash,
   * and all of a small dictionary, come in one step.
   *
   * @return the next scan cursor; 0 at the end
   */
  public long scan(long from, Predicate<Cursor> visitor) {
    Cursor item =
        isHashed()
            ? tree.seek(ByteBuffer.allocate(Integer.BYTES).putInt((int) from).array())
            : tree.at(0);
    long last = 0;
    for (boolean wanted = true; item.isValid(); item.next()) {
      long hash = isHashed() ? ByteBuffer.wrap(item.key()).getInt() & HASH_MAX : 0;
      if (!wanted && hash != last) {
        return hash;
      }
      last = hash;
      wanted = visitor.test(item);
    }
    return 0;
  }

  /** A large dictionary is in the order of this number, taken as unsigned. */
  public static int hashOf(byte[] key) {
    return (int) Entry.hashValue(key);
  }

  /** The tree of a dictionary that {@link #isHashed}. Its keys are {@link #hashed}. */
  public Tree tree() {
    return tree;
  }

  public byte[] hashed(byte[] key) {
    if (key.length > HeldBytes.STEP) {
      HeldBytes.checkRoom(value.view(), key.length);
    }
    byte[] hashed = new byte[Integer.BYTES + key.length];
    BIG_ENDIAN_INT.set(hashed, 0, hashOf(key));
    System.arraycopy(key, 0, hashed, Integer.BYTES, key.length);
    return hashed;
  }
}
