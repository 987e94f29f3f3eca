package io.starling.antientropy.copy;

import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.segment.EntrySize;

/** Counts heads and their deadlines. The counts may be negative, to describe a change. */
public final class KeyTally {
  private long keys;
  private long expiring;
  private long withExpiringFields;
  private long paged;
  private long bytes;

  /** Sums of the upper and lower halves of all expiry times; a single sum could overflow. */
  private long expiryHighSum;

  private long expiryLowSum;

  /** Adds a head if {@code sign} is 1, and takes it away if that is -1. */
  public void count(Key key, EntryHeader head, int sign) {
    keys += sign;
    withExpiringFields += head.hasExpiringFields() ? sign : 0;
    paged += head.isPaged() ? sign : 0;
    bytes += sign * EntrySize.of(key, head);
    if (head.expires()) {
      expiring += sign;
      expiryHighSum += sign * (head.expireAtMillis() >> Integer.SIZE);
      expiryLowSum += sign * (head.expireAtMillis() & 0xffff_ffffL);
    }
  }

  public void add(KeyTally other) {
    keys += other.keys;
    expiring += other.expiring;
    withExpiringFields += other.withExpiringFields;
    paged += other.paged;
    bytes += other.bytes;
    expiryHighSum += other.expiryHighSum;
    expiryLowSum += other.expiryLowSum;
  }

  public long keys() {
    return keys;
  }

  public long expiring() {
    return expiring;
  }

  public long withExpiringFields() {
    return withExpiringFields;
  }

  long paged() {
    return paged;
  }

  long bytes() {
    return bytes;
  }

  /** The mean expiry time of the keys that have one; 0 if none has. */
  public long meanExpireAtMillis() {
    return expiring == 0 ? 0 : Math.round((expiryHighSum * 0x1p32 + expiryLowSum) / expiring);
  }
}
