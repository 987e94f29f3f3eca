package io.starling.chaos.simulation.scenario;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.chaos.checker.LinearizabilityChecker;
import io.starling.chaos.checker.Verdict;
import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.chaos.simulation.check.Trace;
import io.starling.chaos.simulation.check.Trace.Detail;
import io.starling.chaos.simulation.client.Clients;
import io.starling.chaos.simulation.cluster.Availability;
import io.starling.chaos.simulation.cluster.Cluster;
import io.starling.chaos.simulation.cluster.Health;
import io.starling.chaos.simulation.cluster.Incidents;
import io.starling.chaos.simulation.cluster.Machine;
import io.starling.chaos.simulation.cluster.NodeProcess;
import io.starling.chaos.simulation.cluster.RunCharacter;
import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.chaos.simulation.cluster.Witness;
import io.starling.chaos.simulation.world.Digest;
import io.starling.chaos.simulation.world.EventQueue;
import io.starling.chaos.simulation.world.LinkQuality;
import io.starling.forecast.shed.Placement;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.control.migration.MoveKind;
import io.starling.node.quota.MemoryLimit;
import io.starling.node.replication.Replica;
import io.starling.node.replication.protocol.MoveProgress;
import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * A cluster that is used by clients, and to which nothing happens but what a script does. Every
 * method lets virtual time pass, or changes something at once.
 */
public final class Stage {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration STEP = Duration.ofMillis(5);
  private static final long CHECKER_STEPS_MAX = 5_000_000;

  private final EventQueue queue = new EventQueue(new Digest());
  private final Cluster cluster;
  private final Clients clients;
  private final Health health;
  private final SplittableRandom random;

  /**
   * @param fits whether a character that was drawn is one for the script
   * @param sabotage how the nodes are broken on purpose
   */
  public Stage(long seed, Predicate<RunCharacter> fits, Sabotage sabotage) {
    this(new SplittableRandom(seed), random -> drawFitting(fits, random), sabotage);
  }

  /**
   * @param random draws all of the run
   * @param casting draws its character
   * @param sabotage how the nodes are broken on purpose
   */
  public Stage(
      SplittableRandom random, Function<RandomGenerator, RunCharacter> casting, Sabotage sabotage) {
    this.random = random;
    this.cluster =
        new Cluster(
            casting.apply(random),
            queue,
            Witness.of(new Trace(Detail.NOTHING)),
            random.split(),
            sabotage,
            new Incidents(Incidents.NONE),
            /* gossips= */ false);
    this.clients = new Clients(cluster, random.split());
    this.health = new Health(cluster);
  }

  static RunCharacter drawFitting(Predicate<RunCharacter> fits, RandomGenerator random) {
    RunCharacter character = RunCharacter.draw(random);
    while (!fits.test(character)) {
      character = RunCharacter.draw(random);
    }
    return character;
  }

  /**
   * Segments of so many copies that stay, on so many machines that are all there. A single copy is
   * synced with each write: only so it is to survive the loss of power.
   */
  public static boolean isPlain(RunCharacter drawn, int replicas, int machines) {
    return drawn.replicas() == replicas
        && drawn.machines() == machines
        && drawn.startsWith() == machines
        && drawn.load() == null
        && (replicas > 1 || drawn.syncsEachWrite())
        && !drawn.disksFill()
        && drawn.memory().equals(MemoryLimit.NONE);
  }

  /** The cluster comes up, as far as there are machines for it, and clients begin to use it. */
  public void open() {
    openIdle();
    clients.start();
    use(50);
  }

  /** The same without clients. */
  void openIdle() {
    cluster.start(FeatureLevel.LATEST);
    new Availability(cluster).watch();
    if (cluster.character().startsWith() >= cluster.character().replicas()) {
      await("full replication", () -> health.whyNotWhole() == null);
    }
  }

  long nowNanos() {
    return queue.nowNanos();
  }

  SplittableRandom splitRandom() {
    return random.split();
  }

  /** Lets clients ask so many more questions. */
  public void use(int operations) {
    long until = clients.operations() + operations;
    await("client operations", () -> clients.operations() >= until);
  }

  /** Does something just after the next event of a kind. */
  public <E extends ReplicaEvent> void atNext(Class<E> kind, Runnable action) {
    AtomicBoolean done = new AtomicBoolean();
    cluster
        .witness()
        .transitions()
        .watch(event -> {
          if (kind.isInstance(event) && done.compareAndSet(false, true)) {
            queue.after(1, action);
          }
        });
  }

  /** Lets time pass. */
  public void pass(Duration time) {
    long until = queue.nowNanos() + time.toNanos();
    while (queue.nowNanos() < until) {
      queue.step();
    }
  }

  /** Lets time pass until something is so; it must be soon. */
  public void await(String what, BooleanSupplier reached) {
    long deadline = queue.nowNanos() + TIMEOUT.toNanos();
    while (!reached.getAsBoolean()) {
      if (queue.nowNanos() > deadline) {
        throw new InvariantViolatedException(
            Invariant.I6, InvariantViolatedException.NO_SEGMENT, "timed out waiting for " + what);
      }
      pass(STEP);
    }
  }

  /** Clients stop, and the cluster must become whole. */
  public void settle() {
    clients.stop();
    await("clients to finish", clients::isIdle);
    await("recovery", () -> health.whyNotWhole() == null);
  }

  /** All keys are read, and the history is judged. */
  public void judge() {
    clients.readAll();
    await("the final reads", clients::isIdle);
    Verdict verdict = new LinearizabilityChecker(CHECKER_STEPS_MAX).check(clients.history());
    if (verdict instanceof Verdict.NotLinearizable wrong) {
      throw new InvariantViolatedException(
          Invariant.I4, InvariantViolatedException.NO_SEGMENT, wrong.excerpt());
    }
    if (verdict instanceof Verdict.Undecided undecided) {
      throw new InvariantViolatedException(
          Invariant.I4,
          InvariantViolatedException.NO_SEGMENT,
          "linearizability check exceeded its limit for " + undecided.keys());
    }
  }

  /** The latest configuration of a segment that was decided. */
  public Configuration latest(int segment) {
    return cluster.witness().configurations().latest().get(segment);
  }

  /** How many configurations were decided so far. */
  public long decisions() {
    return cluster.witness().configurations().decisions();
  }

  /** Where the primary of a segment runs. */
  public Machine primary(int segment) {
    return machine(latest(segment).primary());
  }

  /** Where the other members of a segment run. */
  public List<Machine> backups(int segment) {
    Configuration known = latest(segment);
    return known.othersThan(known.primary()).stream().map(this::machine).toList();
  }

  /** A machine that holds no copy of a segment as its member. */
  public Machine outsider(int segment) {
    return cluster.machines().stream()
        .filter(machine -> !latest(segment).hasMember(machine.id()))
        .findFirst()
        .orElseThrow();
  }

  public Machine machine(NodeId node) {
    return cluster.machines().get(cluster.indexOf(node));
  }

  public Cluster cluster() {
    return cluster;
  }

  public Clients clients() {
    return clients;
  }

  public Health health() {
    return health;
  }

  /** An operator wants a segment elsewhere. */
  public void move(int segment, NodeId primary, List<NodeId> members) {
    cluster.wishes().want(segment, new Placement<>(primary, members), MoveKind.MANUAL);
  }

  /** An operator wants a segment to have one member in the place of another, as its primary. */
  public void replace(int segment, Machine leaving, Machine coming) {
    List<NodeId> members = new ArrayList<>(latest(segment).members());
    members.remove(leaving.id());
    members.add(coming.id());
    move(segment, coming.id(), members);
  }

  /** Bits flip in what a machine has stored. */
  public void damage(Machine machine) {
    boolean _ = machine.disk().damage(random);
  }

  /** Whether all members are in sync, and nothing is damaged that nobody has noticed yet. */
  public boolean isSound() {
    return health.whyNotInSync() == null
        && cluster.machines().stream().noneMatch(machine -> machine.disk().isDamaged());
  }

  /** Whether a part of a segment has come to a newcomer, and not all of it. */
  public boolean isHalfWay(int segment) {
    Replica replica = cluster.replica(latest(segment).primary(), segment);
    MoveProgress progress = replica == null ? null : replica.moveProgress();
    return progress != null
        && progress.newcomers().stream().anyMatch(each -> !each.inSync() && each.part() > 0);
  }

  /** Nothing gets from these machines to those any more. */
  public void cut(Collection<Machine> from, Collection<Machine> to) {
    setCut(from, to, true);
  }

  /** Neither do these machines reach the others, nor the others them. */
  public void isolate(Collection<Machine> some) {
    List<Machine> others = new ArrayList<>(cluster.machines());
    others.removeAll(some);
    cut(some, others);
    cut(others, some);
  }

  /** What one machine says to another is up to so much longer on its way from now on. */
  public void slow(Machine from, Machine to, Duration longer) {
    cluster
        .network()
        .setQuality(from.index(), to.index(), LinkQuality.HEALTHY.slower(longer.toNanos()));
  }

  /** Asks a machine for a write of a key that no client uses; what comes of it is not looked at. */
  public void write(Machine machine, int segment) {
    NodeProcess process = machine.process();
    if (process != null) {
      SegmentRequest write = stagedWrite(segment);
      process.inLoop(() -> process.evaluation().submit(write, reply -> {}, refusal -> {}));
    }
  }

  /** The same as a client that knows nothing of primaries: the machine has to find who serves. */
  public void writeByWayOf(Machine machine, int segment) {
    NodeProcess process = machine.process();
    if (process != null) {
      process.ask(stagedWrite(segment), reply -> {});
    }
  }

  private SegmentRequest stagedWrite(int segment) {
    List<byte[]> words =
        Stream.of("SET", "staged", Long.toString(queue.nowNanos()))
            .map(word -> word.getBytes(US_ASCII))
            .toList();
    return new SegmentRequest(segment, words, Levels.DEFAULT);
  }

  /** Every link is whole again. */
  public void heal() {
    setCut(cluster.machines(), cluster.machines(), false);
  }

  private void setCut(Collection<Machine> from, Collection<Machine> to, boolean isCut) {
    for (Machine sender : from) {
      for (Machine receiver : to) {
        cluster.network().setCut(sender.index(), receiver.index(), isCut);
      }
    }
  }
}
