package io.starling.node.load;

import io.starling.node.command.PackedArguments;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.sketch.Reservoir;
import io.starling.storage.entry.Write;
import io.starling.storage.entry.Write.KeyedEntry;
import io.starling.storage.record.EncodedEntries;
import java.util.List;

/**
 * Counts what is asked of one segment at this node. Every command passes here, so it only adds: no
 * clock, no allocation.
 *
 * <p>A request counts once, when it is carried out or turned away for good. One that waits for a
 * primary meanwhile, and asks again and again, counts when that ends.
 */
public final class DemandMeter {
  private final int segment;
  private final HotKeys hotKeys;
  private int untilSample = 1;
  private long reads;
  private long writes;
  private long appends;
  private long turnedAway;
  private long bytesIn;
  private long bytesOut;
  private long bytesWritten;
  private long extraEntries;
  private long commitNanos;

  /**
   * @param hotKeys of the loop that the segment belongs to
   */
  public DemandMeter(int segment, HotKeys hotKeys) {
    this.segment = segment;
    this.hotKeys = hotKeys;
  }

  /**
   * A command was carried out on this node's copy.
   *
   * @param request the name first; its first key is sampled for hot keys
   */
  public void served(List<byte[]> request, Reply reply, boolean mayWrite) {
    if (mayWrite) {
      writes++;
    } else {
      reads++;
    }
    bytesIn += lengthOf(request);
    bytesOut += reply instanceof Reply.Bulk bulk ? bulk.bytes().length : lengthOf(reply);
    if (--untilSample == 0) {
      untilSample = hotKeys.nextDistance();
      SegmentRequest sampled = new SegmentRequest(segment, request, Levels.DEFAULT);
      byte[] key = sampled.firstKey();
      if (key != null) {
        hotKeys.add(segment, key, mayWrite);
        if (hotKeys.commandKeys().wantsNext()
            && !sampled.isTransactionStep()
            && key.length <= Reservoir.KEY_BYTES_MAX) {
          hotKeys.commandKeys().add(key);
        }
      }
    }
  }

  /** A command for this primary was refused for want of something, or not served in time. */
  public void turnedAway(List<byte[]> request) {
    turnedAway++;
    bytesIn += lengthOf(request);
  }

  /** This primary has written so many bytes of keys and values that a client set. */
  public void written(long bytes, int entries) {
    if (entries > 1) {
      extraEntries += entries - 1;
    }
    bytesWritten += bytes;
  }

  /** So many of them go to its recipients, all together. */
  public void sent(long bytes) {
    bytesOut += bytes;
  }

  /** A majority holds a write of this primary, so long after it was made. */
  public void committed(long afterNanos) {
    commitNanos += afterNanos;
  }

  /** A write of the primary has come in, whether there is room for it or not. */
  public void appended(Write write) {
    appends++;
    if (write instanceof Write.Put put) {
      long bytes = contentBytes(put.entries());
      bytesIn += bytes;
      written(bytes, put.entries().size());
    }
  }

  private static long contentBytes(List<KeyedEntry> entries) {
    if (entries instanceof EncodedEntries encoded) {
      return encoded.contentBytes();
    }
    long bytes = 0;
    for (KeyedEntry each : entries) {
      bytes += each.key().length() + each.entry().value().length;
    }
    return bytes;
  }

  /** The commands and appends so far. */
  public long requests() {
    return reads + writes + appends;
  }

  /** How long writes have waited for a majority so far, all together. */
  public long commitNanos() {
    return commitNanos;
  }

  /** All of it so far, without the evaluation time, which the loop measures. */
  public DemandCount count() {
    return new DemandCount(
        reads, writes, appends, turnedAway, bytesIn, bytesOut, bytesWritten, extraEntries, 0);
  }

  private static long lengthOf(List<byte[]> request) {
    if (request instanceof PackedArguments packed) {
      return packed.totalLength();
    }
    long length = 0;
    for (int i = request.size() - 1; i >= 0; i--) {
      length += request.get(i).length;
    }
    return length;
  }

  private static long lengthOf(Reply reply) {
    return switch (reply) {
      case Reply.Bulk bulk -> bulk.bytes().length;
      case Reply.Array array -> lengthOfAll(array.items());
      case Reply.Pairs pairs -> lengthOfAll(pairs.keysAndValues());
      case Reply.Status status -> status.text().length();
      case Reply.Failure failure -> failure.text().length();
      case Reply.Number number -> Long.BYTES;
      case Reply.Typed typed -> lengthOf(typed.basic());
      case Reply.Nil nil -> 1;
    };
  }

  private static long lengthOfAll(List<Reply> replies) {
    long length = 0;
    for (int i = 0; i < replies.size(); i++) {
      Reply reply = replies.get(i);
      length += reply instanceof Reply.Bulk bulk ? bulk.bytes().length : lengthOf(reply);
    }
    return length;
  }
}
