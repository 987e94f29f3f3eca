package io.starling.node.controlloop;

import io.starling.gossip.membership.MembershipEvent;
import io.starling.gossip.membership.MembershipEvent.MemberJoined;
import io.starling.gossip.membership.MembershipListener;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/** Has something done as soon as nodes have joined; once for all that come before it is done. */
final class Arrivals implements MembershipListener {
  private final AtomicBoolean due = new AtomicBoolean();
  private final Executor executor;
  private final Runnable greet;

  Arrivals(Executor executor, Runnable greet) {
    this.executor = executor;
    this.greet = greet;
  }

  @Override
  public void onEvent(MembershipEvent event) {
    if (event instanceof MemberJoined && !due.getAndSet(true)) {
      executor.execute(() -> {
        due.set(false);
        greet.run();
      });
    }
  }

  @Override
  public void onNews(byte[] news) {}
}
