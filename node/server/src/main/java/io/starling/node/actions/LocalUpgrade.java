package io.starling.node.actions;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.node.admin.AdminAction;
import io.starling.node.controlloop.NodeParts;
import io.starling.node.keypattern.Escapes;
import io.starling.node.level.NodeLevel;
import io.starling.node.replication.Replica;
import io.starling.storage.entry.Key;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One node's answers to the calls that survey and raise the feature level. */
public record LocalUpgrade(NodeParts parts) {
  /** The parameter of {@link #survey} that asks for the name of a reserved key. */
  public static final String NAME_KEY = "name-key";

  /** The parameter of {@link #raise}. */
  public static final String LEVEL = "level";

  private static final Logger LOG = LoggerFactory.getLogger(LocalUpgrade.class);

  private static final int KEY_BYTES_MAX = 1024;

  /**
   * A node's report.
   *
   * @param nodes the live nodes and configured members that it knows
   * @param clean the segments that it leads and that hold no reserved key
   * @param reserved a reserved key of one of the others, quoted as for redis-cli
   */
  public record Part(
      int level, int supported, List<String> nodes, List<Integer> clean, List<String> reserved) {}

  /** The live nodes and the members of all segments. */
  public SortedSet<NodeId> requiredNodes() {
    SortedSet<NodeId> nodes = new TreeSet<>(parts.liveNodes());
    parts.configurations().all().forEach(known -> nodes.addAll(known.members()));
    return nodes;
  }

  public Part survey(Map<String, String> parameters) {
    List<String> reserved = new ArrayList<>();
    List<Integer> clean =
        LoopCalls.onReplicas(
                parts.loops(),
                replica -> inspect(replica, parameters.containsKey(NAME_KEY), reserved))
            .stream()
            .flatMap(Optional::stream)
            .toList();
    return new Part(
        parts.disk().level().current(),
        FeatureLevel.LATEST,
        requiredNodes().stream().map(NodeId::toHex).toList(),
        clean,
        reserved);
  }

  /** Returns the segment if it is clean. Finding a key takes a scan, so only the first is named. */
  private static Optional<Integer> inspect(
      Replica replica, boolean nameKey, List<String> reserved) {
    SegmentCopy copy = replica.copy();
    if (copy == null || !replica.isOpen()) {
      return Optional.empty();
    }
    // From level 2, a client key with the reserved prefix is stored escaped.
    if (replica.configuration().featureLevel() >= FeatureLevel.DATA_TYPES
        || copy.census().reservedKeyCount() == 0) {
      return Optional.of(replica.segment());
    }
    if (reserved.isEmpty()) {
      Optional<Key> key = nameKey ? copy.findReservedKey() : Optional.empty();
      reserved.add(
          key.map(found -> "the key " + quoted(found)).orElse("a key")
              + " in segment "
              + replica.segment());
    }
    return Optional.empty();
  }

  private static String quoted(Key key) {
    byte[] bytes = key.bytes();
    String text =
        Escapes.encode(bytes, 0, Math.min(bytes.length, KEY_BYTES_MAX)).replace("\"", "\\x22");
    return '"' + text + (bytes.length > KEY_BYTES_MAX ? "\"..." : "\"");
  }

  /** Succeeds once the level is on disk and older peers are disconnected. */
  public AdminAction.Outcome raise(Map<String, String> parameters) {
    int wanted = Integer.parseInt(parameters.getOrDefault(LEVEL, ""));
    NodeLevel level = parts.disk().level();
    if (wanted > level.current()) {
      level.raise(wanted);
      LOG.info(
          "Raised this node to feature level {}; older releases can no longer connect or open its data",
          wanted);
    }
    // A handshake may have completed while the level rose.
    parts.transport().requireLevel(level.current());
    return new AdminAction.Outcome.Done("at feature level " + level.current());
  }

  /** Lets the segments that this node leads switch to a level. */
  public void switchSegments(int level) {
    parts.loops().all().forEach(loop -> loop.run(() -> loop.shard().raiseTargetLevel(level)));
  }
}
