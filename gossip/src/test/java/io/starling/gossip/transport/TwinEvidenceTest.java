package io.starling.gossip.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.gossip.lineage.LineageGate.Twin;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class TwinEvidenceTest {
  private static final NodeId PEER = new NodeId(0, 1);

  private Duration uptime = Duration.ofSeconds(20);
  private Duration sincePing = Duration.ZERO;
  private final TwinEvidence evidence = new TwinEvidence(() -> uptime.toNanos(), node -> sincePing);

  @Test
  void whatAPausedPeerReadsOnceOfADeadProcessShowsNoTwin() {
    for (int second = 0; second < 5; second++) {
      assertEquals(Twin.UNCERTAIN, askAndWait(Duration.ofSeconds(second)));
    }
  }

  @Test
  void aTwinThatIsHeardAgainRuns() {
    assertEquals(Twin.UNCERTAIN, askAndWait(Duration.ofMillis(300)));
    assertEquals(Twin.UNCERTAIN, askAndWait(Duration.ofMillis(300)));
    assertEquals(Twin.RUNNING, askAndWait(Duration.ofMillis(300)));
  }

  @Test
  void framesThatKeepArrivingLateShowNoTwinWithoutAnAnsweredPing() {
    for (int second = 0; second < 30; second++) {
      sincePing = uptime.plusSeconds(1);
      assertEquals(Twin.UNCERTAIN, askAndWait(evidence.sinceKnownToRun(PEER, Duration.ZERO)));
    }
  }

  private Twin askAndWait(Duration silence) {
    Twin twin = evidence.judge(PEER, silence, uptime.toNanos());
    uptime = uptime.plusSeconds(1);
    return twin;
  }
}
