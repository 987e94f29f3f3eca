package io.starling.chaos.simulation.fault;

import io.starling.chaos.simulation.cluster.Cluster;
import io.starling.chaos.simulation.cluster.Incidents.Source;
import io.starling.chaos.simulation.cluster.Machine;
import io.starling.chaos.simulation.cluster.Stay;
import io.starling.forecast.shed.Placement;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.control.migration.MoveKind;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Wants segments elsewhere all the time: another primary, another member, or one node emptied. How
 * restless a run is, is drawn first; some runs move nothing.
 */
public final class Moves {
  private static final long MILLI = 1_000_000;
  private static final List<MoveKind> KINDS = List.of(MoveKind.values());

  private final Cluster cluster;
  private final SplittableRandom schedule;
  private final boolean restless;
  private final long intervalNanosMax;
  private boolean stopped;

  public Moves(Cluster cluster, SplittableRandom random) {
    this.cluster = cluster;
    this.schedule = random;
    this.restless = random.nextInt(4) != 0;
    this.intervalNanosMax = random.nextLong(100 * MILLI, 4000 * MILLI);
  }

  /** Begins. */
  public void start() {
    if (restless) {
      next();
    }
  }

  /** Nothing is wanted elsewhere any more; what is under way is given up. */
  public void stop() {
    stopped = true;
    cluster.wishes().forget();
  }

  private void next() {
    SplittableRandom own = schedule.split();
    cluster
        .queue()
        .after(
            1 + own.nextLong(intervalNanosMax),
            () -> {
              if (!stopped) {
                if (cluster.incidents().happens(Source.MOVE)) {
                  wish(own);
                }
                next();
              }
            });
  }

  private void wish(SplittableRandom random) {
    List<Configuration> latest =
        cluster.witness().configurations().latest().stream()
            .filter(known -> known.members().size() == cluster.character().replicas())
            .toList();
    if (latest.isEmpty()) {
      return;
    }
    if (random.nextInt(8) == 0) {
      NodeId leaving = anyMachine(random).id();
      latest.stream()
          .filter(known -> known.hasMember(leaving))
          .forEach(known -> replace(known, leaving, random));
      return;
    }
    Configuration known = latest.get(random.nextInt(latest.size()));
    NodeId member = known.members().get(random.nextInt(known.members().size()));
    if (random.nextInt(3) == 0) {
      want(known, new Placement<>(member, known.members()), anyKind(random));
    } else {
      replace(known, member, random);
    }
  }

  private void replace(Configuration known, NodeId leaving, SplittableRandom random) {
    NodeId coming = anyMachine(random).id();
    if (known.hasMember(coming)) {
      return;
    }
    List<NodeId> members = new ArrayList<>(known.members());
    members.remove(leaving);
    members.add(coming);
    boolean keepsPrimary = !known.primary().equals(leaving) && random.nextBoolean();
    NodeId primary = keepsPrimary ? known.primary() : members.get(random.nextInt(members.size()));
    want(known, new Placement<>(primary, members), anyKind(random));
  }

  private void want(Configuration known, Placement<NodeId> to, MoveKind kind) {
    if (kind != MoveKind.MANUAL || !cluster.order(known, to)) {
      cluster.wishes().want(known.segment(), to, kind);
    }
  }

  private static MoveKind anyKind(SplittableRandom random) {
    return KINDS.get(random.nextInt(KINDS.size()));
  }

  private Machine anyMachine(SplittableRandom random) {
    List<Machine> staying =
        cluster.machines().stream().filter(machine -> machine.stay() == Stay.PRESENT).toList();
    return staying.get(random.nextInt(staying.size()));
  }
}
