package io.starling.node.rdb;

/** Skips the values that Starling has no type for, so that the rest of a file can be read. */
final class ForeignValues {
  private static final String MODULE_ALPHABET =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
  private static final int MODULE_VERSION_BITS = 10;

  /** Hashes with field expiry. Valkey has only the first code, with a layout of its own. */
  private static final int EXPIRING_TABLE_1 = 22;

  private static final int EXPIRING_PACKED_1 = 23;
  private static final int EXPIRING_TABLE_2 = 24;
  private static final int EXPIRING_PACKED_2 = 25;

  private ForeignValues() {}

  static boolean canSkip(int code, boolean valkey) {
    return code == TypeCodes.MODULE_2
        || (code >= EXPIRING_TABLE_1 && code <= (valkey ? EXPIRING_TABLE_1 : EXPIRING_PACKED_2));
  }

  /** Returns what the value was. */
  static String skip(int code, boolean valkey, RdbInput in) {
    if (code == TypeCodes.MODULE_2) {
      return "a value of the module type " + skipModuleData(in);
    }
    if (code >= EXPIRING_TABLE_2) {
      in.skip(Long.BYTES); // The earliest deadline.
    }
    if (code == EXPIRING_PACKED_1 || code == EXPIRING_PACKED_2) {
      in.skipString();
    } else {
      skipExpiringFields(valkey, in);
    }
    return TypeCodes.describeUnsupported(code);
  }

  /** Redis puts the deadline before a field, and Valkey after it. */
  private static void skipExpiringFields(boolean valkey, RdbInput in) {
    for (long fields = in.count(); fields > 0; fields--) {
      if (!valkey) {
        in.number();
      }
      in.skipString();
      in.skipString();
      in.skip(valkey ? Long.BYTES : 0);
    }
  }

  /** Skips a type id and tagged items up to the tag 0. Returns the name of the type. */
  static String skipModuleData(RdbInput in) {
    long id = in.number();
    for (int tag = in.unsignedByte(); tag != 0; tag = in.unsignedByte()) {
      switch (tag) {
        case 1, 2 -> in.number();
        case 3 -> in.skip(Float.BYTES);
        case 4 -> in.skip(Double.BYTES);
        case 5 -> in.skipString();
        default -> throw RdbException.damaged("unknown item in the data of a module");
      }
    }
    StringBuilder name = new StringBuilder();
    for (int shift = Long.SIZE - 6; shift >= MODULE_VERSION_BITS; shift -= 6) {
      name.append(MODULE_ALPHABET.charAt((int) (id >>> shift) & 0x3f));
    }
    return name.toString();
  }
}
