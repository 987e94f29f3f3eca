package io.starling.gossip.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.gossip.transport.PeerAddress;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FounderElectionTest {
  private static final int RUNS = Boolean.getBoolean("starling.test.long") ? 3_000 : 500;
  private static final Candidate A = candidate(1, "a");
  private static final Candidate B = candidate(2, "b");
  private static final Candidate C = candidate(3, "c");

  @ParameterizedTest
  @EnumSource
  void formsExactlyOneClusterUnderFaults(BootstrapSimulation.Seeds seeds) {
    for (long seed = 0; seed < RUNS; seed++) {
      new BootstrapSimulation(seed, seeds).run();
    }
  }

  @Test
  void foundsOnlyWithTheExpectedNumberOfDistinctNodes() {
    FounderElection election = new FounderElection(A, 3, List.of());
    assertEquals(
        new RoundResult.Wait("found 2 of 3 nodes"), round(election, 3, B, candidate(2, "alias")));
    assertInstanceOf(RoundResult.Wait.class, round(election, 3, B, C));
    assertEquals(new RoundResult.Found(), round(election, 3, B, C));
    assertEquals(Optional.empty(), election.answer(B, false));
  }

  @Test
  void confirmsAgainIfASeedWasWipedBetweenTheRounds() {
    FounderElection election = new FounderElection(A, 2, List.of());
    assertInstanceOf(RoundResult.Wait.class, round(election, 2, B));
    assertInstanceOf(RoundResult.Wait.class, round(election, 2, candidate(9, "b")));
    assertEquals(new RoundResult.Found(), round(election, 2, candidate(9, "b")));
  }

  @Test
  void waitsForARecordedClaimantAlsoAtItsNewAddress() {
    FounderElection election = new FounderElection(A, 2, List.of(C));
    assertEquals(
        new RoundResult.Wait("no reply from c:1, which may have created a cluster"),
        round(election, 2, B));
    assertInstanceOf(RoundResult.Wait.class, round(election, 2, B, candidate(3, "moved")));
    assertEquals(new RoundResult.Found(), round(election, 2, B, candidate(3, "moved")));
  }

  @Test
  void onlyASeedReplacesAClaimantWhoseAddressItHas() {
    FounderElection election = new FounderElection(A, 2, List.of(C));
    Candidate occupant = candidate(9, "c");
    assertTrue(election.begin(List.of(B.address())).targets().contains(C.address()));
    assertEquals(
        new RoundResult.Wait("no reply from c:1, which may have created a cluster"),
        election.finish(
            Map.of(
                B.address(),
                new PollReply(B, 2, List.of(), List.of()),
                C.address(),
                new PollReply(occupant, 2, List.of(), List.of()))));
    assertInstanceOf(RoundResult.Wait.class, round(election, 2, B, occupant));
    assertEquals(new RoundResult.Found(), round(election, 2, B, occupant));
  }

  @Test
  void namesANodeThatExpectsAnotherNumber() {
    assertEquals(
        new RoundResult.Wait("b:1 has bootstrap-expect 5, this node has 2"),
        round(new FounderElection(A, 2, List.of()), 5, B));
  }

  @Test
  void theLargestReplyFitsAProbeAndFurtherClaimsAreRefused() throws IOException {
    FounderElection election = new FounderElection(A, 3, List.of());
    for (int i = 0; i < FounderElection.CLAIMANTS_MAX; i++) {
      assertTrue(election.answer(candidate(10 + i, "h".repeat(255)), true).isPresent());
    }
    assertEquals(Optional.empty(), election.answer(B, true));
    PollReply reply = election.answer(B, false).orElseThrow();
    byte[] bytes = BootstrapCodec.encodeReply(reply);
    assertTrue(bytes.length <= 65_000);
    assertEquals(reply, BootstrapCodec.decodeReply(A, bytes));
  }

  private static RoundResult round(FounderElection election, int expected, Candidate... seeds) {
    Map<PeerAddress, PollReply> replies = new LinkedHashMap<>();
    for (Candidate seed : seeds) {
      replies.put(seed.address(), new PollReply(seed, expected, List.of(), List.of()));
    }
    assertTrue(
        election.begin(List.copyOf(replies.keySet())).targets().containsAll(replies.keySet()));
    return election.finish(replies);
  }

  private static Candidate candidate(long id, String host) {
    return new Candidate(new NodeId(id, id), new PeerAddress(host, 1));
  }
}
