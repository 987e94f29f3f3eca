package io.starling.chaos.simulation.membership;

import io.starling.gossip.membership.Member;
import io.starling.gossip.membership.ScaleCubeMembership;
import io.starling.gossip.transport.PeerAddress;
import io.starling.gossip.transport.PeerConnections;
import io.starling.storage.id.ClusterId;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/** The membership of one process of a simulated node. */
public final class SimulatedMembership {
  private static final ClusterId CLUSTER = new ClusterId(1, 1);

  /** What ScaleCube is given when it asks for a thread: it begins in that of the run. */
  private static final ThreadLocal<@Nullable Scheduler> LOOP = new ThreadLocal<>();

  static {
    // Thousands of members come and go: of none of them anybody wants a line.
    for (String speaker : List.of("io.starling.gossip.membership", "io.scalecube")) {
      System.setProperty("org.slf4j.simpleLogger.log." + speaker, "off");
    }
    Schedulers.setFactory(
        new Schedulers.Factory() {
          @Override
          public Scheduler newSingle(ThreadFactory threads) {
            Scheduler loop = LOOP.get();
            return loop == null ? Schedulers.Factory.super.newSingle(threads) : loop;
          }
        });
  }

  private final Chance chance;
  private final LoopScheduler scheduler;
  private final ScaleCubeMembership membership;

  /**
   * @param random of all that it draws
   */
  public SimulatedMembership(
      PeerConnections peers,
      Member self,
      List<PeerAddress> seeds,
      NodeLoop loop,
      RandomGenerator random) {
    this.chance = new Chance(random);
    this.scheduler = new LoopScheduler(loop, chance);
    this.membership = new ScaleCubeMembership(peers, CLUSTER, self, seeds);
  }

  /** Begins to look for others. */
  public void start() {
    LOOP.set(scheduler);
    chance.take(() -> membership.start());
    LOOP.remove();
  }

  /** Does something with what has come in for it. */
  public void receive(Runnable step) {
    chance.take(step);
  }

  /** Who is there, this node included. */
  public List<Member> members() {
    return membership.members();
  }
}
