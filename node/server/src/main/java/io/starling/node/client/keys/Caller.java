package io.starling.node.client.keys;

import io.starling.node.command.ClientContext;
import io.starling.node.command.Command;
import io.starling.node.routing.ConnectionOrder;
import io.starling.node.routing.Levels;
import io.starling.node.routing.Ordering;
import io.starling.node.routing.SegmentRequest;
import io.starling.storage.id.SegmentLayout;
import java.util.List;

/** What a connection has asked for beside its command. */
public interface Caller {
  /** The levels of its writes and reads. */
  Levels levels();

  Ordering ordering();

  /** Takes its commands on keys to their segments. */
  ConnectionOrder router();

  /** By which its requests are routed. {@link #context} has the same version. */
  default SegmentLayout layout() {
    return router().layout();
  }

  /** Runs a task in its event loop after some milliseconds. Any thread. */
  void runLater(Runnable task);

  /** Its database and user. */
  ClientContext context();

  /** A command of this connection as a request for a segment. */
  default SegmentRequest request(int segment, Command command, List<byte[]> arguments) {
    return new SegmentRequest(segment, arguments, levels(), orderOf(command), command, context());
  }

  /**
   * Under which number its requests keep their order, those for the same segment; {@link
   * SegmentRequest#UNORDERED} for reads that any copy may answer.
   */
  long orderOf(Command command);

  /** Whether it accepts reads from any member (READONLY). */
  boolean readsFromMembers();

  /** Whether it has ever sent a command on keys together with others. */
  boolean pipelines();

  /** Whether it sent ASKING just before; true once for each ASKING. */
  boolean takeAsking();

  /** Its state for SCAN on the cluster port. */
  ScanState scanState();

  /** A command of it, or a part of one, is for this segment: the next after the one before. */
  void accesses(int segment);
}
