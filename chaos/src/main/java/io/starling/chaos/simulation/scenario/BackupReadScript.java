package io.starling.chaos.simulation.scenario;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.chaos.simulation.cluster.Machine;
import io.starling.chaos.simulation.cluster.NodeProcess;
import io.starling.node.command.reply.Reply;
import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Counters are read at every node far more often than they are incremented, while the holders of
 * read leases meet faults. No read may show less than any reply before it began.
 */
final class BackupReadScript {
  private static final int SEGMENT = 0;
  private static final int COUNTERS = 3;
  private static final Duration STEP = Duration.ofMillis(6);
  private static final Duration LAG = Duration.ofMillis(9);
  private static final int LIFETIME_MILLIS = 400;

  private final Stage stage;
  private final SplittableRandom random;
  private final Duration lease;
  private final long[] seen = new long[COUNTERS];

  private BackupReadScript(Stage stage) {
    this.stage = stage;
    this.random = stage.splitRandom();
    this.lease = stage.cluster().character().replica().lease().length();
  }

  static void play(Stage stage) {
    stage.clients().stop();
    BackupReadScript script = new BackupReadScript(stage);
    script.readWhatExpires();
    script.loseAWriteBeforeALease();
    script.writeInTurnWithMoves();
    script.cutOffAHolder();
    script.stallAndRestart();
    EagerCache.play(stage);
  }

  private void readWhatExpires() {
    use(lease.multipliedBy(2), 0);
    List<Reply> written = new ArrayList<>();
    ask(stage.primary(SEGMENT), written::add, "SET", "brief", "v", "PX", "" + LIFETIME_MILLIS);
    stage.await("a write", () -> !written.isEmpty());
    Duration margin = Duration.ofMillis(LIFETIME_MILLIS / 20);
    use(Duration.ofMillis(LIFETIME_MILLIS).minus(margin), 0);
    stage.primary(SEGMENT).pause(3 * margin.toNanos()); // Or it would remove the key in time.
    stage.pass(margin.multipliedBy(2));
    for (Machine backup : stage.backups(SEGMENT)) {
      ask(
          backup,
          reply -> require(!(reply instanceof Reply.Bulk), "an expired key"),
          "GET",
          "brief");
    }
  }

  /** Leases end when nobody reads. The next begins before a lost write is sent again. */
  private void loseAWriteBeforeALease() {
    stage.pass(Duration.ofSeconds(4));
    Machine primary = stage.primary(SEGMENT);
    stage.cut(List.of(primary), List.of(stage.backups(SEGMENT).getFirst()));
    count(primary, "INCR");
    stage.pass(STEP.multipliedBy(5));
    stage.heal();
    use(lease, 0);
  }

  /** The backups get each write at different times. */
  private void writeInTurnWithMoves() {
    for (int move = 0; move < 2; move++) {
      Machine next = stage.backups(SEGMENT).getFirst();
      stage.cluster().machines().forEach(to -> stage.slow(next, to, LAG));
      stage.move(SEGMENT, next.id(), stage.latest(SEGMENT).members());
      use(Duration.ofSeconds(1).plus(lease), 0.3);
    }
  }

  /** First the writes wait for it, and then a move does. */
  private void cutOffAHolder() {
    for (boolean moves : new boolean[] {true, false}) {
      use(Duration.ofSeconds(1).plus(lease), 0);
      List<Machine> backups = stage.backups(SEGMENT);
      Runnable cut = () -> stage.cut(stage.cluster().machines(), List.of(backups.getFirst()));
      if (moves) {
        stage.move(SEGMENT, backups.getLast().id(), stage.latest(SEGMENT).members());
        stage.atNext(ReplicaEvent.Sealed.class, cut);
      } else {
        cut.run();
      }
      use(Duration.ofSeconds(1).plus(lease), 0.2);
      stage.heal();
    }
  }

  private void stallAndRestart() {
    use(Duration.ofSeconds(3), 0.02);
    stage.backups(SEGMENT).getLast().pause(lease.toNanos());
    use(lease.multipliedBy(2), 0.1);
    Machine primary = stage.primary(SEGMENT);
    stage.cut(stage.cluster().machines(), List.of(stage.backups(SEGMENT).getFirst()));
    primary.crash();
    primary.start();
    use(lease.multipliedBy(2), 0.2);
    stage.heal();
  }

  private void use(Duration time, double writesPerStep) {
    for (long end = stage.nowNanos() + time.toNanos(); stage.nowNanos() < end; ) {
      List<Machine> machines = stage.cluster().machines();
      if (random.nextDouble() < writesPerStep) {
        count(machines.get(random.nextInt(machines.size())), "INCR");
      }
      machines.forEach(machine -> count(machine, "GET"));
      stage.pass(STEP);
    }
  }

  private void count(Machine machine, String command) {
    int counter = random.nextInt(COUNTERS);
    long before = seen[counter];
    Consumer<Reply> check =
        reply -> {
          if (!(reply instanceof Reply.Failure)) {
            long value = valueOf(reply);
            require(value >= before, value + " at " + machine + " after " + before);
            seen[counter] = Math.max(seen[counter], value);
          }
        };
    ask(machine, check, command, "counter" + counter);
  }

  private static long valueOf(Reply reply) {
    return switch (reply) {
      case Reply.Number(long number) -> number;
      case Reply.Bulk(byte[] text) -> Long.parseLong(new String(text, US_ASCII));
      default -> 0;
    };
  }

  /** Each request has a connection of its own, so none waits for another. */
  private void ask(Machine machine, Consumer<Reply> then, String... words) {
    NodeProcess process = machine.process();
    if (process != null) {
      List<byte[]> arguments = Stream.of(words).map(word -> word.getBytes(US_ASCII)).toList();
      long connection = random.nextLong(1, Integer.MAX_VALUE);
      process.ask(new SegmentRequest(SEGMENT, arguments, Levels.DEFAULT, connection), then::accept);
    }
  }

  private static void require(boolean holds, String shown) {
    if (!holds) {
      throw new InvariantViolatedException(Invariant.I4, SEGMENT, "a read showed " + shown);
    }
  }
}
