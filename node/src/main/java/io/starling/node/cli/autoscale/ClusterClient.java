package io.starling.node.cli.autoscale;

import io.starling.node.admin.AdminClient;
import io.starling.node.admin.ScaleReport;
import io.starling.node.admin.SecretRefusedException;
import io.starling.node.autoscale.AutoscaleSettings;
import io.starling.node.autoscale.Fleet;
import io.starling.node.autoscale.Machine;
import io.starling.node.autoscale.NodeAnswer;
import io.starling.node.autoscale.Observation;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.operate.OneCluster;
import io.starling.node.settings.HostAndPort;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Talks to the admin ports of all nodes of one cluster, in parallel. */
final class ClusterClient {
  private final AdminClient client;
  private final List<HostAndPort> contacts;
  private final Supplier<@Nullable String> secret;
  private String clusterId;

  private interface Request<T> {
    T send(AdminClient node) throws IOException;
  }

  private record Replies<T>(List<T> answers, List<Throwable> failures) {
    String firstFailure() {
      return failures.isEmpty() ? "" : String.valueOf(failures.getFirst().getMessage());
    }
  }

  /**
   * @param clusterId empty to adopt that of the first node that answers
   */
  ClusterClient(
      AdminClient client,
      List<HostAndPort> contacts,
      Supplier<@Nullable String> secret,
      String clusterId) {
    this.client = client;
    this.contacts = contacts;
    this.secret = secret;
    this.clusterId = clusterId;
  }

  String clusterId() {
    return clusterId;
  }

  /** Asks the contacts and the known nodes, then any other node that these name. */
  Observation observe(Fleet fleet)
      throws IOException, InterruptedException, CommandFailedException {
    Set<HostAndPort> asked = new LinkedHashSet<>(contacts);
    fleet.known().forEach(node -> asked.add(node.machine().admin()));
    Replies<NodeAnswer> first = onAll(asked, this::ask);
    if (first.answers().isEmpty()) {
      throw new IOException(
          "no node answers at %s (%s)".formatted(contacts.getFirst(), first.firstFailure()));
    }
    if (clusterId.isEmpty()) {
      clusterId = first.answers().getFirst().status().clusterId();
    }
    if (first.answers().stream().anyMatch(answer -> answer.contact() && !isOwn(answer))) {
      throw new CommandFailedException(
          "--admin, --fallback and --state do not belong to the same cluster");
    }
    List<HostAndPort> discovered =
        first.answers().stream()
            .filter(this::isOwn)
            .flatMap(answer -> answer.status().nodes().stream())
            .map(OneCluster::adminOf)
            .filter(address -> !asked.contains(address))
            .distinct()
            .limit(AutoscaleSettings.NODES_MAX)
            .toList();
    return NodeAnswer.merge(
            Stream.concat(first.answers().stream(), onAll(discovered, this::ask).answers().stream())
                .filter(this::isOwn)
                .toList())
        .orElseThrow(() ->
            new IOException("no node has scaling advice: they are starting, or need an upgrade"));
  }

  private boolean isOwn(NodeAnswer answer) {
    return clusterId.equals(answer.status().clusterId());
  }

  private NodeAnswer ask(AdminClient node) throws IOException {
    return new NodeAnswer(
        node.status(/* withSegments= */ false),
        ScaleReport.fetch(node).orElse(null),
        contacts.contains(node.address()));
  }

  /**
   * Takes or renews the lease.
   *
   * @throws IOException if no majority grants it
   */
  void acquireLease(Observation cluster, String holder, Duration time)
      throws IOException, InterruptedException, CommandFailedException {
    Replies<String> grants = requestLease(cluster, holder, time);
    if (2 * grants.answers().size() <= cluster.members().size()) {
      releaseLease(cluster, holder);
      throw new IOException("no lease from a majority of the nodes: " + grants.firstFailure());
    }
  }

  /** Also reveals a wrong secret, long before a drain needs it. */
  void releaseLease(Observation cluster, String holder)
      throws InterruptedException, CommandFailedException {
    var _ = requestLease(cluster, holder, Duration.ZERO);
  }

  private Replies<String> requestLease(Observation cluster, String holder, Duration time)
      throws InterruptedException, CommandFailedException {
    Map<String, String> parameters =
        Map.of("holder", holder, "seconds", Long.toString(time.toSeconds()));
    Replies<String> replies =
        onAll(
            cluster.members().stream().map(member -> member.machine().admin()).toList(),
            node -> node.act("autoscale-lease", parameters, secret.get()));
    if (2 * replies.failures().stream().filter(SecretRefusedException.class::isInstance).count()
        >= cluster.members().size()) {
      throw new CommandFailedException(
          "the nodes require the cluster's secret: check --secret-file");
    }
    return replies;
  }

  /** Starts or cancels a drain, and returns the node's answer. */
  String drain(Machine node, boolean undo) throws IOException {
    return client
        .at(node.admin())
        .act("drain", Map.of("undo", Boolean.toString(undo)), secret.get())
        .strip();
  }

  private <T> Replies<T> onAll(Collection<HostAndPort> addresses, Request<T> request)
      throws InterruptedException {
    Replies<T> replies = new Replies<>(new ArrayList<>(), new ArrayList<>());
    List<Callable<T>> calls =
        addresses.stream()
            .<Callable<T>>map(address -> () -> request.send(client.at(address)))
            .toList();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<T> call : threads.invokeAll(calls)) {
        if (call.state() == Future.State.SUCCESS) {
          replies.answers().add(call.resultNow());
        } else {
          replies.failures().add(call.exceptionNow());
        }
      }
    }
    return replies;
  }
}
