package io.starling.chaos.simulation.cluster;

import io.starling.gossip.membership.Member;
import io.starling.gossip.transport.PeerAddress;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A model of membership that knows only who was heard lately, here or by a peer. */
final class HeardPeers implements PeerView {
  private static final Duration SILENCE = Duration.ofMillis(1500);
  private static final PeerAddress ADDRESS = new PeerAddress("simulated", 1);

  private final NodeId self;
  private final Post post;
  private final TreeMap<NodeId, Long> indirectNanos = new TreeMap<>();
  private final TreeMap<NodeId, Long> directNanos = new TreeMap<>();

  HeardPeers(NodeId self, Post post) {
    this.post = post;
    this.self = self;
  }

  @Override
  public void heard(NodeId peer, long nowNanos) {
    directNanos.put(peer, nowNanos);
  }

  @Override
  public List<NodeId> justHeard(long nowNanos) {
    return directNanos.entrySet().stream()
        .filter(each -> nowNanos - each.getValue() < SILENCE.toNanos() / 2)
        .map(Map.Entry::getKey)
        .toList();
  }

  /** As in ScaleCube, that keeps a member but adds none. */
  @Override
  public void heardOf(List<NodeId> nodes, long nowNanos) {
    for (NodeId node : nodes) {
      if (isLive(node, nowNanos)) {
        indirectNanos.put(node, nowNanos - SILENCE.toNanos() / 2);
      }
    }
  }

  private boolean isLive(NodeId node, long nowNanos) {
    return isRecent(directNanos.get(node), nowNanos) || isRecent(indirectNanos.get(node), nowNanos);
  }

  private static boolean isRecent(@Nullable Long heardNanos, long nowNanos) {
    return heardNanos != null && nowNanos - heardNanos < SILENCE.toNanos();
  }

  private List<NodeId> live(long nowNanos) {
    List<NodeId> live = new ArrayList<>();
    live.add(self);
    directNanos.keySet().stream().filter(peer -> isLive(peer, nowNanos)).forEach(live::add);
    return live;
  }

  @Override
  public List<Member> members(long nowNanos) {
    return live(nowNanos).stream()
        .map(node -> new Member(node, 0, ADDRESS, 1, 1, 1, post.zoneOf(node)))
        .toList();
  }
}
