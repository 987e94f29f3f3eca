package io.starling.node.server;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.gossip.agreement.ChainState;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.transport.JoinRefused;
import io.starling.gossip.transport.NettyPeerTransport;
import io.starling.gossip.transport.PeerAddress;
import io.starling.node.cluster.ClusterMetadata;
import io.starling.node.disk.DataDisk;
import io.starling.node.level.NodeLevel;
import io.starling.node.replication.protocol.CopyMarks;
import io.starling.node.replication.protocol.SegmentRecord;
import io.starling.node.settings.ClusterSettings;
import io.starling.node.wire.PeerKind;
import io.starling.storage.id.ClusterId;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.metadata.MetadataStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Establishes a node's cluster at startup: creates one, joins one through a seed, or resumes the
 * one on disk. A node with seeds creates a cluster only if {@link ClusterBootstrap} elects it.
 */
final class Bootstrap {

  private static final Logger LOG = LoggerFactory.getLogger(Bootstrap.class);
  static final String FACTS = "cluster";

  /** The facts of a cluster that is being founded; empty when that is done. */
  private static final String FOUNDING = "founding";

  private static final long ANSWER_MILLIS_MAX = 3_000;
  private static final long RETRY_MILLIS = 300;

  private final MetadataStore metadata;
  private final NodeLevel level;
  private final CompletableFuture<ClusterMetadata> received = new CompletableFuture<>();
  private volatile boolean welcoming;
  private volatile int seedLevel = FeatureLevel.STRINGS;

  Bootstrap(DataDisk disk) {
    this.metadata = disk.metadata();
    this.level = disk.level();
  }

  /** The cluster that this node has been in. A founding that was cut short is finished first. */
  Optional<ClusterMetadata> remembered(DataDisk disk) {
    byte[] begun = metadata.get(FOUNDING);
    if (begun != null && begun.length > 0) {
      finish(
          disk,
          ClusterMetadata.decode(ByteBuffer.wrap(begun)),
          ClusterMetadata.foundingCopiesIn(ByteBuffer.wrap(begun)));
    }
    byte[] record = metadata.get(FACTS);
    return record == null
        ? Optional.empty()
        : Optional.of(ClusterMetadata.decode(ByteBuffer.wrap(record)));
  }

  /**
   * Founds a cluster: every segment at epoch 1 with this node as the one member.
   *
   * @param expectedNodes at least 1; writes wait for the copies that so many nodes can hold
   */
  ClusterMetadata found(
      DataDisk disk, ClusterSettings settings, int expectedNodes, SecureRandom random) {
    ClusterMetadata facts =
        new ClusterMetadata(
            new ClusterId(random.nextLong(), random.nextLong()),
            new SegmentLayout(settings.segments()),
            settings.lease(),
            settings.replicas(),
            settings.levels());
    // Placement gives a segment an odd number of members.
    int copies =
        Math.min(settings.replicas(), expectedNodes % 2 == 0 ? expectedNodes - 1 : expectedNodes);
    long _ = metadata.put(FOUNDING, facts.encodeForFounding(copies));
    metadata.sync();
    finish(disk, facts, copies);
    return facts;
  }

  /** A stop during a sync leaves any part of it, so each must be whole before the next. */
  private void finish(DataDisk disk, ClusterMetadata facts, int foundingCopies) {
    level.raise(FeatureLevel.LATEST);
    NodeId self = disk.nodeId();
    int segments = facts.layout().segmentCount();
    for (int segment = 0; segment < segments; segment++) {
      Configuration first = Configuration.first(segment, self, level.current(), foundingCopies);
      disk.put(new SegmentRecord(ChainState.of(first), CopyMarks.EMPTY));
    }
    metadata.sync();
    remember(facts);
    long _ = metadata.put(FOUNDING, new byte[0]);
    metadata.sync();
    LOG.info(
        "Created cluster {} with {} segments; other nodes can join with --seed",
        facts.id(),
        segments);
  }

  /**
   * Joins the cluster of the first seed that answers; goes on asking until one does.
   *
   * @throws StartRefusedException if a seed refuses for a reason that time does not mend
   */
  ClusterMetadata join(NettyPeerTransport transport, List<PeerAddress> seeds)
      throws StartRefusedException, InterruptedException {
    LOG.info("Contacting seeds {} to join a cluster", seeds);
    SilentSeeds silent = new SilentSeeds(System.nanoTime());
    while (true) {
      for (PeerAddress seed : resolve(transport, seeds)) {
        if (ask(transport, seed, silent)) {
          ClusterMetadata facts = received.join();
          InitialReplication.markJoined(metadata);
          remember(facts);
          level.raise(seedLevel);
          LOG.info("Joined cluster {} through {}", facts.id(), seed);
          return facts;
        }
      }
      silent.dueWarning(System.nanoTime()).ifPresent(LOG::warn);
      TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
    }
  }

  /**
   * Every address of every seed. A name that does not resolve is kept, so that dialing reports it.
   */
  private static List<PeerAddress> resolve(NettyPeerTransport transport, List<PeerAddress> seeds) {
    List<CompletableFuture<List<PeerAddress>>> lookups =
        seeds.stream()
            .map(seed ->
                transport
                    .resolve(seed)
                    .exceptionally(unknown -> List.of(seed))
                    .toCompletableFuture())
            .toList();
    return lookups.stream().flatMap(lookup -> lookup.join().stream()).distinct().toList();
  }

  private boolean ask(NettyPeerTransport transport, PeerAddress seed, SilentSeeds silent)
      throws StartRefusedException, InterruptedException {
    try {
      NodeId there =
          transport
              .connect(seed)
              .toCompletableFuture()
              .get(ANSWER_MILLIS_MAX, TimeUnit.MILLISECONDS);
      boolean _ = transport.send(there, PeerKind.CLUSTER_METADATA, Unpooled.EMPTY_BUFFER);
      if (receivedWithin(RETRY_MILLIS)) {
        return true;
      }
      silent.failed(seed, new IOException("the seed is still starting"));
    } catch (TimeoutException late) {
      silent.failed(seed, late);
    } catch (ExecutionException failed) {
      Throwable cause = failed.getCause();
      if (cause instanceof JoinRefused refused) {
        refuseUnlessTimeMends(seed, refused);
      }
      silent.failed(seed, cause == null ? failed : cause);
    }
    return false;
  }

  private boolean receivedWithin(long millis) throws InterruptedException, ExecutionException {
    try {
      LOG.debug("Received cluster metadata {}", received.get(millis, TimeUnit.MILLISECONDS));
      return true;
    } catch (TimeoutException late) {
      return false;
    }
  }

  static void refuseUnlessTimeMends(PeerAddress seed, JoinRefused refused)
      throws StartRefusedException {
    switch (refused.reason()) {
      case NOT_JOINED, NOT_YET, SAME_NODE, OTHER_NODE -> {}
      case MALFORMED ->
          throw new StartRefusedException(
              "cannot join at " + seed + ": " + SilentSeeds.NO_PEER_PORT);
      case OTHER_PROTOCOL, OTHER_CLUSTER, OTHER_SECRET, DUPLICATE_NODE, REMOVED, OTHER_HISTORY ->
          throw new StartRefusedException(seed + " refused this node: " + refused.text());
    }
  }

  /**
   * Refuses to go on alone in a cluster of its own when there is another where the seeds are: the
   * operator wants this node there. Seeds that are silent are not waited for, but for a moment.
   *
   * @param data directory of this node
   */
  void refuseBesideAnother(NettyPeerTransport transport, List<PeerAddress> seeds, Path data)
      throws StartRefusedException, InterruptedException {
    List<CompletableFuture<NodeId>> answers =
        seeds.stream()
            .filter(seed -> !seed.equals(transport.address()))
            .map(seed -> transport.connect(seed).toCompletableFuture())
            .toList();
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ANSWER_MILLIS_MAX);
    JoinRefused other = null;
    for (CompletableFuture<NodeId> answer : answers) {
      try {
        LOG.debug(
            "Seed {} belongs to this cluster",
            answer.get(deadline - System.nanoTime(), NANOSECONDS));
        return;
      } catch (TimeoutException silent) {
        LOG.debug("A seed did not respond", silent);
      } catch (ExecutionException failed) {
        if (failed.getCause() instanceof JoinRefused refused
            && refused.reason() == JoinRefused.Reason.OTHER_CLUSTER) {
          other = refused;
        }
      }
    }
    if (other != null) {
      throw new StartRefusedException(
          """
          this node created its own cluster when it was started without a seed, and the seed \
          belongs to a different cluster: %s.
          To join the seed's cluster, remove %s, or give an empty directory with --data; existing \
          data is not carried over.
          To keep using the existing data, start without --seed.\
          """
              .formatted(other.text(), data));
    }
  }

  private void remember(ClusterMetadata facts) {
    long _ = metadata.put(FACTS, facts.encode());
    metadata.sync();
  }

  /** From now on whoever asks is let in: this node's own membership has begun. */
  void welcome() {
    welcoming = true;
  }

  /** Answers whoever asks for the facts, and takes the answer to the own question. */
  void listenTo(NettyPeerTransport transport) {
    transport.onMessage(
        PeerKind.CLUSTER_METADATA, (kind, from, payload) -> facts(transport, from, payload));
  }

  private void facts(NettyPeerTransport transport, NodeId from, ByteBuf payload) {
    if (payload.isReadable()) {
      seedLevel = ClusterMetadata.featureLevelIn(payload.nioBuffer());
      received.complete(ClusterMetadata.decode(payload.nioBuffer()));
    } else {
      byte[] known = metadata.get(FACTS);
      if (known != null && welcoming) {
        byte[] answer = ClusterMetadata.decode(ByteBuffer.wrap(known)).encode(level.current());
        boolean _ = transport.send(from, PeerKind.CLUSTER_METADATA, Unpooled.wrappedBuffer(answer));
      }
    }
  }
}
