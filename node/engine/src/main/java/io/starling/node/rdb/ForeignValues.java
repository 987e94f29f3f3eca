package io.starling.node.rdb;

/** Skips the values that Starling has no type for, so that the rest of a file can be read. */
final class ForeignValues {
  private static final String MODULE_ALPHABET =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
  private static final int MODULE_VERSION_BITS = 10;

  private static final int ARRAY_INTEGER = 1;
  private static final int ARRAY_DOUBLE = 2;
  private static final int ARRAY_TAG_MAX = 3;

  private ForeignValues() {}

  static boolean canSkip(int code, boolean valkey) {
    return code == TypeCodes.MODULE_2 || (code == TypeCodes.ARRAY && !valkey);
  }

  /** Returns what the value was. */
  static String skip(int code, RdbInput in) {
    if (code == TypeCodes.MODULE_2) {
      return "a value of the module type " + skipModuleData(in);
    }
    skipArray(in);
    return "an array";
  }

  /** A count, an optional insert position, and for each element its index, a tag and a value. */
  private static void skipArray(RdbInput in) {
    long elements = in.count();
    if (in.number() != 0) {
      in.number();
    }
    for (; elements > 0; elements--) {
      in.number();
      long tag = in.count();
      RdbException.require(tag <= ARRAY_TAG_MAX, "unknown element of an array");
      if (tag == ARRAY_INTEGER || tag == ARRAY_DOUBLE) {
        in.skip(Long.BYTES);
      } else {
        in.skipString();
      }
    }
  }

  /** Skips what modules have attached to the next key: a class id and items for each of them. */
  static void skipKeyMetadata(RdbInput in) {
    for (long classes = in.count(); classes > 0; classes--) {
      in.skip(Integer.BYTES);
      skipItems(in);
    }
  }

  private static void skipItems(RdbInput in) {
    for (int tag = in.unsignedByte(); tag != 0; tag = in.unsignedByte()) {
      switch (tag) {
        case 1, 2 -> in.number();
        case 3 -> in.skip(Float.BYTES);
        case 4 -> in.skip(Double.BYTES);
        case 5 -> in.skipString();
        default -> throw RdbException.damaged("unknown item in the data of a module");
      }
    }
  }

  /** Skips a type id and tagged items up to the tag 0. Returns the name of the type. */
  static String skipModuleData(RdbInput in) {
    long id = in.number();
    skipItems(in);
    StringBuilder name = new StringBuilder();
    for (int shift = Long.SIZE - 6; shift >= MODULE_VERSION_BITS; shift -= 6) {
      name.append(MODULE_ALPHABET.charAt((int) (id >>> shift) & 0x3f));
    }
    return name.toString();
  }
}
