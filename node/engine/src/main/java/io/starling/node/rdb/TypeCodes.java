package io.starling.node.rdb;

/** The byte that gives the type and encoding of a value. */
final class TypeCodes {
  static final int STRING = 0;
  static final int LIST = 1;
  static final int SET = 2;
  static final int ZSET_TEXT = 3;
  static final int HASH = 4;
  static final int ZSET = 5;
  static final int MODULE_1 = 6;
  static final int MODULE_2 = 7;
  static final int HASH_ZIPMAP = 9;
  static final int LIST_ZIPLIST = 10;
  static final int SET_INTSET = 11;
  static final int ZSET_ZIPLIST = 12;
  static final int HASH_ZIPLIST = 13;
  static final int QUICKLIST_1 = 14;
  static final int STREAM_1 = 15;
  static final int HASH_LISTPACK = 16;
  static final int ZSET_LISTPACK = 17;
  static final int QUICKLIST_2 = 18;
  static final int STREAM_2 = 19;
  static final int SET_LISTPACK = 20;
  static final int STREAM_3 = 21;

  /** Hashes whose fields may expire. Valkey has only the first code, with a layout of its own. */
  static final int EXPIRING_TABLE_1 = 22;

  static final int EXPIRING_PACKED_1 = 23;
  static final int EXPIRING_TABLE_2 = 24;
  static final int EXPIRING_PACKED_2 = 25;
  static final int STREAM_4 = 26;
  static final int STREAM_5 = 27;
  static final int ARRAY = 28;

  private TypeCodes() {}

  /** Whether {@link ValueReader} knows the layout. Redis and Valkey assign new codes separately. */
  static boolean isReadable(int code, boolean valkey) {
    return code <= ZSET || (code >= HASH_ZIPMAP && code <= (valkey ? EXPIRING_TABLE_1 : STREAM_5));
  }

  /** Names what a code without a reader stands for. */
  static String describeUnsupported(int code, boolean valkey) {
    if (code == MODULE_1 || code == MODULE_2) {
      return "a module value";
    }
    return code == ARRAY && !valkey ? "an array" : "RDB value type " + code;
  }
}
