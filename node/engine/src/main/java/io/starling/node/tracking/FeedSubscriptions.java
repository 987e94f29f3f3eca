package io.starling.node.tracking;

import io.starling.node.command.observe.ChangeNotice;
import io.starling.storage.id.SegmentLayout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a node subscribed to the change feeds of all segments. Notices make invalidation fast, and
 * renewals make it certain: each is a linearizable read of the feed's position. Whatever cannot be
 * accounted for invalidates the segment.
 */
public final class FeedSubscriptions {
  public static final Duration TICK = Duration.ofMillis(100);
  public static final Duration RENEWAL = Duration.ofSeconds(1);

  /** A segment that has answered no renewal of this age is invalidated, again and again. */
  public static final Duration SILENCE_MAX = Duration.ofSeconds(3);

  /** Following a layout takes a look at each listed key of the segments that have changed. */
  private static final Duration FOLLOW_INTERVAL = Duration.ofSeconds(1);

  /** With more such keys, the table keeps its layout until a gap needs the latest. */
  private static final int FOLLOWED_KEYS_MAX = 10_000;

  private static final int NO_VERSION = Integer.MAX_VALUE;
  private static final int RENEWALS_PER_TICK_MAX = 2_048;

  /** Further silent segments wait for the next tick, since writes wait for this one. */
  private static final int DISTRUSTED_KEYS_PER_TICK = 50_000;

  private static final class Feed {
    private long epoch = -1;
    private long sequence;
    private boolean renewing;
    private long askedNanos;
    private long renewAtNanos;
    private long distrustAtNanos;

    /** The segment's layout when all of its notices were last accounted for. */
    private int accountedVersion = NO_VERSION;

    /** That version at the first gap since the latest tick. */
    private int gapVersion = NO_VERSION;

    void noteGap() {
      gapVersion = Math.min(gapVersion, accountedVersion);
    }
  }

  private final TrackingTable table;
  private final IntConsumer renew;
  private final List<Feed> feeds = new ArrayList<>();
  private long gaps;
  private long followedNanos;

  /** That of the latest tick; null while there are none. */
  private @Nullable SegmentLayout known;

  /**
   * @param renew sends a renewal to a segment. Later, either {@link #renewed} or {@link #failed}
   *     must follow
   */
  public FeedSubscriptions(TrackingTable table, IntConsumer renew) {
    this.table = table;
    this.renew = renew;
  }

  /** Whether every segment has been heard since {@link #suspend}. */
  public boolean isEstablished() {
    return !feeds.isEmpty() && feeds.stream().allMatch(feed -> feed.epoch >= 0);
  }

  /** How often a segment was invalidated because its notices may have been missed. */
  public long gaps() {
    return gaps;
  }

  /** Ticks stop, since no client is left. */
  public void suspend() {
    known = null;
    feeds.forEach(feed -> feed.epoch = -1);
  }

  public void tick(SegmentLayout layout, long nowNanos) {
    follow(layout, nowNanos);
    table.tick();
    while (feeds.size() < layout.segmentCount()) {
      Feed added = new Feed();
      added.accountedVersion = known == null ? layout.version() : known.version();
      added.renewAtNanos = nowNanos;
      added.distrustAtNanos = nowNanos;
      feeds.add(added);
    }
    known = layout;
    int left = RENEWALS_PER_TICK_MAX;
    long keysMin = table.keyCount() - DISTRUSTED_KEYS_PER_TICK;
    for (int segment = 0; segment < feeds.size(); segment++) {
      Feed feed = feeds.get(segment);
      if (nowNanos - feed.distrustAtNanos >= 0
          && table.keyCount() > keysMin
          && !isUnused(segment, layout.version())) {
        feed.distrustAtNanos = nowNanos + RENEWAL.toNanos();
        invalidate(segment);
      }
      if (!feed.renewing && nowNanos - feed.renewAtNanos >= 0 && left-- > 0) {
        ask(segment, nowNanos);
      }
    }
  }

  /**
   * Notices find their keys by any layout, so the table needs the latest one only for gaps. A key
   * may have been in a segment with a gap between two of its layouts, and be back where it is
   * listed.
   */
  private void follow(SegmentLayout layout, long nowNanos) {
    boolean due =
        known == null
            || (nowNanos - followedNanos >= FOLLOW_INTERVAL.toNanos()
                && table.keysToFollow(layout) <= FOLLOWED_KEYS_MAX);
    int gapVersion = NO_VERSION;
    for (int segment = 0; segment < feeds.size(); segment++) {
      Feed feed = feeds.get(segment);
      if (known == null) {
        feed.accountedVersion = layout.version();
      } else if (layout.generation(segment) > feed.gapVersion) {
        gapVersion = Math.min(gapVersion, feed.gapVersion);
      }
      due |= feed.gapVersion != NO_VERSION;
      feed.gapVersion = NO_VERSION;
    }
    if (due) {
      followedNanos = nowNanos;
      table.follow(layout);
      table.invalidateGainsAfter(gapVersion);
    }
  }

  /** Whether a split has added the segment, and it has had no key up to a version. */
  private boolean isUnused(int segment, int version) {
    return known != null
        && known.version() >= version
        && segment >= known.state().getFoundingSegments()
        && segment < known.state().getGainedAtCount()
        && known.state().getGainedAt(segment) == 0;
  }

  private void ask(int segment, long nowNanos) {
    Feed feed = feeds.get(segment);
    feed.renewing = true;
    feed.askedNanos = nowNanos;
    feed.renewAtNanos = nowNanos + RENEWAL.toNanos();
    renew.accept(segment);
  }

  /**
   * @param layoutVersion of the layout that the segment has stored
   */
  public void renewed(int segment, long epoch, long sequence, int layoutVersion) {
    Feed feed = feeds.get(segment);
    feed.renewing = false;
    feed.distrustAtNanos = feed.askedNanos + SILENCE_MAX.toNanos();
    if (isUnused(segment, layoutVersion)) {
      feed.epoch = epoch;
      feed.sequence = sequence;
    }
    skipTo(segment, epoch, sequence);
    feed.accountedVersion = layoutVersion;
  }

  public void failed(int segment) {
    feeds.get(segment).renewing = false;
  }

  public void receive(ChangeNotice notice, long nowNanos) {
    int segment = notice.segment();
    if (segment >= feeds.size()) {
      return;
    }
    Feed feed = feeds.get(segment);
    skipTo(segment, notice.epoch(), notice.sequence() - 1);
    feed.sequence = Math.max(feed.sequence, notice.sequence());
    table.apply(notice);
    if (notice.kind() == ChangeNotice.Kind.INTERRUPTED) {
      feed.noteGap();
      feed.renewAtNanos = nowNanos;
      if (!feed.renewing) {
        ask(segment, nowNanos);
      }
    }
  }

  /** Reads that begin after this see all changes up to the position. */
  private void skipTo(int segment, long epoch, long sequence) {
    Feed feed = feeds.get(segment);
    if (epoch != feed.epoch || sequence > feed.sequence) {
      invalidate(segment);
      feed.epoch = epoch;
      feed.sequence = sequence;
    }
  }

  private void invalidate(int segment) {
    gaps += feeds.get(segment).epoch < 0 ? 0 : 1;
    feeds.get(segment).noteGap();
    table.invalidateSegment(segment);
  }
}
