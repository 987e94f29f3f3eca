package io.starling.node.forwarding;

import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RankRange;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.argument.ValueOptions;
import io.starling.node.command.spec.ReplyExtent;
import io.starling.node.command.spec.Trait;
import io.starling.node.routing.SegmentRequest;
import io.starling.storage.entry.Entry;
import java.util.List;

/**
 * An estimate of what evaluating a request costs. It depends on the stored values: appending one
 * byte to a large value copies and replicates all of it.
 *
 * @param workBytes bytes that are copied
 * @param replyBytes size of the reply; 0 if it is small
 */
public record RequestCost(long workBytes, long replyBytes, Kind kind) {
  /** How the request relates to a large stored value. */
  public enum Kind {
    /** It changes a small part of one. */
    EDIT,
    /** The same, right after another edit: both are probably replicated as one write. */
    REPEATED_EDIT,
    OTHER
  }

  /** Copying a value in memory costs about this fraction of storing and replicating it. */
  private static final int COPY_DIVISOR = 16;

  /** Below this the fixed cost dominates, and requests are limited by their number. */
  public static final long LARGE_BYTES = 16 << 10;

  static final RequestCost SMALL = new RequestCost(0, 0, Kind.OTHER);

  /** The cost of one key lookup, in bytes. */
  private static final int ARGUMENT_BYTES = 128;

  /**
   * The cost at feature level 1, where SETRANGE writes all bytes up to its offset.
   *
   * @param storedBytes of the entries that its keys hold
   */
  public static RequestCost of(SegmentRequest request, long storedBytes) {
    List<byte[]> arguments = request.arguments();
    boolean pads = arguments.size() == 4 && has(request, Trait.PADS_STRING);
    return ofEntries(request, storedBytes, pads ? offset(arguments.get(2)) : 0);
  }

  /** The cost where values may have pages, of which the reply takes {@code pagedReplyBytes}. */
  public static RequestCost withPages(
      SegmentRequest request, long storedBytes, long pagedReplyBytes) {
    RequestCost heads = ofEntries(request, storedBytes, 0);
    return pagedReplyBytes < LARGE_BYTES
        ? heads
        : new RequestCost(
            heads.workBytes + pagedReplyBytes, heads.replyBytes + pagedReplyBytes, Kind.OTHER);
  }

  private static boolean has(SegmentRequest request, Trait trait) {
    return request.command() != null && request.command().has(trait);
  }

  private static RequestCost ofEntries(
      SegmentRequest request, long storedBytes, long paddingBytes) {
    List<byte[]> arguments = request.arguments();
    long own = paddingBytes;
    for (int i = 0; i < arguments.size(); i++) {
      own += arguments.get(i).length + ARGUMENT_BYTES;
    }
    if (own + storedBytes < LARGE_BYTES) {
      return SMALL;
    }
    ReplyExtent extent =
        request.command() == null ? ReplyExtent.SMALL : request.command().replyExtent();
    if (arguments.size() == 4 && extent == ReplyExtent.STRING_RANGE) {
      long range = rangeBytes(arguments, (int) storedBytes);
      return new RequestCost(Math.max(own, range), range >= LARGE_BYTES ? range : 0, Kind.OTHER);
    }
    boolean returnsValues =
        extent == ReplyExtent.WHOLE_STRING
            || (extent == ReplyExtent.STRING_IF_GET && ValueOptions.setReturnsValue(arguments))
            || has(request, Trait.CARRIES_TRANSACTION);
    long work = returnsValues || request.mayWrite() ? Math.max(own, storedBytes) : own;
    boolean edits =
        has(request, Trait.EDITS_STRING)
            && own <= storedBytes
            && arguments.getLast().length < LARGE_BYTES;
    return new RequestCost(
        work,
        returnsValues && storedBytes >= LARGE_BYTES ? storedBytes : 0,
        edits ? Kind.EDIT : Kind.OTHER);
  }

  private static long rangeBytes(List<byte[]> arguments, int length) {
    try {
      return RankRange.of(
              Integers.parse(arguments.get(2)), Integers.parse(arguments.get(3)), length)
          .count();
    } catch (RefusedException notANumber) {
      return 0;
    }
  }

  private static long offset(byte[] text) {
    try {
      return Math.clamp(Integers.parse(text), 0, Entry.VALUE_LENGTH_MAX);
    } catch (RefusedException notANumber) {
      return 0;
    }
  }

  public boolean isLarge() {
    return workBytes >= LARGE_BYTES;
  }

  RequestCost repeated() {
    return new RequestCost(Math.max(LARGE_BYTES, workBytes / COPY_DIVISOR), 0, Kind.REPEATED_EDIT);
  }
}
