package io.starling.chaos.harness.traffic;

import io.starling.node.bench.Bench;
import io.starling.storage.id.HashSlot;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Keys whose values carry a version, and what clients know of each. A key has at most one write in
 * flight, so its versions are applied in order. A write returns the value that it replaces, so it
 * cannot hide the loss of the write before it.
 */
public final class VersionedKeys {
  static final int NAME_BYTES = Bench.key(0).length;

  /** The version of a key that does not exist. */
  static final int ABSENT = 0;

  /** The version of a value that no client wrote to this key. */
  static final int FOREIGN = -1;

  private static final int NONE = -1;
  private static final int HEADER_BYTES = 2 * Integer.BYTES;
  private static final int NOISE_BYTES = 1 << 20;

  private final int valueBytes;
  private final byte[] names;
  private final short[] slots;

  /** The keys of each slot form a ring. */
  private final int[] nextInSlot;

  private final int[] sent;
  private final int[] acknowledged;

  /** Key and version of the writes with an unknown outcome, which may take effect at any time. */
  private final Set<Long> unknown = new HashSet<>();

  private final boolean[] beingWritten;
  private final BitSet wrong = new BitSet();
  private final SplittableRandom random = new SplittableRandom(1);
  private final byte[] noise;
  private long acknowledgedWrites;

  /**
   * @param numbers in the keys' names
   * @param valueBytes at least 8
   */
  public VersionedKeys(IntStream numbers, int valueBytes) {
    int[] all = numbers.toArray();
    this.valueBytes = valueBytes;
    names = new byte[all.length * NAME_BYTES];
    slots = new short[all.length];
    for (int key = 0; key < all.length; key++) {
      byte[] name = Bench.key(all[key]);
      System.arraycopy(name, 0, names, key * NAME_BYTES, NAME_BYTES);
      slots[key] = (short) HashSlot.of(name);
    }
    nextInSlot = rings(slots);
    sent = new int[all.length];
    acknowledged = new int[all.length];
    beingWritten = new boolean[all.length];
    noise = new byte[NOISE_BYTES + valueBytes];
    random.nextBytes(noise);
  }

  private static int[] rings(short[] slots) {
    int[] next = new int[slots.length];
    int[] first = new int[HashSlot.COUNT];
    Arrays.fill(first, NONE);
    for (int key = 0; key < slots.length; key++) {
      if (first[slots[key]] == NONE) {
        first[slots[key]] = key;
        next[key] = key;
      } else {
        next[key] = next[first[slots[key]]];
        next[first[slots[key]]] = key;
      }
    }
    return next;
  }

  /** The hash slot of the key with this number in its name. */
  public static int slotOfNumber(int number) {
    return HashSlot.of(Bench.key(number));
  }

  public int count() {
    return slots.length;
  }

  /** The indexes of the keys in some slots. Any thread may ask. */
  public int[] inSlots(IntPredicate chosen) {
    return IntStream.range(0, count()).filter(key -> chosen.test(slots[key])).toArray();
  }

  public long acknowledgedWrites() {
    return acknowledgedWrites;
  }

  /** The keys that have been seen without an acknowledged write, or with a value never written. */
  public int wrongCount() {
    return wrong.cardinality();
  }

  int slot(int key) {
    return slots[key];
  }

  int valueBytes() {
    return valueBytes;
  }

  /**
   * Gives a write a key of its slot that has no write in flight, its own if possible. Waiting for
   * its own would make a queue for each key, which overflows long before the nodes are busy.
   *
   * @return false if every key of the slot is being written
   */
  boolean findFreeKey(Request write) {
    int key = write.key;
    while (beingWritten[key]) {
      key = nextInSlot[key];
      if (key == write.key) {
        return false;
      }
    }
    write.key = key;
    return true;
  }

  void putName(int key, ByteBuffer out) {
    out.put(names, key * NAME_BYTES, NAME_BYTES);
  }

  /** The rest of a value is random, so that copies do not compress. */
  void putValue(Request write, ByteBuffer out) {
    out.putInt(write.key).putInt(write.version);
    out.put(noise, random.nextInt(NOISE_BYTES), valueBytes - HEADER_BYTES);
  }

  /** The version of the value in a part of a buffer. */
  int versionOf(int key, ByteBuffer in, int from, int length) {
    return length == valueBytes && in.getInt(from) == key
        ? in.getInt(from + Integer.BYTES)
        : FOREIGN;
  }

  void sending(Request request) {
    request.acknowledgedBefore = acknowledged[request.key];
    if (request.write) {
      request.version = ++sent[request.key];
      beingWritten[request.key] = true;
    }
  }

  /** Checks the version that a request read or replaced. */
  void answered(Request request, int version) {
    int key = request.key;
    boolean stale = version < request.acknowledgedBefore && !unknown.contains(id(key, version));
    if (stale || version < ABSENT || version > sent[key]) {
      wrong.set(key);
    }
    if (request.write) {
      acknowledged[key] = request.version;
      acknowledgedWrites++;
      beingWritten[key] = false;
    }
  }

  /** The request was sent and certainly not applied. */
  void redirected(Request request) {
    if (request.write) {
      beingWritten[request.key] = false;
    }
  }

  /** The request was sent and may have been applied. */
  void failed(Request request) {
    if (request.write) {
      unknown.add(id(request.key, request.version));
      beingWritten[request.key] = false;
    }
  }

  private static long id(int key, int version) {
    return ((long) key << Integer.SIZE) + version;
  }
}
