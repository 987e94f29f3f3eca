package io.starling.chaos.simulation.workload;

import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.Observation;
import io.starling.chaos.simulation.cluster.NodeProcess;
import io.starling.chaos.simulation.connection.SimulatedConnection;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Connections publish numbered messages in pipelines. A subscriber gets those of one pipeline in
 * order, and none twice. It misses none that was published after its confirmation, unless it is
 * closed or the publisher's node dies (I42).
 */
final class Broadcasts extends ConnectionWorkload {
  private static final int MESSAGES_MAX = 3;

  /** For a node to learn of a loss, and close its subscribers. */
  private static final Duration DELIVERY_MAX = Duration.ofSeconds(5);

  private final Map<String, NodeProcess> owed = new LinkedHashMap<>();
  private final Set<String> received = new LinkedHashSet<>();
  private @Nullable SimulatedConnection subscriber;
  private boolean subscribing;
  private long nextPipeline;

  Broadcasts(Setup setup) {
    super(setup);
  }

  @Override
  void step(SimulatedConnection publisher, SplittableRandom random, Runnable done) {
    SimulatedConnection.startPubSub(cluster);
    SimulatedConnection listening = subscriber;
    if (!subscribing && (listening == null || listening.process() == null)) {
      subscribe(connect(random), done);
      return;
    }
    long pipeline = nextPipeline++;
    List<String> messages =
        IntStream.range(0, random.nextInt(MESSAGES_MAX) + 1)
            .mapToObj(i -> pipeline + "-" + i)
            .toList();
    publisher.pipeline(
        messages.stream().map(message -> "PUBLISH " + prefix + " " + message).toList(),
        responses -> {
          NodeProcess node = publisher.process();
          if (node != null && listening != null && listening.equals(subscriber)) {
            IntStream.range(0, messages.size())
                .filter(i -> responses.get(i).isApplied())
                .forEach(i -> owed.put(messages.get(i), node));
          }
          done.run();
        });
  }

  private void subscribe(SimulatedConnection connection, Runnable done) {
    subscribing = true;
    subscriber = null;
    owed.clear();
    received.clear();
    connection.receivePushes(push -> {
      if (connection.equals(subscriber) && push.getFirst().equals("message")) {
        receive(push.getLast());
      }
    });
    connection.send(
        "SUBSCRIBE " + prefix,
        response -> {
          subscribing = false;
          subscriber = response.isApplied() ? connection : null;
          done.run();
        });
  }

  private void receive(String message) {
    String pipeline = message.substring(0, message.indexOf('-') + 1);
    int index = Integer.parseInt(message.substring(pipeline.length()));
    if (IntStream.range(index, MESSAGES_MAX)
        .anyMatch(later -> received.contains(pipeline + later))) {
      throw violation(Invariant.I42, "message " + message + " came twice, or after a later one");
    }
    received.add(message);
    observed(Observation.MESSAGE_RECEIVED);
  }

  @Override
  void audit(SimulatedConnection connection, Runnable done) {
    SimulatedConnection.startPubSub(cluster);
    cluster
        .queue()
        .after(
            DELIVERY_MAX.toNanos(),
            () -> {
              owed.entrySet()
                  .removeIf(each -> received.contains(each.getKey()) || !each.getValue().isAlive());
              if (subscriber != null && subscriber.process() != null && !owed.isEmpty()) {
                throw violation(Invariant.I42, "an open subscriber never got " + owed.keySet());
              }
              done.run();
            });
  }
}
