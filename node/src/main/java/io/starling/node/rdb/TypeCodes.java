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

  private TypeCodes() {}

  /**
   * Names what a code without a reader stands for. Redis and Valkey both use 22 for field expiry.
   */
  static String describeUnsupported(int code) {
    return switch (code) {
      case MODULE_1, MODULE_2 -> "a module value";
      case 22, 23, 24, 25 -> "a hash with field expiry";
      case 26, 27 -> "a stream encoding above version 3";
      default -> "RDB value type " + code;
    };
  }
}
