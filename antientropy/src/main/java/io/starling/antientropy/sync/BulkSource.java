package io.starling.antientropy.sync;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.antientropy.copy.SliceWalk;
import io.starling.antientropy.stream.SegmentFrame;
import io.starling.antientropy.sync.SyncMessage.SyncAbort;
import io.starling.antientropy.sync.SyncMessage.SyncEnd;
import io.starling.antientropy.sync.SyncMessage.SyncFrame;
import io.starling.antientropy.sync.SyncMessage.SyncFrameReceived;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Write.KeyedEntry;
import io.starling.storage.segment.DamagedEntryException;
import io.starling.storage.segment.SliceImage;
import io.starling.storage.segment.StoreFailedException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.IntSupplier;

/**
 * Sends all entries of a copy to a {@link BulkTarget}. The loop takes an image of one slice at a
 * time, and a worker checks, encodes and compresses it. The next image is taken when less than a
 * window of frames is waiting.
 *
 * <p>Thread rule: belongs to the loop of its copy.
 */
public final class BulkSource {
  /** One step looks up omitted entries until it has this many bytes, or this many keys. */
  private static final int LOOKUP_BYTES = 512 << 10;

  private static final int LOOKUP_KEYS = 512;

  /**
   * Frames may be this much longer than a session's. They hardly delay a loop, and a window has to
   * cover the waits of two more threads.
   */
  private static final int FRAME_FACTOR = 4;

  /** The window has one more frame for each such part of the round trip: 130 MB/s at full size. */
  private static final long NANOS_PER_FRAME = 2_000_000;

  private static final int FRAMES_FOR_DISTANCE_MAX = 28;

  private final Conversation conversation;
  private final SyncSettings settings;
  private final SegmentCopy copy;
  private final SliceWalk slices;
  private final CopyWorker worker;
  private final IntSupplier frameBytesMax;
  private final int framesForDistance;
  private final Deque<byte[]> frames = new ArrayDeque<>();
  private final Deque<Key> omitted = new ArrayDeque<>();
  private boolean started;
  private boolean encoding;
  private int framesSent;
  private int framesReceived;

  /**
   * @param frameBytesMax what the throttle allows at present
   * @param distanceNanos the round trip to the target when nothing queues
   */
  public BulkSource(
      SyncChannel channel,
      SegmentCopy copy,
      CopyWorker worker,
      IntSupplier frameBytesMax,
      long distanceNanos) {
    this.conversation = new Conversation(channel);
    this.settings = channel.settings();
    this.copy = copy;
    this.slices = copy.slices();
    this.worker = worker;
    this.frameBytesMax = frameBytesMax;
    this.framesForDistance =
        Math.clamp(distanceNanos / NANOS_PER_FRAME, 0, FRAMES_FOR_DISTANCE_MAX);
  }

  /** Begins, unless it has. Any step may throw what the store throws, after it has given up. */
  public void start(long now) {
    if (!started) {
      started = true;
      conversation.progressed(now);
      advance();
    }
  }

  /** Takes a message of the target. One of another transfer, or a repeated one, changes nothing. */
  public void received(SyncMessage message, long now) {
    if (!conversation.concerns(message)) {
      return;
    }
    if (message instanceof SyncAbort abort) {
      conversation.finish(new SyncOutcome.Failed(abort.reason()));
    } else if (message instanceof SyncFrameReceived received
        && received.index() >= framesReceived
        && received.index() < framesSent) {
      framesReceived = received.index() + 1;
      conversation.progressed(now);
      advance();
    }
  }

  /** Gives up if the target or the worker has made no progress for too long. */
  public void tick(long now) {
    if (started) {
      conversation.tick(now);
    }
  }

  public void cancel() {
    conversation.fail(SyncFailure.CANCELLED);
  }

  private void advance() {
    if (conversation.isOver()) {
      return;
    }
    while (!frames.isEmpty() && framesSent - framesReceived < window()) {
      conversation.send(new SyncFrame(conversation.syncId(), framesSent++, frames.remove()));
    }
    if (encoding || frames.size() >= settings.windowFrames()) {
      return;
    }
    if (!omitted.isEmpty() || slices.hasNext()) {
      encode(nextImage());
    } else if (framesReceived == framesSent) {
      conversation.send(new SyncEnd(conversation.syncId(), framesSent));
      conversation.finish(new SyncOutcome.Served());
    }
  }

  /** It opens with the acknowledgements, so a narrow link gets no burst before the pace acts. */
  private int window() {
    return settings.windowFrames() + Math.min(framesReceived, framesForDistance);
  }

  private SliceImage nextImage() {
    try {
      return omitted.isEmpty() ? slices.next() : lookUpOmitted();
    } catch (DamagedEntryException | StoreFailedException unreadable) {
      // Not SOURCE_DAMAGED, which a primary would take for damage of its own copy.
      cancel();
      throw unreadable;
    }
  }

  private SliceImage lookUpOmitted() {
    List<KeyedEntry> found = new ArrayList<>();
    long bytes = 0;
    for (int keys = 0; keys < LOOKUP_KEYS && bytes < LOOKUP_BYTES && !omitted.isEmpty(); keys++) {
      Key key = omitted.remove();
      Entry entry = copy.get(key);
      if (entry != null) {
        found.add(new KeyedEntry(key, entry));
        bytes += key.length() + entry.value().length;
      }
    }
    return (entries, none) -> found.forEach(each -> entries.accept(each.key(), each.entry()));
  }

  private int frameBytes() {
    return Math.min(
        Math.min(FRAME_FACTOR * settings.frameBytes(), SegmentFrame.RAW_LENGTH_MAX),
        frameBytesMax.getAsInt());
  }

  private void encode(SliceImage image) {
    ImageEncoder encoder = new ImageEncoder(image, frameBytes());
    encoding = true;
    worker.offload(
        encoder,
        failure -> {
          encoding = false;
          if (failure == null) {
            frames.addAll(encoder.frames());
            omitted.addAll(encoder.omitted());
            advance();
          } else {
            cancel();
          }
        });
  }
}
