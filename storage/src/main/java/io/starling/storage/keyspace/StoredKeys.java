package io.starling.storage.keyspace;

import io.starling.storage.entry.Key;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * The keys under which entries are stored at feature level 2.
 *
 * <pre>
 * key                                   a head in space 0, unless the key starts with PREFIX
 * PREFIX  n  space:n bytes  key         any other head; n is 0 to 7
 * PREFIX  'P'  file:8  page:4           a page
 * PREFIX  'D' | 'F' | 'G' | 'Q' index:8 system entries
 * PREFIX  'I' | 'C' | 'S' ...           system entries of transactions: {@link TransactionRecord}
 * PREFIX  'R'  connection               the receipt of a blocking pop
 * </pre>
 */
public final class StoredKeys {
  private static final byte[] PREFIX = java.util.HexFormat.of().parseHex("f7c19e00b5fe83d9");
  static final int KIND_AT = PREFIX.length;
  static final int BODY_AT = KIND_AT + 1;
  public static final int PAGE_KEY_LENGTH = BODY_AT + Long.BYTES + Integer.BYTES;
  private static final int SPACE_BYTES_MAX = 7;
  private static final byte[] BLANK_PAGE_KEY = reserved('P', Long.BYTES + Integer.BYTES).array();
  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  /** Holds the {@link DatabaseMap}; absent while that is the initial one. */
  public static final Key DATABASES = Key.of(reserved('D', 0).array());

  /** Holds the id of the latest page file. */
  public static final Key LAST_FILE = Key.of(reserved('F', 0).array());

  /** Holds the top of the {@link Garbage} stack. */
  public static final Key GARBAGE = Key.of(reserved('G', 0).array());

  /** Is written only to force the writes before it to disk. */
  public static final Key SYNC_MARK = Key.of(reserved('S', 0).array());

  /** Is never stored. A change of the layout locks it. */
  public static final Key LAYOUT_LOCK = Key.of(reserved('L', 0).array());

  private StoredKeys() {}

  public static boolean isReserved(Key key) {
    byte[] bytes = key.bytes();
    return bytes.length >= KIND_AT
        && bytes[0] == PREFIX[0]
        && Arrays.equals(bytes, 0, KIND_AT, PREFIX, 0, KIND_AT);
  }

  /** Whether a stored key is that of a head, and not of a page or a system entry. */
  public static boolean isHead(Key stored) {
    return !isReserved(stored) || spaceBytes(stored) >= 0;
  }

  public static Key head(long space, Key clientKey) {
    if (space == 0 && !isReserved(clientKey)) {
      return clientKey;
    }
    int spaceBytes = Long.BYTES - Long.numberOfLeadingZeros(space) / Byte.SIZE;
    ByteBuffer out = ByteBuffer.allocate(BODY_AT + spaceBytes + clientKey.length());
    out.put(PREFIX).put((byte) spaceBytes);
    for (int i = spaceBytes - 1; i >= 0; i--) {
      out.put((byte) (space >>> (Byte.SIZE * i)));
    }
    return Key.of(out.put(clientKey.bytes()).array());
  }

  /** Whether a client key in part of an array is its own stored key. False for a few that are. */
  public static boolean isOwnHead(long space, byte[] bytes, int offset, int length) {
    return space == 0 && (length == 0 || bytes[offset] != PREFIX[0]);
  }

  /** The space of a head. Accepts any bytes, since level 1 stores client keys unescaped. */
  public static long spaceOf(Key head) {
    long space = 0;
    int end = BODY_AT + spaceBytes(head);
    for (int i = BODY_AT; i < end; i++) {
      space = (space << Byte.SIZE) | Byte.toUnsignedLong(head.bytes()[i]);
    }
    return space;
  }

  public static Key clientKeyOf(Key head) {
    int spaceBytes = spaceBytes(head);
    return spaceBytes < 0
        ? head
        : Key.of(Arrays.copyOfRange(head.bytes(), BODY_AT + spaceBytes, head.length()));
  }

  public static Key page(long file, int page) {
    byte[] key = BLANK_PAGE_KEY.clone();
    LONG.set(key, BODY_AT, file);
    INT.set(key, BODY_AT + Long.BYTES, page);
    return Key.of(key);
  }

  public static boolean isPage(Key stored) {
    return stored.length() == PAGE_KEY_LENGTH
        && isReserved(stored)
        && stored.bytes()[KIND_AT] == 'P';
  }

  public static long fileOf(Key page) {
    return (long) LONG.get(page.bytes(), BODY_AT);
  }

  public static int numberOf(Key page) {
    return (int) INT.get(page.bytes(), BODY_AT + Long.BYTES);
  }

  /** Holds the element of the {@link Garbage} stack at this depth, while it is not the top. */
  public static Key buriedGarbage(long depth) {
    return Key.of(reserved('Q', Long.BYTES).putLong(depth).array());
  }

  /** Holds the outcome of the latest blocking pop of a client connection. */
  public static Key receipt(byte[] connection) {
    return Key.of(reserved('R', connection.length).put(connection).array());
  }

  public static boolean isReceipt(Key stored) {
    return stored.length() > BODY_AT && isReserved(stored) && stored.bytes()[KIND_AT] == 'R';
  }

  /** The length of the space id in a prefixed head; negative for any other key. */
  private static int spaceBytes(Key key) {
    if (!isReserved(key) || key.length() < BODY_AT) {
      return -1;
    }
    int kind = key.bytes()[KIND_AT];
    return kind <= SPACE_BYTES_MAX && BODY_AT + kind <= key.length() ? kind : -1;
  }

  static ByteBuffer reserved(int kind, int bodyBytes) {
    return ByteBuffer.allocate(BODY_AT + bodyBytes).put(PREFIX).put((byte) kind);
  }
}
