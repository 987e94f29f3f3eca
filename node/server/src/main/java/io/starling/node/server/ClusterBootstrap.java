package io.starling.node.server;

import io.netty.util.NetUtil;
import io.starling.gossip.bootstrap.BootstrapCodec;
import io.starling.gossip.bootstrap.Candidate;
import io.starling.gossip.bootstrap.FounderElection;
import io.starling.gossip.bootstrap.PollReply;
import io.starling.gossip.bootstrap.RoundResult;
import io.starling.gossip.transport.JoinRefused;
import io.starling.gossip.transport.NettyPeerTransport;
import io.starling.gossip.transport.PeerAddress;
import io.starling.gossip.transport.ProbeHandler;
import io.starling.gossip.transport.ProbeResult;
import io.starling.node.settings.NetworkSettings;
import io.starling.storage.id.NodeId;
import io.starling.storage.metadata.MetadataStore;
import java.io.IOException;
import java.net.Inet6Address;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a {@link FounderElection} over probes, for an empty node with {@code bootstrap-expect}.
 *
 * <p>The starting thread runs the rounds; event loops answer polls. They may wait for the disk,
 * because no client or segment uses them yet.
 */
final class ClusterBootstrap implements ProbeHandler {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterBootstrap.class);
  private static final String CLAIMANTS = "bootstrap-claimants";
  private static final Duration ROUND_PAUSE = Duration.ofMillis(300);
  private static final Duration LOG_INTERVAL = Duration.ofSeconds(10);

  private final NettyPeerTransport transport;
  private final MetadataStore metadata;
  private final NetworkSettings network;
  private final Candidate self;
  private final FounderElection election;
  private List<Candidate> stored;

  ClusterBootstrap(
      NodeId id, NettyPeerTransport transport, MetadataStore metadata, NetworkSettings network)
      throws IOException {
    this.transport = transport;
    this.metadata = metadata;
    this.network = network;
    this.self = new Candidate(id, transport.address());
    byte[] record = metadata.get(CLAIMANTS);
    this.stored = record == null ? List.of() : BootstrapCodec.decodeClaimants(record);
    this.election = new FounderElection(self, network.bootstrapExpect(), stored);
  }

  /**
   * Opens the peer port to probes and blocks until the election is decided.
   *
   * @param progress is told after each round what this node waits for
   * @return the member to join; empty if this node is to found the cluster
   */
  Optional<PeerAddress> elect(Consumer<String> progress)
      throws StartRefusedException, InterruptedException {
    transport.onProbe(this);
    transport.start();
    long logAtNanos = System.nanoTime();
    while (true) {
      List<String> failures = new ArrayList<>();
      switch (round(failures)) {
        case RoundResult.Found found -> {
          return Optional.empty();
        }
        case RoundResult.Join join -> {
          return Optional.of(join.member());
        }
        case RoundResult.Wait wait -> {
          progress.accept("waiting to form a cluster: " + wait.reason());
          if (System.nanoTime() - logAtNanos >= 0) {
            failures.addFirst(wait.reason());
            LOG.info("Waiting to form a cluster: {}", String.join("; ", failures));
            logAtNanos = System.nanoTime() + LOG_INTERVAL.toNanos();
          }
        }
      }
      Thread.sleep(ROUND_PAUSE);
    }
  }

  /**
   * Bounded by the timeouts of the transport. Adds a line to {@code failures} for each failed poll.
   */
  private RoundResult round(List<String> failures)
      throws StartRefusedException, InterruptedException {
    List<PeerAddress> unresolved = new ArrayList<>();
    List<PeerAddress> seeds = seedAddresses(unresolved);
    FounderElection.Round round;
    synchronized (this) {
      round = election.begin(seeds);
    }
    byte[] query = BootstrapCodec.encodePoll(round.claim());
    Map<PeerAddress, CompletableFuture<ProbeResult>> polls = new LinkedHashMap<>();
    for (PeerAddress target : round.targets()) {
      if (unresolved.contains(target)) {
        failures.add(target + ": no such host");
      } else {
        polls.put(target, transport.probe(target, query).toCompletableFuture());
      }
    }
    Map<PeerAddress, PollReply> replies = new LinkedHashMap<>();
    for (var poll : polls.entrySet()) {
      PeerAddress target = poll.getKey();
      try {
        await(target, poll.getValue()).ifPresent(reply -> replies.put(target, reply));
      } catch (IOException failure) {
        if (failure instanceof JoinRefused refused && seeds.contains(target)) {
          Bootstrap.refuseUnlessTimeMends(target, refused);
        }
        failures.add(target + ": " + SilentSeeds.likely(failure));
      }
    }
    synchronized (this) {
      return election.finish(replies);
    }
  }

  /** A name that does not resolve stays in the result, as a seed that will not reply. */
  private List<PeerAddress> seedAddresses(List<PeerAddress> unresolved)
      throws InterruptedException {
    List<PeerAddress> addresses = new ArrayList<>();
    for (PeerAddress seed : WireSettings.seeds(network)) {
      try {
        addresses.addAll(ofOneFamily(transport.resolve(seed).toCompletableFuture().get()));
      } catch (ExecutionException unknown) {
        addresses.add(seed);
        unresolved.add(seed);
      }
    }
    return addresses;
  }

  /** A dual-stack name lists each node twice, and nodes may listen on only one of the families. */
  private List<PeerAddress> ofOneFamily(List<PeerAddress> addresses) {
    boolean ipv6 = network.bind() instanceof Inet6Address;
    List<PeerAddress> matching =
        addresses.stream()
            .filter(address -> NetUtil.isValidIpV6Address(address.host()) == ipv6)
            .toList();
    return matching.isEmpty() ? addresses : matching;
  }

  private Optional<PollReply> await(PeerAddress target, CompletableFuture<ProbeResult> poll)
      throws IOException, InterruptedException {
    try {
      return switch (poll.get()) {
        case ProbeResult.InCluster member -> {
          memberCalled(target);
          yield Optional.empty();
        }
        case ProbeResult.Answered answered ->
            Optional.of(
                BootstrapCodec.decodeReply(
                    new Candidate(answered.node(), answered.address()),
                    answered.answer().toByteArray()));
      };
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof JoinRefused refused
          && refused.reason() == JoinRefused.Reason.SAME_NODE) {
        return reply(self, false);
      }
      throw failed.getCause() instanceof IOException cause ? cause : new IOException(failed);
    }
  }

  @Override
  public Optional<byte[]> answer(NodeId from, PeerAddress address, byte[] query) {
    try {
      return reply(new Candidate(from, address), BootstrapCodec.isClaim(query))
          .map(BootstrapCodec::encodeReply);
    } catch (IOException malformed) {
      LOG.debug("Malformed bootstrap poll from {}", address, malformed);
      return Optional.empty();
    }
  }

  private synchronized Optional<PollReply> reply(Candidate from, boolean claim) {
    Optional<PollReply> reply = election.answer(from, claim);
    List<Candidate> claimants = election.claimants();
    if (reply.isPresent() && !claimants.equals(stored)) {
      long _ = metadata.put(CLAIMANTS, BootstrapCodec.encodeClaimants(claimants));
      metadata.sync();
      stored = claimants;
    }
    return reply;
  }

  @Override
  public synchronized void memberCalled(PeerAddress address) {
    election.memberSeen(address);
  }
}
