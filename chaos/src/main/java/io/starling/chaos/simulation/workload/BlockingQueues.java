package io.starling.chaos.simulation.workload;

import io.starling.chaos.application.ApplicationClient.Fate;
import io.starling.chaos.application.ApplicationClient.Response;
import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.Observation;
import io.starling.chaos.simulation.connection.SimulatedConnection;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Producers push unique elements to two lists. Consumers wait for them with BRPOP, or move them
 * with BLMOVE, some without a timeout. No element is lost or delivered twice (I31), and once faults
 * have stopped nobody stays blocked on a list that has elements (I32).
 */
final class BlockingQueues extends ConnectionWorkload {

  private static final int CONSUMERS = 3;
  private static final int BACKLOG_MAX = 6;

  /** Several renewals, and a failover that was announced before faults stopped. */
  private static final Duration BLOCKED_MAX = Duration.ofSeconds(10);

  private static final Duration POLL = Duration.ofMillis(100);

  /** All consumers await the second list, and those that pop the first too. */
  private final String first;

  private final String second;
  private final Deque<SimulatedConnection> idle = new ArrayDeque<>();
  private final Set<String> pushed = new LinkedHashSet<>();
  private final Set<String> acknowledged = new LinkedHashSet<>();
  private final Set<String> delivered = new LinkedHashSet<>();
  private int popping;
  private int moving;

  /** Each may have taken one element. */
  private int unknownPops;

  private long nextElement;

  BlockingQueues(Setup setup) {
    super(setup);
    this.first = prefix + "first";
    this.second = prefix + "second";
  }

  @Override
  void step(SimulatedConnection producer, SplittableRandom random, Runnable done) {
    boolean backlogged = acknowledged.size() - delivered.size() - unknownPops >= BACKLOG_MAX;
    if (popping + moving < CONSUMERS && (backlogged || random.nextInt(3) > 0)) {
      consume(idle.isEmpty() ? connect(random) : idle.remove(), random);
      done.run();
    } else {
      push(producer, random.nextBoolean() ? first : second, 1, response -> done.run());
    }
  }

  private void push(SimulatedConnection producer, String list, int count, Consumer<Response> then) {
    List<String> elements = Stream.generate(() -> "e" + nextElement++).limit(count).toList();
    pushed.addAll(elements);
    producer.send(
        "LPUSH " + list + " " + String.join(" ", elements),
        response -> {
          if (response.isApplied()) {
            acknowledged.addAll(elements);
          } else if (response.fate() == Fate.NOT_APPLIED) {
            elements.forEach(pushed::remove);
          }
          then.accept(response);
        });
  }

  private void consume(SimulatedConnection consumer, SplittableRandom random) {
    String timeout = random.nextBoolean() ? "0" : "0.0" + random.nextInt(1, 10);
    if (random.nextInt(5) == 0) {
      moving++;
      consumer.send(
          String.join(" ", "BLMOVE", second, first, "RIGHT LEFT", timeout),
          response -> {
            moving--;
            idle.add(consumer);
          });
      return;
    }
    popping++;
    consumer.send(
        String.join(
            " ", random.nextBoolean() ? "BRPOP" : "BRPOP " + idleLists(), first, second, timeout),
        response -> {
          popping--;
          idle.add(consumer);
          unknownPops += response.fate() == Fate.UNKNOWN ? 1 : 0;
          if (hasValue(response)) {
            deliver(response.values().getLast());
            observed(Observation.ELEMENT_POPPED);
          }
        });
  }

  private void deliver(String element) {
    if (!pushed.contains(element) || !delivered.add(element)) {
      throw violation(Invariant.I31, element + " was delivered twice, or never pushed");
    }
  }

  /** Waits for the pops that are due already, and then gives each waiting consumer an element. */
  @Override
  void audit(SimulatedConnection connection, Runnable done) {
    Consumer<List<String>> finish =
        remaining -> {
          remaining.forEach(this::deliver);
          checkForLosses();
          done.run();
        };
    Consumer<List<String>> feed =
        remaining ->
            push(
                connection,
                second,
                CONSUMERS,
                response -> settle(connection, response.isApplied(), deadlineNanos(), finish));
    settle(connection, /* allAreFed= */ false, deadlineNanos(), feed);
  }

  private long deadlineNanos() {
    return nowNanos() + BLOCKED_MAX.toNanos();
  }

  /** Reads the lists until no consumer waits for elements that are there, and passes them on. */
  private void settle(
      SimulatedConnection connection,
      boolean allAreFed,
      long deadlineNanos,
      Consumer<List<String>> then) {
    int pops = popping;
    int waiting = popping + moving;
    connection.transaction(
        List.of("LLEN " + second, "LRANGE " + second + " 0 -1", "LRANGE " + first + " 0 -1"),
        read -> {
          List<String> elements = read.values().stream().skip(1).toList();
          boolean feedsAll = allAreFed || read.values().indexOf("0") != 0;
          if (read.isApplied() && (feedsAll ? waiting == 0 : pops == 0 || elements.isEmpty())) {
            then.accept(elements);
          } else if (read.isApplied() && nowNanos() > deadlineNanos) {
            throw violation(
                Invariant.I32,
                waiting + " clients stay blocked although their lists hold " + elements);
          } else {
            cluster
                .queue()
                .after(POLL.toNanos(), () -> settle(connection, allAreFed, deadlineNanos, then));
          }
        });
  }

  private void checkForLosses() {
    List<String> lost = acknowledged.stream().filter(each -> !delivered.contains(each)).toList();
    if (lost.size() > unknownPops + popping) {
      throw violation(
          Invariant.I31, lost + " are lost, with " + unknownPops + " pops of unknown outcome");
    }
  }
}
