package io.starling.node.cli.operate;

import io.starling.node.admin.AdminClient;
import io.starling.node.admin.NodeReport;
import io.starling.node.admin.SegmentReport;
import io.starling.node.admin.StatusReport;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.settings.HostAndPort;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A cluster, as one of its nodes sees it. */
public final class OneCluster {
  private static final int PREFIX_LENGTH_MIN = 8;

  private final AdminClient from;

  private OneCluster(AdminClient from) {
    this.from = from;
  }

  public static OneCluster seenFrom(AdminClient admin) {
    return new OneCluster(admin);
  }

  public StatusReport status(boolean withSegments) throws CommandFailedException {
    try {
      return from.status(withSegments);
    } catch (IOException e) {
      throw new CommandFailedException(
          ("no node answers at %s (%s): check that it is running, or give another with --admin"
                  + " HOST:PORT")
              .formatted(from.address(), e.getMessage()));
    }
  }

  /** The admin address of a segment's primary. */
  public HostAndPort primaryOf(int segment) throws CommandFailedException {
    StatusReport status = status(/* withSegments= */ true);
    return adminOf(node(status, segment(status, segment).primary()));
  }

  /** The admin addresses of a segment's running backups. */
  List<HostAndPort> backupsOf(int segment) throws CommandFailedException {
    StatusReport status = status(/* withSegments= */ true);
    SegmentReport found = segment(status, segment);
    return status.nodes().stream()
        .filter(node -> found.members().contains(node.id()) && !node.id().equals(found.primary()))
        .map(OneCluster::adminOf)
        .toList();
  }

  private static SegmentReport segment(StatusReport status, int segment)
      throws CommandFailedException {
    return status.segments().stream()
        .filter(each -> each.segment() == segment)
        .findFirst()
        .orElseThrow(() ->
            new CommandFailedException("there is no segment " + segment + " in this cluster"));
  }

  /** The only running node whose id starts with the prefix. */
  public static NodeReport node(StatusReport status, String prefix) throws CommandFailedException {
    List<NodeReport> found = withIdPrefix(status.nodes(), each -> each.id(), prefix);
    if (found.size() == 1) {
      return found.get(0);
    }
    if (!withIdPrefix(status.away(), each -> each.id(), prefix).isEmpty()) {
      throw new CommandFailedException(
          "%s is down: restart it, or see `starling forget --help`".formatted(prefix));
    }
    throw new CommandFailedException(
        "%d running nodes match \"%s\": give an id from `starling status`, or its%n"
                .formatted(found.size(), prefix)
            + "first %d digits or more. Running: %s"
                .formatted(
                    PREFIX_LENGTH_MIN,
                    String.join(
                        ", ",
                        status.nodes().stream()
                            .map(each -> StatusText.shortened(each.id()))
                            .toList())));
  }

  /** The items whose id starts with the prefix; none if the prefix is too short. */
  static <T> List<T> withIdPrefix(List<T> all, Function<T, String> id, String prefix) {
    String digits = prefix.toLowerCase(Locale.ROOT);
    return prefix.length() < PREFIX_LENGTH_MIN
        ? List.of()
        : all.stream().filter(each -> id.apply(each).startsWith(digits)).toList();
  }

  /** Takes one node's answer; throws if it is unreadable. */
  interface AnswerHandler {
    void accept(NodeReport node, String answer) throws IOException;
  }

  /**
   * Sends an action to the admin port of each running node in turn. Unlike the routes under {@code
   * /api/cluster/}, this reaches nodes of every release.
   *
   * @param onFailure takes the node and the reason
   * @return whether all nodes succeeded
   */
  boolean askEachNode(
      String action,
      Map<String, String> parameters,
      @Nullable String secret,
      AnswerHandler onAnswer,
      BiConsumer<NodeReport, String> onFailure)
      throws CommandFailedException {
    boolean all = true;
    for (NodeReport node : status(/* withSegments= */ false).nodes()) {
      try {
        onAnswer.accept(node, from.at(adminOf(node)).act(action, parameters, secret));
      } catch (IOException e) {
        onFailure.accept(node, String.valueOf(e.getMessage()));
        all = false;
      }
    }
    return all;
  }

  /** Like {@link #askEachNode}, and prints each node's answer or failure. */
  boolean broadcast(
      String action, Map<String, String> parameters, @Nullable String secret, PrintWriter out)
      throws CommandFailedException {
    boolean all =
        askEachNode(
            action,
            parameters,
            secret,
            (node, answer) ->
                out.printf("%s:%n%s%n", adminOf(node), answer.strip().indent(2).stripTrailing()),
            (node, reason) -> out.printf("%s: failed: %s%n", adminOf(node), reason));
    out.flush();
    return all;
  }

  public static HostAndPort adminOf(NodeReport node) {
    return new HostAndPort(node.host(), node.adminPort());
  }
}
