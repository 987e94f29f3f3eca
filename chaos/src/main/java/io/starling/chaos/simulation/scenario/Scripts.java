package io.starling.chaos.simulation.scenario;

import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.chaos.simulation.cluster.Machine;
import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.node.replication.protocol.ReplicaSettings;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** What is done to a cluster in each {@link Scenario}; always to the first segment. */
final class Scripts {
  private static final int SEGMENT = 0;
  private static final int TIMES = 6;
  private static final int SOME = 40;
  private static final int WRITES = 5000;

  /** Longer than any lease that is drawn. */
  private static final Duration LONG = Duration.ofMillis(1500);

  private static final Duration MOMENT = Duration.ofMillis(20);
  private static final Duration MINUTE = Duration.ofSeconds(60);

  /** Decisions in a minute in which one member is deaf. */
  private static final int DECISIONS_MAX = 30;

  private Scripts() {}

  static void changeMembersDuringPartitions(Stage stage) {
    for (int i = 0; i < TIMES; i++) {
      Machine primary = stage.primary(SEGMENT);
      Machine backup = stage.backups(SEGMENT).get(i % 2);
      stage.replace(SEGMENT, backup, stage.outsider(SEGMENT));
      stage.use(SOME / 2);
      stage.isolate(List.of(primary, backup));
      stage.pass(MOMENT);
      restart(stage, stage.backups(SEGMENT).get((i + 1) % 2));
      stage.pass(LONG);
      stage.heal();
      stage.pass(MOMENT);
      restart(stage, primary);
      stage.use(SOME);
    }
  }

  /** The primary learns of its decision, and is cut off before it can announce it. */
  static void cutOffAfterADecision(Stage stage) {
    stage.pass(Duration.ofSeconds(4));
    Machine primary = stage.primary(SEGMENT);
    List<Machine> backups = stage.backups(SEGMENT);
    backups.forEach(backup -> stage.slow(backup, primary, Duration.ofMillis(60)));
    AtomicBoolean proposed = new AtomicBoolean();
    stage.atNext(ReplicaEvent.HandingOver.class, () -> proposed.set(true));
    stage.move(SEGMENT, backups.getFirst().id(), stage.latest(SEGMENT).members());
    stage.await("the proposal", proposed::get);
    stage.pass(Duration.ofMillis(50));
    stage.cut(List.of(primary), backups);
    stage.pass(Duration.ofSeconds(15));
    stage.heal();
  }

  /** Who sees the other backup has it replaced, while the two do not see each other. */
  static void changeMembersThatSeeDifferently(Stage stage) {
    for (int i = 0; i < TIMES; i++) {
      Machine parted = stage.backups(SEGMENT).get(i % 2);
      Machine seen = stage.backups(SEGMENT).get((i + 1) % 2);
      part(stage, stage.primary(SEGMENT), parted);
      stage.replace(SEGMENT, seen, stage.outsider(SEGMENT));
      stage.use(SOME);
      stage.pass(LONG);
      stage.heal();
      stage.use(SOME);
    }
  }

  static void restartBetweenTwoPrimaries(Stage stage) {
    for (int i = 0; i < 2 * TIMES; i++) {
      List<Machine> backups = stage.backups(SEGMENT);
      Machine between = backups.get((i + 1) % 2);
      part(stage, stage.primary(SEGMENT), backups.get(i % 2));
      for (int j = 0; j < TIMES; j++) {
        stage.atNext(ReplicaEvent.TakingOver.class, () -> restartAtOnce(between));
        stage.pass(LONG.dividedBy(4));
      }
      stage.heal();
      stage.use(SOME);
    }
  }

  static void loseThePrimaryWithALearner(Stage stage) {
    for (int i = 0; i < TIMES; i++) {
      Machine primary = stage.primary(SEGMENT);
      Machine newcomer = stage.outsider(SEGMENT);
      List<Machine> backups = stage.backups(SEGMENT);
      stage.replace(SEGMENT, backups.getFirst(), newcomer);
      stage.pass(Duration.ofMillis(150));
      stage.cut(List.of(primary), backups);
      stage.pass(Duration.ofMillis(100));
      primary.crash();
      stage.heal();
      stage.use(SOME);
      primary.start();
      stage.use(SOME);
    }
  }

  static void pauseThePrimary(Stage stage) {
    for (int i = 0; i < TIMES; i++) {
      stage.primary(SEGMENT).pause(LONG.toNanos());
      stage.use(SOME);
      stage.pass(LONG);
    }
  }

  /** Members in turn, the primary among them. */
  static void pauseWhoIsRead(Stage stage) {
    for (int i = 0; i < TIMES; i++) {
      Machine read = i % 3 == 0 ? stage.primary(SEGMENT) : stage.backups(SEGMENT).get(i % 2);
      read.pause(LONG.toNanos());
      stage.use(SOME);
      stage.pass(LONG);
      stage.use(SOME);
    }
  }

  static void isolateThePrimary(Stage stage) {
    for (int i = 0; i < TIMES; i++) {
      stage.isolate(List.of(stage.primary(SEGMENT)));
      stage.pass(LONG);
      stage.heal();
      stage.use(SOME);
    }
  }

  /** Every other time its disk is damaged as well: its copy is then needed by nobody. */
  static void failOverToWhoWasAway(Stage stage) {
    for (int i = 0; i < TIMES; i++) {
      stage.await("a healthy cluster", stage::isSound);
      Machine away = stage.backups(SEGMENT).get(i % 2);
      stage.isolate(List.of(away));
      stage.use(SOME);
      if (i % 2 == 1) {
        stage.damage(away);
      }
      stage.heal();
      stage.pass(MOMENT);
      Machine primary = stage.primary(SEGMENT);
      primary.crash();
      stage.pass(LONG);
      primary.start();
      stage.use(SOME);
    }
  }

  static void leadWithADamagedCopy(Stage stage) {
    for (int i = 0; i < TIMES; i++) {
      stage.await("a healthy cluster", stage::isSound);
      stage.damage(stage.backups(SEGMENT).get(i % 2));
      Machine primary = stage.primary(SEGMENT);
      primary.crash();
      stage.pass(LONG);
      primary.start();
      stage.use(SOME);
    }
  }

  static void failOverFromAFastClock(Stage stage) {
    for (int i = 0; i < TIMES; i++) {
      Machine primary = stage.primary(SEGMENT);
      primary.jumpWall(MINUTE.toMillis());
      stage.use(SOME);
      primary.crash();
      stage.use(SOME);
      primary.start();
    }
  }

  static void breakTheStreamToANewcomer(Stage stage) {
    for (int i = 0; i < TIMES; i++) {
      Machine newcomer = stage.outsider(SEGMENT);
      long before = stage.latest(SEGMENT).epoch();
      stage.replace(SEGMENT, stage.primary(SEGMENT), newcomer);
      stage.await(
          "the transfer to start", () -> stage.isHalfWay(SEGMENT) || hasMoved(stage, before));
      stage.isolate(List.of(newcomer));
      stage.pass(LONG.multipliedBy(2));
      stage.heal();
      stage.await("the move", () -> hasMoved(stage, before));
      stage.use(SOME);
    }
  }

  private static boolean hasMoved(Stage stage, long epochBefore) {
    return stage.latest(SEGMENT).epoch() > epochBefore;
  }

  static void losePowerBeforeAFailOver(Stage stage) {
    for (int i = 0; i < TIMES; i++) {
      stage.await("replicas to sync", () -> stage.health().whyNotInSync() == null);
      List<Machine> backups = stage.backups(SEGMENT);
      Machine primary = stage.primary(SEGMENT);
      stage.isolate(List.of(backups.getLast()));
      stage.use(SOME);
      backups.getFirst().losePower(/* withPages= */ false);
      backups.getFirst().start();
      primary.crash();
      stage.heal();
      stage.pass(LONG);
      primary.start();
      stage.use(SOME);
    }
  }

  static void deafenAMember(Stage stage) {
    Machine deaf = stage.backups(SEGMENT).getFirst();
    List<Machine> others =
        stage.cluster().machines().stream().filter(machine -> machine != deaf).toList();
    stage.cut(others, List.of(deaf));
    long before = stage.decisions();
    stage.pass(MINUTE);
    long decisions = stage.decisions() - before;
    // With a tiny tombstone limit the primary also renews its epoch to purge without that member.
    ReplicaSettings settings = stage.cluster().character().replica();
    long renewals =
        settings.tombstonesMax() < ReplicaSettings.DEFAULT.tombstonesMax()
            ? MINUTE.dividedBy(settings.barrierInterval())
            : 0;
    if (decisions
        > (DECISIONS_MAX + renewals) * stage.cluster().character().layout().segmentCount()) {
      throw new InvariantViolatedException(
          Invariant.I12,
          SEGMENT,
          decisions + " configuration changes in a minute because one replica cannot receive");
    }
    stage.heal();
  }

  /** What the successor says takes long, so that the seal does as well. */
  static void passTheRoleToWhoMissesAWrite(Stage stage) {
    for (int i = 0; i < TIMES; i++) {
      stage.await("replicas to sync", () -> stage.health().whyNotInSync() == null);
      Machine primary = stage.primary(SEGMENT);
      Machine next = stage.backups(SEGMENT).get(i % 2);
      AtomicBoolean isSealed = new AtomicBoolean();
      stage.atNext(ReplicaEvent.Sealed.class, () -> isSealed.set(true));
      stage.slow(next, primary, MOMENT);
      stage.move(SEGMENT, next.id(), stage.latest(SEGMENT).members());
      for (int j = 0; j < WRITES && !isSealed.get(); j++) {
        stage.write(primary, SEGMENT);
        stage.pass(MOMENT.dividedBy(10));
      }
      stage.cut(List.of(primary), List.of(next));
      stage.write(primary, SEGMENT);
      stage.pass(MOMENT.dividedBy(20));
      stage.heal();
      stage.pass(LONG);
      stage.slow(next, primary, Duration.ZERO);
      stage.use(SOME);
    }
  }

  /** The former primary knows first, and its clients go on asking it. */
  static void passTheRoleToWhoHearsOfItLate(Stage stage) {
    for (int i = 0; i < TIMES; i++) {
      stage.await("replicas to sync", () -> stage.health().whyNotInSync() == null);
      Machine primary = stage.primary(SEGMENT);
      Machine next = stage.backups(SEGMENT).get(i % 2);
      long before = stage.latest(SEGMENT).epoch();
      stage.atNext(ReplicaEvent.HandingOver.class, () -> stage.isolate(List.of(next)));
      stage.move(SEGMENT, next.id(), stage.latest(SEGMENT).members());
      stage.await("the move", () -> hasMoved(stage, before));
      stage.pass(MOMENT);
      stage.heal();
      stage.writeByWayOf(primary, SEGMENT);
      stage.use(SOME);
    }
  }

  static void moveToWhoRestarts(Stage stage) {
    for (int i = 0; i < TIMES; i++) {
      Machine newcomer = stage.outsider(SEGMENT);
      long before = stage.latest(SEGMENT).epoch();
      stage.atNext(ReplicaEvent.HandingOver.class, () -> restartAtOnce(newcomer));
      stage.replace(SEGMENT, stage.primary(SEGMENT), newcomer);
      stage.await("the move", () -> hasMoved(stage, before));
      stage.use(SOME);
    }
  }

  static void moveToWhoLosesPower(Stage stage) {
    for (int i = 0; i < TIMES; i++) {
      Machine newcomer = stage.outsider(SEGMENT);
      long before = stage.latest(SEGMENT).epoch();
      stage.replace(SEGMENT, stage.primary(SEGMENT), newcomer);
      stage.await("the move", () -> hasMoved(stage, before));
      newcomer.losePower(/* withPages= */ false);
      newcomer.start();
      stage.use(SOME);
    }
  }

  static void deleteWhileAMemberIsAway(Stage stage) {
    for (int i = 0; i < TIMES; i++) {
      Machine away = stage.backups(SEGMENT).getFirst();
      Machine other = stage.backups(SEGMENT).getLast();
      stage.isolate(List.of(away));
      stage.use(2 * SOME);
      Machine primary = stage.primary(SEGMENT);
      restart(stage, other);
      primary.crash();
      stage.heal();
      stage.use(SOME);
      primary.start();
      stage.use(SOME);
    }
  }

  /** Neither reaches the other. */
  private static void part(Stage stage, Machine one, Machine other) {
    stage.cut(List.of(one), List.of(other));
    stage.cut(List.of(other), List.of(one));
  }

  private static void restartAtOnce(Machine machine) {
    machine.crash();
    machine.start();
  }

  private static void restart(Stage stage, Machine machine) {
    machine.crash();
    stage.pass(MOMENT);
    machine.start();
  }
}
