package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.gossip.membership.Member;
import io.starling.gossip.membership.Membership;
import io.starling.gossip.membership.MembershipListener;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.transport.PeerAddress;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.node.control.placement.PlacementReconciler;
import io.starling.node.controlloop.Leavers;
import io.starling.storage.id.NodeId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GracefulShutdownTest implements Membership {
  private static final NodeId SELF = new NodeId(0, 1);
  private static final Member MEMBER =
      new Member(SELF, 1, new PeerAddress("localhost", 7946), 6379, 7379, 9379, "");

  private final List<String> news = new ArrayList<>();

  @ParameterizedTest
  @CsvSource({"STAYS,true", "YIELDS,true", "DRAINS,false", "EVACUATES,false", "AILS,false"})
  void asksPeersToWaitUnlessItsCopiesWereToLeave(NodeLifecycle before, boolean asks) {
    KnownConfigurations configurations = new KnownConfigurations(1, () -> 0);
    Duration minute = Duration.ofMinutes(1);
    PlacementReconciler reconciler =
        new PlacementReconciler(
            SELF,
            3,
            minute,
            minute,
            configurations,
            this::members,
            node -> NodeLifecycle.STAYS,
            node -> Duration.ZERO,
            TreeMap::new);
    reconciler.leave(before);

    new GracefulShutdown(SELF, reconciler, new Leavers(this, MEMBER), this, configurations)
        .run(Duration.ZERO, minute, System.nanoTime());

    assertEquals(asks, news.getLast().endsWith(" for 60s"));
  }

  @Override
  public List<Member> members() {
    return List.of(MEMBER);
  }

  @Override
  public void addListener(MembershipListener listener) {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean spread(byte[] bytes) {
    return news.add(new String(bytes, StandardCharsets.US_ASCII));
  }
}
