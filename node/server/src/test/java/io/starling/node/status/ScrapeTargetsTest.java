package io.starling.node.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.starling.gossip.membership.Member;
import io.starling.gossip.transport.PeerAddress;
import io.starling.node.admin.AdminAction;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import tools.jackson.jr.ob.JSON;

class ScrapeTargetsTest {
  private static final long HOUR = 3_600_000;
  private static final Member A = member(1, "a");
  private static final Member B = member(2, "b");

  private final List<byte[]> stored = new ArrayList<>();
  private ScrapeTargets targets = new ScrapeTargets("cluster", false, null, stored::add);

  private static Member member(int id, String host) {
    return new Member(new NodeId(id, id), 1, new PeerAddress(host, 1), 2, 3, 9, "");
  }

  private String update(long nowMillis, boolean holdsCopies, Member... live) throws IOException {
    targets.update(List.of(live), node -> holdsCopies, nowMillis);
    return JSON.std.listFrom(targets.perform(Map.of()).text()).stream()
        .map(group -> (String) ((List<?>) ((Map<?, ?>) group).get("targets")).getFirst())
        .collect(Collectors.joining(" "));
  }

  @Test
  void aDeadMemberStaysWhileItHoldsCopies() throws IOException {
    update(0, true, A, B);
    update(0, true, A);
    assertEquals("a:9 b:9", update(99 * HOUR, true, A));
    assertEquals(2, stored.size(), "only changes are stored");
    assertEquals("a:9", update(99 * HOUR, false, A));
  }

  @Test
  void aReplacedMemberStaysForAnHourAlsoAcrossARestart() throws IOException {
    update(0, true, A, B);
    update(0, true, A);
    targets = new ScrapeTargets("cluster", false, stored.getLast(), stored::add);
    assertEquals("a:9 b:9", update(HOUR - 1, false, A));
    assertEquals("a:9", update(HOUR, false, A));
  }

  @Test
  void aDrainedNodeIsDroppedWhenItStops() throws IOException {
    update(0, true, A, B);
    assertEquals("a:9", update(0, false, A));
  }

  @Test
  void eachNodeAndEachAddressIsListedOnce() throws IOException {
    update(0, true, A, B);
    assertEquals("[::1]:9 b:9", update(0, true, member(1, "::1"), member(3, "b")));
  }

  @Test
  void neverAnswersWithAnEmptyList() {
    assertInstanceOf(AdminAction.Outcome.Refused.class, targets.perform(Map.of()));
  }
}
