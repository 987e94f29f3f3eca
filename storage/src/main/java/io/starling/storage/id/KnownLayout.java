package io.starling.storage.id;

/**
 * The latest committed layout that a node has learned. It may be outdated, and is not stored:
 * segments refuse what an older one has routed. Any thread.
 */
public final class KnownLayout {
  private volatile SegmentLayout latest;

  public KnownLayout(SegmentLayout founding) {
    this.latest = founding;
  }

  public SegmentLayout get() {
    return latest;
  }

  public synchronized void learn(SegmentLayout committed) {
    if (committed.version() > latest.version()) {
      latest = committed;
    }
  }
}
