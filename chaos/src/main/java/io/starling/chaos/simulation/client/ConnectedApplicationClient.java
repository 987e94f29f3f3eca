package io.starling.chaos.simulation.client;

import io.starling.chaos.application.ApplicationClient;
import io.starling.chaos.application.ApplicationClient.Fate;
import io.starling.chaos.application.ApplicationClient.Request;
import io.starling.chaos.application.ApplicationClient.Response;
import io.starling.chaos.simulation.cluster.Cluster;
import io.starling.chaos.simulation.connection.SimulatedConnection;
import io.starling.node.routing.Ordering;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Sends an application's requests over the plain port, with MULTI and WATCH. */
final class ConnectedApplicationClient implements ApplicationClient {
  /** Across segments, these are atomic only in a transaction. */
  private static final List<String> SPLIT = List.of("MGET ", "MSET ", "DEL ", "EXISTS ");

  private final Cluster cluster;
  private final RandomGenerator random;
  private final Map<SimulatedConnection.Options, SimulatedConnection> connections =
      new LinkedHashMap<>();

  ConnectedApplicationClient(Cluster cluster, RandomGenerator random) {
    this.cluster = cluster;
    this.random = random;
  }

  @Override
  public void send(Request request, Consumer<Response> then) {
    String first = request.commands().getFirst();
    if (request.commands().size() == 1
        && !(request.spansSegments() && SPLIT.stream().anyMatch(first::startsWith))) {
      connectionFor(request).send(first, then);
    } else {
      connectionFor(request).transaction(request.commands(), then);
    }
  }

  @Override
  public void sendIfEquals(String key, String expected, Request request, Consumer<Response> then) {
    SimulatedConnection connection = connectionFor(request);
    connection.pipeline(
        List.of("WATCH " + key, "GET " + key),
        read -> {
          Response value = read.getLast();
          if (!read.getFirst().isApplied() || !value.values().equals(List.of(expected))) {
            // Or the watch would abort a later transaction.
            connection.close();
            then.accept(notApplied(value));
            return;
          }
          connection.watchedTransaction(request.commands(), then);
        });
  }

  private static Response notApplied(Response last) {
    return new Response(Fate.NOT_APPLIED, List.of(), last.sentNanos(), last.endedNanos());
  }

  private SimulatedConnection connectionFor(Request request) {
    return connections.computeIfAbsent(
        new SimulatedConnection.Options(Ordering.DEFAULT, request.database(), request.anyCopy()),
        options -> new SimulatedConnection(cluster, options, random));
  }
}
