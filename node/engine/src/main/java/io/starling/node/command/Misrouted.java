package io.starling.node.command;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.storage.id.SegmentLayout;
import java.util.List;

/**
 * A segment's answers to a request that an outdated layout has sent there. Nothing was applied. The
 * sender {@linkplain #query asks} that segment for its layout, and routes the request again.
 */
public final class Misrouted {
  /** {@code segment.layout VERSION}: the stored layout if that is later, otherwise nil. */
  public static final String QUERY = "segment.layout";

  /**
   * {@code segment.drop-foreign SEGMENT CURSOR}: one step of removing the keys that a segment had
   * given away before it lost its latest writes. The reply is the next cursor, and 0 at the end or
   * if the segment has its layout.
   */
  public static final String DROP_FOREIGN = "segment.drop-foreign";

  /** The segment has gained or lost keys. It refuses all later requests of that version too. */
  public static final Reply STALE =
      Reply.failure(ErrorCode.TRYAGAIN, "keys have moved between segments; nothing was changed");

  /** A key that is to be watched or awaited belongs to another segment. */
  public static final Reply KEY_MOVED =
      Reply.failure(ErrorCode.ERR, "the key has moved to another segment");

  private Misrouted() {}

  public static boolean isStale(Reply reply) {
    return reply instanceof Reply.Failure && reply.equals(STALE);
  }

  public static List<byte[]> query(SegmentLayout known) {
    return List.of(QUERY.getBytes(US_ASCII), Integer.toString(known.version()).getBytes(US_ASCII));
  }
}
