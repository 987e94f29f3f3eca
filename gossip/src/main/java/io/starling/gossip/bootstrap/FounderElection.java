package io.starling.gossip.bootstrap;

import io.starling.gossip.transport.PeerAddress;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One candidate's part in electing the founder of a cluster.
 *
 * <p>A candidate polls in rounds. It wins a round if every seed address and every known claimant
 * replies, none has a cluster, the expected number of nodes is reached, and it has the lowest id.
 * It then claims: it polls again, and each node records the claim durably before it replies. It
 * founds if it wins that round too, with the same nodes at the seed addresses.
 *
 * <p>Two candidates whose claims reach a common node cannot both found. That node tells the later
 * one of the earlier, so the later must claim at the earlier before that has founded. Each then
 * needs a reply from the other, and only one has the lower id.
 *
 * <p>A majority of the seeds would not do: wiped nodes have forgotten everything, and the one node
 * that is unreachable may hold the cluster. Two rounds with the same nodes show that all of them
 * were empty at one instant.
 */
public final class FounderElection {
  /** The most nodes that can be expected, and the most contacts that are kept. */
  public static final int EXPECTED_MAX = 64;

  /** Further claims get no reply, and so cannot succeed. */
  static final int CLAIMANTS_MAX = 128;

  /**
   * The polls to send.
   *
   * @param claim whether they carry a claim
   */
  public record Round(List<PeerAddress> targets, boolean claim) {}

  private final Candidate self;
  private final int expected;
  private final TreeMap<NodeId, Candidate> claimants = new TreeMap<>();
  private final TreeMap<NodeId, Candidate> contacts = new TreeMap<>();

  /** The contacts of others. Polled once and not passed on, so that a dead node is forgotten. */
  private final TreeMap<NodeId, Candidate> hints = new TreeMap<>();

  private List<PeerAddress> seeds = List.of();
  private List<Candidate> polledClaimants = List.of();
  private List<PeerAddress> polled = List.of();

  /** The nodes at the seed addresses in the previous round, if this candidate won it. */
  private @Nullable Set<NodeId> wonAmong;

  private @Nullable RoundResult decision;

  /**
   * Starts or resumes an election.
   *
   * @param recorded the {@link #claimants} that were last stored
   */
  public FounderElection(Candidate self, int expected, List<Candidate> recorded) {
    this.self = self;
    this.expected = expected;
    recorded.forEach(claimant -> claimants.put(claimant.id(), claimant));
  }

  /** The durable state. It must be on disk before a reply is sent. */
  public List<Candidate> claimants() {
    return List.copyOf(claimants.values());
  }

  /**
   * Answers a poll, which may be this node's own. Empty once this node is no longer a candidate.
   */
  public Optional<PollReply> answer(Candidate from, boolean claim) {
    if (decision != null || (claim && !recordClaim(from))) {
      return Optional.empty();
    }
    heardFrom(from);
    return Optional.of(new PollReply(self, expected, List.copyOf(contacts.values()), claimants()));
  }

  /** A member of a cluster has answered a poll or has called. This node will not found another. */
  public void memberSeen(PeerAddress address) {
    if (decision == null) {
      decision = new RoundResult.Join(address);
    }
  }

  /** Begins a round, given all addresses that the seeds have now. */
  public Round begin(List<PeerAddress> seedAddresses) {
    seeds = List.copyOf(seedAddresses);
    polledClaimants = claimants();
    Stream<PeerAddress> known =
        Stream.of(claimants, contacts, hints)
            .flatMap(each -> each.values().stream())
            .map(Candidate::address);
    polled = Stream.concat(seeds.stream(), known).distinct().toList();
    hints.clear();
    return new Round(polled, wonAmong != null);
  }

  /** Ends the round, given the replies to its polls by target. */
  public RoundResult finish(Map<PeerAddress, PollReply> replies) {
    if (decision != null) {
      return decision;
    }
    Set<NodeId> previous = wonAmong;
    wonAmong = null;
    Optional<String> obstacle =
        learn(replies)
            ? obstacle(replies)
            : Optional.of("more than " + CLAIMANTS_MAX + " nodes have tried to create the cluster");
    if (obstacle.isPresent()) {
      return new RoundResult.Wait(obstacle.get());
    }
    wonAmong = idsOf(seedReplies(replies));
    if (!wonAmong.equals(previous)) {
      return new RoundResult.Wait("confirming this node as the founder");
    }
    decision = new RoundResult.Found();
    return decision;
  }

  /** Returns false if a claimant could not be recorded. */
  private boolean learn(Map<PeerAddress, PollReply> replies) {
    contacts.values().removeIf(contact -> polled.contains(contact.address()));
    boolean complete = true;
    for (PollReply reply : replies.values()) {
      heardFrom(reply.from());
      reply.contacts().forEach(contact -> keep(hints, contact));
      for (Candidate claimant : reply.claimants()) {
        complete &= recordClaim(claimant);
      }
    }
    return complete;
  }

  private Optional<String> obstacle(Map<PeerAddress, PollReply> replies) {
    SortedSet<NodeId> nodes = idsOf(replies.values().stream());
    for (PollReply reply : replies.values()) {
      if (reply.expected() != expected) {
        return Optional.of(
            reply.from().address()
                + " has bootstrap-expect "
                + reply.expected()
                + ", this node has "
                + expected);
      }
    }
    List<PeerAddress> silent = seeds.stream().filter(seed -> !replies.containsKey(seed)).toList();
    if (!silent.isEmpty()) {
      return Optional.of(
          "no reply from seeds " + silent + ", which may already belong to a cluster");
    }
    for (Candidate claimant : claimants.values()) {
      // A seed at its address means that it was wiped, if the poll was sent after the claim. Any
      // other node may merely have been given the address of a founder that has moved.
      PollReply occupant = replies.get(claimant.address());
      boolean replaced =
          polledClaimants.contains(claimant)
              && occupant != null
              && seedReplies(replies)
                  .anyMatch(seed -> seed.from().id().equals(occupant.from().id()));
      if (!nodes.contains(claimant.id()) && !replaced) {
        return Optional.of(
            "no reply from " + claimant.address() + ", which may have created a cluster");
      }
    }
    if (nodes.size() < expected) {
      return Optional.of("found " + nodes.size() + " of " + expected + " nodes");
    }
    return nodes.first().equals(self.id())
        ? Optional.empty()
        : Optional.of("waiting for node " + nodes.first() + " to create the cluster");
  }

  private Stream<PollReply> seedReplies(Map<PeerAddress, PollReply> replies) {
    return seeds.stream().map(seed -> Objects.requireNonNull(replies.get(seed)));
  }

  private SortedSet<NodeId> idsOf(Stream<PollReply> replies) {
    TreeSet<NodeId> ids = new TreeSet<>(List.of(self.id()));
    replies.forEach(reply -> ids.add(reply.from().id()));
    return ids;
  }

  private boolean recordClaim(Candidate claimant) {
    if (claimant.id().equals(self.id())) {
      return true;
    }
    if (claimants.size() < CLAIMANTS_MAX) {
      claimants.putIfAbsent(claimant.id(), claimant);
    }
    return claimants.containsKey(claimant.id());
  }

  private void heardFrom(Candidate other) {
    claimants.replace(other.id(), other);
    keep(contacts, other);
  }

  /** Keeps the lowest ids, which decide the election. */
  private void keep(SortedMap<NodeId, Candidate> candidates, Candidate other) {
    if (!other.id().equals(self.id())) {
      candidates.put(other.id(), other);
    }
    if (candidates.size() > EXPECTED_MAX) {
      candidates.pollLastEntry();
    }
  }
}
