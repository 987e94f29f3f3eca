package io.starling.node.wire.bundle;

/**
 * The size limit and record types of a bundle. Any other type is an answer ({@link
 * BundledReplies}). They are part of the peer protocol.
 */
public final class BundleFormat {
  public static final int BYTES_MAX = 48 << 10;

  static final byte APPEND = 1;
  static final byte APPENDED = 2;
  static final byte FORWARD = 3;

  /**
   * An append whose entries are the records of journal and map; from feature level 3, in place of
   * {@link #APPEND}.
   */
  static final byte APPEND_RECORDS = 8;

  // From feature level 5.
  static final byte APPEND_DELTA = 15;
  static final byte EARLY_ANSWER = 16;

  /**
   * In the context number of a forward: its database and user follow. Below feature level 3 there
   * is no other bit.
   */
  static final int NAMES_DATABASE = 1;

  static final int ROAMS = 2;

  /** The tracker follows, before any database and user. */
  static final int NAMES_TRACKER = 4;

  static final int NO_TOUCH = 8;

  /** The bits from here on are the version of the layout. */
  static final int VERSION_SHIFT = 4;

  private BundleFormat() {}
}
