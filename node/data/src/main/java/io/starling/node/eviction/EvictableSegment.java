package io.starling.node.eviction;

import com.google.protobuf.ByteString;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.cleanup.RemovalWriter;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What eviction needs from this node's replica of a segment. There is one instance per segment. */
public interface EvictableSegment {
  /** The latest known configuration. */
  Configuration configuration();

  boolean isPrimary();

  /** This node's copy; null if it has none, or is not a member. */
  @Nullable SegmentCopy memberCopy();

  /** Whether this node serves as the primary, and can take another write of removals now. */
  boolean mayEvict();

  /** The primary's writer. Call it only if {@link #mayEvict}. */
  RemovalWriter writer();

  /** The memory that queued removals will free, in bytes; 0 unless this node is the primary. */
  long queuedRemovalBytes();

  /** Asks the primary to evict so many bytes from the segments of which this node is a member. */
  void requestEviction(long bytes);

  /**
   * Tells the primary of accesses that it has not seen. The message may be lost.
   *
   * @param reads the placement hashes of keys, eight bytes each
   * @param sketchPart of this node's time as the primary; may be empty
   */
  void reportUse(ByteString reads, ByteString sketchPart);

  /** Ends the replica's quiescence. Call it before a write. */
  void wake();

  /** Runs a step that reads the copy. A storage error ends it, and damage starts a repair. */
  void tryRun(Runnable step);

  /**
   * Like {@link #tryRun}, with a result; empty if the step met damage. A full store is not caught.
   */
  <T> Optional<T> tryRead(Supplier<T> read);
}
