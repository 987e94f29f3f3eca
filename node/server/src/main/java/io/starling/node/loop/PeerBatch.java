package io.starling.node.loop;

import io.starling.node.forwarding.RunDispatcher;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.protocol.ReplicaMessage.Append;
import io.starling.node.replication.protocol.ReplicaMessage.AppendDelta;
import io.starling.node.replication.protocol.ReplicaMessage.Appended;
import io.starling.node.routing.ForwardMessage;
import io.starling.node.routing.ForwardMessage.Forward;
import io.starling.node.routing.ForwardedRun;
import io.starling.node.shard.Shard;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * Appends, acknowledgements, forwarded runs and answers of one peer for one loop, which takes them
 * together.
 */
final class PeerBatch implements Inbox.Input {
  private record Forwards(ForwardedRun forwarded, long requests) {}

  private final Shard shard;
  private final LoopRequests requests;
  private final RunDispatcher runs;
  private final NodeId from;
  private final List<Object> messages = new ArrayList<>(Inbox.INPUTS_MAX);
  private int steps;

  PeerBatch(NodeLoop loop, NodeId from) {
    this.shard = loop.shard();
    this.requests = loop.requests();
    this.runs = requests.runs();
    this.from = from;
  }

  /** Takes an {@link Append}, its delta or its acknowledgement. */
  PeerBatch add(ReplicaMessage message) {
    messages.add(message);
    steps++;
    return this;
  }

  PeerBatch add(ForwardMessage message) {
    messages.add(message);
    steps++;
    return this;
  }

  void add(ForwardedRun forwarded, long which) {
    messages.add(new Forwards(forwarded, which));
    steps += Long.bitCount(which);
  }

  int steps() {
    return steps;
  }

  @Override
  public void prefetch(Inbox inbox) {
    for (int i = 0; i < messages.size(); i++) {
      Object message = messages.get(i);
      if (message instanceof Append append) {
        inbox.prefetch(append);
      } else if (message instanceof Forwards forwards) {
        inbox.prefetch(forwards.forwarded.run(), forwards.requests);
      } else if (message instanceof Forward forward) {
        inbox.prefetch(forward.request());
      }
    }
  }

  @Override
  public void take(Now now) {
    for (int i = 0; i < messages.size(); i++) {
      try {
        take(messages.get(i), now);
      } catch (RuntimeException bug) {
        requests.failed(bug);
      }
    }
    runs.endAnswers();
  }

  @SuppressWarnings("IfChainToSwitch") // A switch on types has no profile in the start-up cache.
  private void take(Object message, Now now) {
    if (message instanceof Append append) {
      shard.receive(from, append, now);
    } else if (message instanceof Appended appended) {
      shard.receive(from, appended, now);
    } else if (message instanceof AppendDelta delta) {
      shard.receive(from, delta, now);
    } else if (message instanceof Forwards forwards) {
      runs.serveForwarded(from, forwards.forwarded, forwards.requests, now);
    } else if (message instanceof Forward forward) {
      requests.offer(from, forward, now);
    } else {
      runs.answered((ForwardMessage) message, now);
    }
  }
}
