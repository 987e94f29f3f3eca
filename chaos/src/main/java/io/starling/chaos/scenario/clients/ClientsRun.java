package io.starling.chaos.scenario.clients;

import io.starling.chaos.harness.arena.Operator;
import io.starling.chaos.harness.process.Address;
import io.starling.chaos.harness.process.ClientPort;
import io.starling.chaos.harness.process.ClusterUnderTest;
import io.starling.chaos.harness.process.Poll;
import io.starling.chaos.harness.process.ServerProcess;
import io.starling.chaos.scenario.clients.ClientsReport.Count;
import io.starling.chaos.scenario.clients.Tally.Event;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import redis.clients.jedis.Jedis;

/** Overloads, drains and restarts the node of some applications, and compares their counts. */
final class ClientsRun {
  static final Duration TIMEOUT = Duration.ofSeconds(90);

  /** In which a message or an element that was not lost arrives. */
  private static final Duration DELIVERY = Duration.ofSeconds(20);

  /** Outlasts the moves, and the ten seconds after which a library may give up on a wait. */
  private static final Duration DRAIN = Duration.ofSeconds(16);

  private static final Duration PUBLISH_INTERVAL = Duration.ofMillis(5);
  private static final String MOVED = "starling_clients_moved_total";

  /** Much work in few requests, so that the node finds the applications worth moving. */
  private static final byte[] BALLAST = new byte[1 << 19];

  private final ClusterUnderTest cluster;
  private final List<Application> applications;
  private final List<Tally> tallies;
  private final PrintWriter progress;
  private final Operator operator;
  private final ServerProcess first;
  private final List<Count> counts = new ArrayList<>();
  private long published;
  private long pushed;

  ClientsRun(ClusterUnderTest cluster, List<Application> applications, PrintWriter progress) {
    this.cluster = cluster;
    this.applications = applications;
    this.tallies = applications.stream().map(Application::tally).toList();
    this.progress = progress;
    this.operator = new Operator(cluster, null);
    this.first = cluster.processes().getFirst();
  }

  ClientsReport run(int restarts) throws IOException, InterruptedException {
    // An application begins its transactions once it has subscribed.
    if (!all(TIMEOUT, tally -> tally.count(Event.INCREMENT) > 0)) {
      throw new IOException("an application did not start: " + errors());
    }
    try (Jedis other = connect(cluster.processes().getLast())) {
      overload(other);
      drain(other);
      boolean _ = all(DELIVERY, tally -> tally.count(Event.MESSAGE) >= published);
    }
    for (Tally tally : tallies) {
      expect(tally, "messages before the restart", published, tally.count(Event.MESSAGE));
      expect(tally, "waits ended early before it", 0, tally.count(Event.EARLY));
      expect(tally, "errors before it", 0, tally.count(Event.ERROR));
    }
    for (ServerProcess node : cluster.processes().subList(0, restarts)) {
      restart(node);
    }
    try (Jedis redis = connect(first)) {
      checkSubscriptions(redis);
      checkCounts(redis);
    }
    counts.sort(Comparator.comparing(Count::library));
    return ClientsReport.of(counts, errors());
  }

  private void overload(Jedis other) throws IOException {
    progress.println("Overloading the first node");
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    try (Jedis heavy = connect(first)) {
      while (Operator.requireMetric(first, MOVED) == 0) {
        if (System.nanoTime() - deadline > 0) {
          throw new IOException("the first node shed no client within " + TIMEOUT);
        }
        long start = System.nanoTime();
        while (System.nanoTime() - start < Duration.ofSeconds(1).toNanos()) {
          heavy.echo(BALLAST);
        }
        publish(other);
      }
    }
  }

  private void drain(Jedis other) throws IOException, InterruptedException {
    publishFor(Duration.ofSeconds(2), other);
    double shed = Operator.requireMetric(first, MOVED);
    progress.printf("It told %.0f connection(s) to move; draining it%n", shed);
    push(other);
    operator.persuade(first, "drain", Map.of(), TIMEOUT);
    publishFor(DRAIN, other);
    double drained = Operator.requireMetric(first, MOVED) - shed;
    if (drained == 0) {
      throw new IOException("the drain moved no client");
    }
    progress.printf("It told %.0f more%n", drained);
    push(other);
    operator.persuade(first, "drain", Map.of("undo", "true"), TIMEOUT);
  }

  private void restart(ServerProcess node) throws IOException, InterruptedException {
    progress.println("Restarting " + node.server().name());
    cluster.leave(node, TIMEOUT);
    cluster.join(node, TIMEOUT);
    cluster.awaitReady(TIMEOUT);
    try (Jedis redis = connect(node)) {
      push(redis);
    }
  }

  /** A subscriber misses what is published while it reconnects, but it must come back. */
  private void checkSubscriptions(Jedis redis) throws InterruptedException {
    for (Tally tally : tallies) {
      long before = tally.count(Event.MESSAGE);
      boolean hears =
          Poll.until(
              DELIVERY,
              () -> {
                publish(redis);
                return tally.count(Event.MESSAGE) > before;
              });
      expect(tally, "subscriptions after it", 1, hears ? 1 : 0);
    }
  }

  private void checkCounts(Jedis redis) throws IOException, InterruptedException {
    boolean _ = all(DELIVERY, tally -> tally.count(Event.POP) >= pushed);
    for (Application application : applications) {
      application.finish();
      Tally tally = application.tally();
      expect(tally, "counter", tally.count(Event.INCREMENT), read(redis, tally.key("counter")));
      expect(tally, "debits", tally.count(Event.TRANSFER), -read(redis, tally.key("from")));
      expect(tally, "credits", tally.count(Event.TRANSFER), read(redis, tally.key("to")));
      expect(tally, "popped jobs", pushed, tally.count(Event.POP));
      expect(tally, "client timeouts", 0, tally.count(Event.TIMEOUT));
    }
  }

  private void publishFor(Duration time, Jedis redis) throws InterruptedException {
    long start = System.nanoTime();
    while (System.nanoTime() - start < time.toNanos()) {
      publish(redis);
      Thread.sleep(PUBLISH_INTERVAL);
    }
  }

  private void publish(Jedis redis) {
    redis.publish("news", Long.toString(++published));
  }

  private void push(Jedis redis) {
    pushed++;
    tallies.forEach(tally -> redis.rpush(tally.key("jobs"), "job"));
  }

  private boolean all(Duration timeout, Predicate<Tally> state) throws InterruptedException {
    return Poll.until(timeout, () -> tallies.stream().allMatch(state));
  }

  private void expect(Tally tally, String name, long expected, long found) {
    counts.add(new Count(tally.library(), name, expected, found));
  }

  private List<String> errors() {
    return tallies.stream()
        .flatMap(tally -> tally.errors().stream().map(error -> tally.library() + " saw: " + error))
        .toList();
  }

  private static long read(Jedis redis, String key) {
    return Long.parseLong(Objects.requireNonNullElse(redis.get(key), "0"));
  }

  private static Jedis connect(ServerProcess node) {
    Address address = node.server().address(ClientPort.ANY_KEY);
    return new Jedis(address.host(), address.port(), (int) DELIVERY.toMillis());
  }
}
