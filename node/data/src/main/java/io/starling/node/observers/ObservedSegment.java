package io.starling.node.observers;

import io.starling.node.command.observe.ChangeNotice;
import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.command.observe.WaiterId;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.id.NodeId;
import java.util.function.Predicate;

/** What {@link KeyObservers} needs from the primary of its segment. */
public interface ObservedSegment {
  /** The monotonic time of the current step. */
  long nanos();

  /**
   * Whether a key has a matching entry, queued changes included. True for a damaged entry: a
   * needless abort or wake-up is harmless.
   */
  boolean mayHold(DatabaseKey key, Predicate<EntryHeader> matches);

  /** Ends the segment's quiescence, so that it is ticked. */
  void wake();

  /** Tells a blocked client, on whichever node, to try its command again. */
  void wakeClient(WaiterId client);

  void sendNotice(NodeId to, ChangeNotice notice);
}
