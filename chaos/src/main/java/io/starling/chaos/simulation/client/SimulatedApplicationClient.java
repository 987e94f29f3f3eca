package io.starling.chaos.simulation.client;

import static io.starling.chaos.simulation.client.RequestRouting.words;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.chaos.application.ApplicationClient;
import io.starling.chaos.application.ApplicationClient.Fate;
import io.starling.chaos.application.ApplicationClient.Request;
import io.starling.chaos.application.ApplicationClient.Response;
import io.starling.chaos.checker.Outcome;
import io.starling.chaos.simulation.cluster.Cluster;
import io.starling.node.command.Misrouted;
import io.starling.node.command.transaction.TransactionRequests;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Sends an application's requests in the form that a client's node gives them. */
record SimulatedApplicationClient(
    SimulatedClient client, Cluster cluster, RandomGenerator random, boolean layoutMayChange)
    implements ApplicationClient {

  @Override
  public void send(Request request, Consumer<Response> then) {
    ask(routing(request).question(Collections.emptySortedMap(), random), then);
  }

  @Override
  public void sendIfEquals(String key, String expected, Request request, Consumer<Response> then) {
    RequestRouting routing = routing(request);
    int segment = routing.layout().segmentOfKey(key.getBytes(UTF_8));
    ask(
        routing.to(
            segment, TransactionRequests.watch(TransactionRequests.NO_TOKEN, words(key)), null),
        watched ->
            ask(
                routing.to(segment, words("GET " + key), null),
                read -> {
                  String token = watched.isApplied() ? watched.values().getFirst() : "";
                  if (!token.isEmpty() && read.values().equals(List.of(expected))) {
                    ask(
                        routing.question(
                            new TreeMap<>(Collections.singletonMap(segment, token)), random),
                        then);
                  } else {
                    then.accept(
                        new Response(
                            Fate.NOT_APPLIED,
                            isMoved(watched) ? List.of() : watched.values(),
                            watched.sentNanos(),
                            read.endedNanos()));
                  }
                }));
  }

  private static boolean isMoved(Response watched) {
    return watched.values().equals(Responses.flatten(Misrouted.KEY_MOVED).toList());
  }

  private RequestRouting routing(Request request) {
    return new RequestRouting(client.layout(), request, layoutMayChange);
  }

  private void ask(Question asked, Consumer<Response> then) {
    long sentNanos = cluster.queue().nowNanos();
    int segment = asked.request().segment();
    List<byte[]> arguments = asked.request().arguments();
    client.ask(
        asked,
        (question, outcome) -> {
          List<String> values = client.lastReply().stream().flatMap(Responses::flatten).toList();
          Response response =
              new Response(fateOf(outcome), values, sentNanos, cluster.queue().nowNanos());
          cluster
              .witness()
              .trace()
              .incident(
                  response.endedNanos(),
                  segment,
                  () ->
                      arguments.stream().map(word -> new String(word, UTF_8)).toList()
                          + " -> "
                          + response.fate()
                          + " "
                          + values);
          then.accept(response);
        });
  }

  private static Fate fateOf(Outcome outcome) {
    if (outcome instanceof Outcome.Unknown) {
      return Fate.UNKNOWN;
    }
    return outcome instanceof Outcome.NotApplied ? Fate.NOT_APPLIED : Fate.APPLIED;
  }
}
