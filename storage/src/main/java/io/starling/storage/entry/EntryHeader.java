package io.starling.storage.entry;

/**
 * All of an entry but its value; what comparisons and Merkle trees need.
 *
 * @param version of the write that made it
 * @param expireAtMillis wall-clock deadline in milliseconds since 1970, fixed by the primary;
 *     {@link #NEVER} if it does not expire. A deadline that has passed only hides the entry: it is
 *     gone when the primary's tombstone says so
 * @param flags a {@link ValueType}, and any of {@link #TOMBSTONE}, {@link #BATCH}, {@link
 *     #PASSING}, {@link #PAGED}, {@link #EXPIRING_FIELDS} and {@link #COMPRESSED}
 * @param valueLength as stored, in bytes, 0 to 8 MiB
 * @param valueHash {@link Entry#hashValue} of the value
 */
public record EntryHeader(
    Version version, long expireAtMillis, int flags, int valueLength, long valueHash) {
  /** Flag: the key was deleted, expired or evicted at this version. The value is empty. */
  public static final int TOMBSTONE = 1;

  /** Flag: the entry was written together with others under one version. */
  public static final int BATCH = 1 << 1;

  /** Flag: the value continues in pages, which are entries of their own. */
  public static final int PAGED = 1 << 5;

  /**
   * Flag: its write was sent while an earlier one was uncommitted. Only on tombstones and system
   * entries, from feature level 2.
   */
  public static final int PASSING = 1 << 6;

  /** Flag: the head of a hash ends with {@link FieldDeadlines}. From feature level 3. */
  public static final int EXPIRING_FIELDS = 1 << 7;

  /**
   * Flag: the value of a plain string is a {@link CompressedString}. It shares its bit with {@link
   * #EXPIRING_FIELDS}, and the type tells them apart. From feature level 5.
   */
  public static final int COMPRESSED = EXPIRING_FIELDS;

  /** Requests for longer values are paced. */
  public static final int SMALL_VALUE_BYTES_MAX = 16 << 10;

  /** Every flag that has a meaning. */
  public static final int KNOWN_FLAGS =
      TOMBSTONE | BATCH | ValueType.MASK | PAGED | PASSING | EXPIRING_FIELDS;

  /** No deadline. */
  public static final long NEVER = 0;

  /** Whether flags from another node are known, and possible with a value of this length. */
  public static boolean arePlausible(int flags, int valueLength) {
    return (flags & ~KNOWN_FLAGS) == 0
        && ((flags & EXPIRING_FIELDS) == 0
            || (isCompressed(flags) && valueLength >= CompressedString.STORED_BYTES_MIN)
            || ((flags & ~(BATCH | PAGED | EXPIRING_FIELDS)) == ValueType.HASH.flags()
                && valueLength >= FieldDeadlines.BYTES));
  }

  public boolean isTombstone() {
    return (flags & TOMBSTONE) != 0;
  }

  public boolean isBatch() {
    return (flags & BATCH) != 0;
  }

  public boolean isPassing() {
    return (flags & PASSING) != 0;
  }

  public ValueType type() {
    return ValueType.ofFlags(flags);
  }

  /** Whether it holds the value of a client key: it is no tombstone, page or system entry. */
  public boolean isHead() {
    return !isTombstone() && (flags & ValueType.MASK) < ValueType.PAGE.flags();
  }

  public boolean isPaged() {
    return (flags & PAGED) != 0;
  }

  public boolean hasExpiringFields() {
    return (flags & EXPIRING_FIELDS) != 0 && !isCompressed(flags);
  }

  /** Whether these are the flags of a hash with {@link #EXPIRING_FIELDS}. */
  public static boolean hasExpiringFields(int flags) {
    return (flags & EXPIRING_FIELDS) != 0 && !isCompressed(flags);
  }

  public boolean isCompressed() {
    return (flags & ~BATCH) == COMPRESSED;
  }

  /** Whether these are the flags of a string that is {@link #COMPRESSED}. */
  public static boolean isCompressed(int flags) {
    return (flags & ~BATCH) == COMPRESSED;
  }

  /** Whether the value as clients see it has more than {@link #SMALL_VALUE_BYTES_MAX}. */
  public boolean hasLargeValue() {
    return isCompressed() ? valueLength % 2 == 1 : valueLength > SMALL_VALUE_BYTES_MAX;
  }

  /**
   * The flags that describe the value as clients see it: its type, {@link #PAGED} and {@link
   * #EXPIRING_FIELDS}.
   */
  public int valueFlags() {
    return isCompressed() ? 0 : flags & (ValueType.MASK | PAGED | EXPIRING_FIELDS);
  }

  public boolean expires() {
    return expireAtMillis != NEVER;
  }

  /** Whether a client sees the key at this wall-clock time. */
  public boolean isVisibleAt(long wallMillis) {
    return !isTombstone() && (expireAtMillis == NEVER || wallMillis < expireAtMillis);
  }
}
