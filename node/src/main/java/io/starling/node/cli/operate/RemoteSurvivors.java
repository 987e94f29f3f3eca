package io.starling.node.cli.operate;

import io.starling.node.admin.AdminClient;
import io.starling.node.admin.NodeReport;
import io.starling.node.admin.RecoveryApi;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.recovery.Reassignment;
import io.starling.node.recovery.RecoveryPlan;
import io.starling.node.recovery.Survey;
import io.starling.node.settings.HostAndPort;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The surviving nodes of a cluster, reached at their admin ports. */
final class RemoteSurvivors implements RecoveryPlan.Survivors {
  /** Keeps a request well below the admin port's body limit. */
  private static final int ORDERS_PER_REQUEST = 256;

  private final AdminClient entry;
  private final @Nullable String secret;
  private final TreeMap<NodeId, HostAndPort> addresses = new TreeMap<>();

  RemoteSurvivors(AdminClient entry, @Nullable String secret) {
    this.entry = entry;
    this.secret = secret;
  }

  /** Surveys the entry node and every node it sees that is neither named as lost nor removed. */
  List<Survey> survey(List<String> lostNames) throws CommandFailedException, IOException {
    List<NodeReport> nodes = OneCluster.seenFrom(entry).status(/* withSegments= */ false).nodes();
    Survey first = surveyAt(entry.address());
    List<Survey> surveys = new ArrayList<>(List.of(first));
    for (NodeReport node : nodes) {
      NodeId id = NodeId.parse(node.id());
      boolean lost =
          first.removed().contains(id)
              || lostNames.stream().anyMatch(name -> RecoveryPlan.isNamed(id, name));
      if (!lost && !id.equals(first.node())) {
        Survey survey = surveyAt(OneCluster.adminOf(node));
        if (!survey.node().equals(id)) {
          throw new IOException("another node answers at the admin address of node " + id);
        }
        surveys.add(survey);
      }
    }
    return surveys;
  }

  private Survey surveyAt(HostAndPort address) throws IOException {
    Survey survey = RecoveryApi.readSurvey(act(address, RecoveryApi.SURVEY, Map.of()));
    addresses.put(survey.node(), address);
    return survey;
  }

  @Override
  public void remove(NodeId survivor, SortedSet<NodeId> lost) throws IOException {
    act(addressOf(survivor), RecoveryApi.REMOVE, RecoveryApi.writeRemoval(lost));
  }

  @Override
  public void reassign(NodeId survivor, List<Reassignment> orders) throws IOException {
    for (int from = 0; from < orders.size(); from += ORDERS_PER_REQUEST) {
      List<Reassignment> part =
          orders.subList(from, Math.min(orders.size(), from + ORDERS_PER_REQUEST));
      act(addressOf(survivor), RecoveryApi.REASSIGN, RecoveryApi.writeOrders(part));
    }
  }

  private HostAndPort addressOf(NodeId surveyed) {
    return Objects.requireNonNull(addresses.get(surveyed));
  }

  private String act(HostAndPort address, String action, Map<String, String> parameters)
      throws IOException {
    try {
      return entry.at(address).act(action, parameters, secret);
    } catch (IOException e) {
      throw new IOException(action + " failed at " + address + ": " + e.getMessage(), e);
    }
  }
}
