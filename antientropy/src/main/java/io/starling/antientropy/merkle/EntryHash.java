package io.starling.antientropy.merkle;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.record.EntryView;

/**
 * One 64-bit number for a key and all that it maps to, the value by its hash. Every field goes
 * through XXH3, so that numbers of different entries are independent and a sum of them does not
 * cancel.
 */
final class EntryHash {
  private static final Hasher64 XXH3 = Hashing.xxh3_64();

  private EntryHash() {}

  /** The part that old and new entry of a key share. */
  static long ofKey(Key key) {
    return XXH3.hashBytesToLong(key.bytes());
  }

  static long ofKey(EntryView entry) {
    return XXH3.hashBytesToLong(entry.keyBytes, entry.keyOffset, entry.keyLength);
  }

  static long of(long keyHash, EntryHeader header) {
    Version version = header.version();
    return of(
        XXH3.hashLongLongLongToLong(keyHash, version.epoch(), version.sequence()),
        header.expireAtMillis(),
        header.flags(),
        header.valueLength(),
        header.valueHash());
  }

  static long of(long keyHash, EntryView entry) {
    return of(
        XXH3.hashLongLongLongToLong(keyHash, entry.epoch, entry.sequence),
        entry.expireAtMillis,
        entry.flags,
        entry.valueLength,
        entry.valueHash);
  }

  private static long of(
      long keyAndVersion, long expireAtMillis, int flags, int valueLength, long valueHash) {
    return XXH3.hashLongLongToLong(
        keyAndVersion,
        XXH3.hashLongLongLongToLong(expireAtMillis, (long) flags << 32 | valueLength, valueHash));
  }
}
