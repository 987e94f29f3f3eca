package io.starling.node.loop;

import io.starling.node.command.reply.Reply;
import io.starling.node.routing.RequestRun;
import io.starling.node.routing.RunReceiver;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Takes requests to the loops of their segments, and replies back to the loop that asked. Any
 * thread.
 */
final class LoopRouter implements SegmentRouter {
  private final NodeLoop[] loops;

  LoopRouter(List<NodeLoop> loops) {
    this.loops = loops.toArray(NodeLoop[]::new);
  }

  /** The loop of the calling thread; null if that is none. */
  @Nullable NodeLoop current() {
    for (NodeLoop loop : loops) {
      if (loop.isCurrent()) {
        return loop;
      }
    }
    return null;
  }

  @Override
  public void submit(SegmentRequest request, ReplyReceiver reply) {
    NodeLoop owner = loops[request.segment() % loops.length];
    if (owner.isCurrent()) {
      owner.serve(request, reply);
      return;
    }
    NodeLoop home = current();
    Runnable serve = () -> owner.serve(request, new Returning(reply, owner, home));
    if (home == null) {
      owner.run(serve);
    } else {
      home.post(owner, serve);
    }
  }

  @Override
  public void submit(RequestRun run, RunReceiver replies) {
    NodeLoop home = current();
    if (home == null) {
      SegmentRouter.super.submit(run, replies);
      return;
    }
    for (int i = 0; i < loops.length; i++) {
      NodeLoop owner = loops[i];
      long requests = loops.length == 1 ? run.all() : run.ofLoop(i, loops.length);
      if (requests != 0 && owner == home) {
        owner.serve(run, requests, replies);
      } else if (requests != 0) {
        home.post(owner, () -> owner.serve(run, requests, new ReturningRun(replies, owner, home)));
      }
    }
  }

  /**
   * @param home null if the reply is given in the owner's thread
   */
  private record Returning(ReplyReceiver receiver, NodeLoop owner, @Nullable NodeLoop home)
      implements ReplyReceiver {
    @Override
    public void receive(Reply reply) {
      if (home == null) {
        owner.writeJournal();
        receiver.receive(reply);
      } else {
        owner.post(home, () -> receiver.receive(reply));
      }
    }

    @Override
    public void took(long nanos) {
      if (home != null) {
        owner.post(home, () -> receiver.took(nanos));
      }
    }

    @Override
    public void evaluated() {
      if (home != null) {
        owner.post(home, receiver::evaluated);
      }
    }

    @Override
    public long connection() {
      return receiver.connection();
    }

    @Override
    public long position() {
      return receiver.position();
    }

    @Override
    public int lossesKnown() {
      return receiver.lossesKnown();
    }

    @Override
    public boolean reserve(long replyBytes) {
      return receiver.reserve(replyBytes);
    }
  }

  private record ReturningRun(RunReceiver receiver, NodeLoop owner, NodeLoop home)
      implements RunReceiver {
    @Override
    public void receive(long answered) {
      owner.post(home, () -> receiver.receive(answered));
    }

    @Override
    public void took(int index, long nanos) {
      owner.post(home, () -> receiver.took(index, nanos));
    }

    @Override
    public void evaluated(int index) {
      owner.post(home, () -> receiver.evaluated(index));
    }

    @Override
    public long connection() {
      return receiver.connection();
    }

    @Override
    public long position(int index) {
      return receiver.position(index);
    }

    @Override
    public int lossesKnown(int index) {
      return receiver.lossesKnown(index);
    }

    @Override
    public boolean reserve(int index, long replyBytes) {
      return receiver.reserve(index, replyBytes);
    }
  }
}
