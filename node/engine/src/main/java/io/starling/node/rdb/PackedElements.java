package io.starling.node.rdb;

import org.jspecify.annotations.Nullable;

/**
 * Reads the containers that Redis packs into one string. The links for walking backwards are
 * skipped.
 */
final class PackedElements implements Elements {
  static final int END = 0xff;

  /** In the header of a ziplist or listpack: too many to count. */
  static final int MANY = 0xffff;

  private static final int LONG_LENGTH = 0xfe;

  private enum Layout {
    ZIPMAP,
    ZIPLIST,
    LISTPACK
  }

  private final RdbInput in;
  private final Layout layout;
  private final long announced;
  private long count;

  private PackedElements(RdbInput in, Layout layout, long announced) {
    this.in = in;
    this.layout = layout;
    this.announced = announced;
  }

  static Elements zipmap(RdbInput outer) {
    RdbInput in = outer.openString();
    int pairs = in.unsignedByte();
    return new PackedElements(in, Layout.ZIPMAP, pairs < LONG_LENGTH ? 2L * pairs : MANY);
  }

  static Elements ziplist(RdbInput outer) {
    RdbInput in = openSized(outer);
    in.littleEndian(Integer.BYTES); // The offset of the last element.
    return new PackedElements(in, Layout.ZIPLIST, in.littleEndian(Short.BYTES));
  }

  static Elements listpack(RdbInput outer) {
    RdbInput in = openSized(outer);
    return new PackedElements(in, Layout.LISTPACK, in.littleEndian(Short.BYTES));
  }

  static Elements intset(RdbInput outer) {
    RdbInput in = outer.openString();
    int width = (int) in.littleEndian(Integer.BYTES);
    long size = in.littleEndian(Integer.BYTES);
    RdbException.require(
        (width == 2 || width == 4 || width == 8) && size * width == in.remaining(),
        "an intset has the wrong size");
    return () -> in.remaining() == 0 ? null : in.integer(width);
  }

  private static RdbInput openSized(RdbInput outer) {
    RdbInput in = outer.openString();
    long length = in.remaining();
    RdbException.require(
        in.littleEndian(Integer.BYTES) == length, "a container has the wrong size");
    return in;
  }

  @Override
  public byte @Nullable [] poll() {
    int first = in.unsignedByte();
    if (first == END) {
      in.requireEnd();
      RdbException.require(
          announced == MANY || announced == count, "a container has the wrong count");
      return null;
    }
    count++;
    return switch (layout) {
      case ZIPMAP -> zipmapElement(first);
      case ZIPLIST -> ziplistElement(first);
      case LISTPACK -> listpackElement(first);
    };
  }

  private byte[] zipmapElement(int first) {
    long length = first == LONG_LENGTH ? in.littleEndian(Integer.BYTES) : first;
    int padding = count % 2 == 0 ? in.unsignedByte() : 0;
    byte[] element = in.bytes(length);
    in.bytes(padding);
    return element;
  }

  private byte[] ziplistElement(int previousLength) {
    if (previousLength == LONG_LENGTH) {
      in.littleEndian(Integer.BYTES);
    }
    int tag = in.unsignedByte();
    if (tag < 0x80) {
      return in.bytes(tag < 0x40 ? tag : ((tag & 0x3f) << 8) | in.unsignedByte());
    }
    if (tag >= 0xf1 && tag <= 0xfd) {
      return in.decimal(tag - 0xf1L);
    }
    return switch (tag) {
      case 0x80 -> in.bytes(in.bigEndian(Integer.BYTES));
      case 0xfe -> in.integer(1);
      case 0xc0 -> in.integer(2);
      case 0xf0 -> in.integer(3);
      case 0xd0 -> in.integer(4);
      case 0xe0 -> in.integer(8);
      default -> throw RdbException.damaged("unknown ziplist encoding");
    };
  }

  private byte[] listpackElement(int tag) {
    long before = in.remaining() + 1;
    byte[] element = listpackContent(tag);
    skipBackLink(before - in.remaining());
    return element;
  }

  /**
   * Seven bits a byte. Where a length fills all of them, Redis 7.0 puts a zero first and Valkey 9
   * does not.
   */
  private void skipBackLink(long length) {
    int width = Math.ceilDiv(Long.SIZE - Long.numberOfLeadingZeros(length), 7);
    in.bigEndian(in.unsignedByte() == 0 ? width : width - 1);
  }

  private byte[] listpackContent(int tag) {
    if (tag < 0x80) {
      return in.decimal(tag);
    }
    if (tag < 0xc0) {
      return in.bytes(tag & 0x3f);
    }
    if (tag < 0xe0) {
      long bits = ((tag & 0x1fL) << 8) | in.unsignedByte();
      return in.decimal(bits < 0x1000 ? bits : bits - 0x2000);
    }
    if (tag < 0xf0) {
      return in.bytes(((tag & 0x0f) << 8) | in.unsignedByte());
    }
    return switch (tag) {
      case 0xf0 -> in.bytes(in.littleEndian(Integer.BYTES));
      case 0xf1 -> in.integer(2);
      case 0xf2 -> in.integer(3);
      case 0xf3 -> in.integer(4);
      case 0xf4 -> in.integer(8);
      default -> throw RdbException.damaged("unknown listpack encoding");
    };
  }
}
