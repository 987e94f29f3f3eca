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

  /** Where the primary of a segment is asked. */
  public HostAndPort primaryOf(int segment) throws CommandFailedException {
    StatusReport status = status(/* withSegments= */ true);
    return adminOf(node(status, segment(status, segment).primary()));
  }

  /** Where the other members of a segment are asked, as far as they are there. */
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
        .orElseThrow(
            () ->
                new CommandFailedException("there is no segment " + segment + " in this cluster"));
  }

  /** The one node whose id begins with this. */
  public static NodeReport node(StatusReport status, String prefix) throws CommandFailedException {
    List<NodeReport> found = named(status.nodes(), each -> each.id(), prefix);
    if (found.size() == 1) {
      return found.get(0);
    }
    if (!named(status.away(), each -> each.id(), prefix).isEmpty()) {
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

  /** Those whose id begins with this. */
  static <T> List<T> named(List<T> all, Function<T, String> id, String prefix) {
    String digits = prefix.toLowerCase(Locale.ROOT);
    return prefix.length() < PREFIX_LENGTH_MIN
        ? List.of()
        : all.stream().filter(each -> id.apply(each).startsWith(digits)).toList();
  }

  /**
   * Has every node that is there do something, and prints what each says of it.
   *
   * @return whether all have done it
   */
  boolean tellAll(String action, @Nullable String secret, PrintWriter out)
      throws CommandFailedException {
    return tellAll(action, Map.of(), secret, out);
  }

  /** The same, with something to tell. */
  boolean tellAll(
      String action, Map<String, String> parameters, @Nullable String secret, PrintWriter out)
      throws CommandFailedException {
    boolean all = true;
    for (NodeReport told : status(/* withSegments= */ false).nodes()) {
      try {
        String said = from.at(adminOf(told)).act(action, parameters, secret);
        out.printf("%s:%n%s%n", adminOf(told), said.strip().indent(2).stripTrailing());
      } catch (IOException e) {
        out.printf("%s: failed: %s%n", adminOf(told), e.getMessage());
        all = false;
      }
    }
    out.flush();
    return all;
  }

  public static HostAndPort adminOf(NodeReport node) {
    return new HostAndPort(node.host(), node.adminPort());
  }
}
