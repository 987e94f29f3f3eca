package io.starling.storage.keyspace;

import io.starling.storage.id.SegmentLayout;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The space of each database in one segment. A space that no database has is <em>retired</em>. The
 * same entry holds the segment's layout, so whatever depends on one waits for both.
 */
public final class DatabaseMap {
  public static final int DATABASES = 16;

  /**
   * The space of values that are being loaded in pieces. No database has it, and all its heads
   * expire.
   */
  public static final long STAGING_SPACE = (1L << 56) - 1;

  /** The number by which a transaction names that space, in place of a database. */
  public static final int STAGING_DATABASE = 0xffff;

  /** The deadline of the heads that large requests put there. It has passed by every clock. */
  public static final long STAGED_FILE_DEADLINE = 1;

  /** Database n has space n. */
  public static final DatabaseMap INITIAL =
      new DatabaseMap(LongStream.range(0, DATABASES).toArray(), null);

  private final long[] spaces;

  private final @Nullable SegmentLayout layout;

  private DatabaseMap(long[] spaces, @Nullable SegmentLayout layout) {
    this.layout = layout;
    this.spaces = spaces;
  }

  public static DatabaseMap decode(byte[] value) {
    long[] spaces = new long[DATABASES];
    ByteBuffer.wrap(value).asLongBuffer().get(spaces);
    ByteBuffer rest = ByteBuffer.wrap(value).position(DATABASES * Long.BYTES);
    return new DatabaseMap(spaces, rest.hasRemaining() ? SegmentLayout.decode(rest) : null);
  }

  public byte[] encode() {
    byte[] rest = layout == null ? new byte[0] : layout.state().toByteArray();
    ByteBuffer out = ByteBuffer.allocate(DATABASES * Long.BYTES + rest.length);
    out.asLongBuffer().put(spaces);
    return out.put(DATABASES * Long.BYTES, rest).array();
  }

  /**
   * That of the latest change in which the segment took part; null if there was none. It is exact
   * about the segment's own keys.
   */
  public @Nullable SegmentLayout layout() {
    return layout;
  }

  public DatabaseMap with(SegmentLayout next) {
    return new DatabaseMap(spaces, next);
  }

  /** See {@link SegmentLayout#generation}. */
  public int generation(int segment) {
    return layout == null ? 0 : layout.generation(segment);
  }

  /** Whether it comes from an entry, on whose commit every command then depends. */
  public boolean isStored() {
    return this != INITIAL;
  }

  public long spaceOf(int database) {
    return spaces[database];
  }

  /** The database that has a space; -1 if none has. */
  public int databaseOf(long space) {
    for (int database = 0; database < DATABASES; database++) {
      if (spaces[database] == space) {
        return database;
      }
    }
    return -1;
  }

  public boolean isRetired(long space) {
    return space != STAGING_SPACE && databaseOf(space) < 0;
  }

  /** Gives a database an empty space, above all that are mapped and above {@code highestUsed}. */
  public DatabaseMap flush(int database, long highestUsed) {
    long[] changed = spaces.clone();
    changed[database] = 1 + Arrays.stream(spaces).reduce(highestUsed, Math::max);
    return new DatabaseMap(changed, layout);
  }

  public DatabaseMap swap(int first, int second) {
    long[] changed = spaces.clone();
    changed[first] = spaces[second];
    changed[second] = spaces[first];
    return new DatabaseMap(changed, layout);
  }
}
