package io.starling.node.client.tracking;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.gossip.transport.PeerTransport;
import io.starling.node.client.io.TaskLoop;
import io.starling.node.command.keyspace.KeyspaceCommands;
import io.starling.node.command.observe.ChangeNotice;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter;
import io.starling.node.tracking.FeedSubscriptions;
import io.starling.node.tracking.Invalidation;
import io.starling.node.tracking.NoticeReceiver;
import io.starling.node.tracking.TrackedClient;
import io.starling.node.tracking.TrackingTable;
import io.starling.node.wire.NoticeCodec;
import io.starling.node.wire.PeerKind;
import io.starling.storage.entry.Key;
import io.starling.storage.id.KnownLayout;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives the node's {@link TrackingTable} and {@link FeedSubscriptions}. Any thread: one lock
 * guards both, and the clients in the table.
 */
public final class Tracker implements NoticeReceiver {
  private static final Logger LOG = LoggerFactory.getLogger(Tracker.class);

  /**
   * The subscriptions outlast the last client by this, so that the next one need not wait for them.
   */
  private static final Duration LINGER = Duration.ofSeconds(10);

  private final List<byte[]> renewal;
  private final KnownLayout layouts;
  private final Supplier<SegmentRouter> router;
  private final TaskLoop loop;
  private final TrackingTable table;
  private final FeedSubscriptions feeds;

  /** Null while the node is not subscribed. */
  private @Nullable CompletableFuture<Boolean> established;

  private long neededNanos;

  /** The clients that may cache something. Some libraries send OPTIN by default, and never do. */
  private final Set<TrackedClient> caching = new LinkedHashSet<>();

  /**
   * @param loop runs the timer and sends the renewals
   */
  public Tracker(NodeId self, KnownLayout layouts, Supplier<SegmentRouter> router, TaskLoop loop) {
    this.renewal =
        List.of(KeyspaceCommands.SEGMENT_TRACK.getBytes(US_ASCII), self.toHex().getBytes(US_ASCII));
    this.layouts = layouts;
    this.router = router;
    this.loop = loop;
    this.table = new TrackingTable(layouts.get());
    this.feeds = new FeedSubscriptions(table, segment -> loop.execute(() -> renew(segment)));
  }

  /** Call this before the transport starts. */
  public void listenTo(PeerTransport transport) {
    transport.onMessage(
        PeerKind.CHANGE_NOTICES,
        (kind, from, payload) -> {
          try {
            receive(NoticeCodec.decode(payload.nioBuffer()));
          } catch (IllegalArgumentException malformed) {
            LOG.warn("Dropped a malformed message from {}: {}", from, malformed.getMessage());
          }
        });
  }

  @Override
  public synchronized void receive(List<ChangeNotice> notices) {
    if (established != null && !loop.isStopping()) {
      long now = loop.nanoTime();
      notices.forEach(notice -> feeds.receive(notice, now));
    }
  }

  @Override
  public synchronized void readByScript(long tracker, List<Key> keys) {
    table.readByScript(tracker, keys);
  }

  /**
   * Subscribes the node. A client that began before the result is complete would only lose its
   * first reads.
   */
  synchronized CompletableFuture<Boolean> start() {
    neededNanos = loop.nanoTime();
    if (established == null) {
      CompletableFuture<Boolean> begun = new CompletableFuture<>();
      established = begun;
      loop.schedule(() -> begun.complete(false), FeedSubscriptions.RENEWAL.toNanos());
      loop.execute(this::tick);
    }
    return established;
  }

  synchronized void open(TrackedClient client, TrackingOptions options) {
    table.open(client, options.prefixes());
    client.skipOwnWrites(options.noLoop());
    if (options.mode() != TrackingOptions.Mode.OPTIN) {
      subscribeFor(client);
    }
  }

  private void subscribeFor(TrackedClient client) {
    if (!caching.add(client)) {
      return;
    }
    CompletableFuture<Boolean> _ = start();
  }

  synchronized void close(TrackedClient client) {
    table.close(client);
    caching.remove(client);
  }

  synchronized void read(TrackedClient client, List<Key> keys) {
    subscribeFor(client);
    table.read(client, keys);
  }

  synchronized void runsScript(TrackedClient client) {
    subscribeFor(client);
    client.noteScript();
  }

  synchronized List<Invalidation> takeMail(TrackedClient client) {
    return client.takeMail();
  }

  synchronized TrackingTable.Counts counts() {
    return table.counts();
  }

  synchronized long gaps() {
    return feeds.gaps();
  }

  synchronized long keysMax() {
    return table.keysMax();
  }

  synchronized void setKeysMax(long limit) {
    table.setKeysMax(limit);
  }

  private synchronized void tick() {
    long now = loop.nanoTime();
    neededNanos = caching.isEmpty() ? neededNanos : now;
    if (now - neededNanos > LINGER.toNanos()) {
      established = null;
      feeds.suspend();
      return;
    }
    loop.schedule(this::tick, FeedSubscriptions.TICK.toNanos());
    feeds.tick(layouts.get(), now);
  }

  private void renew(int segment) {
    router
        .get()
        .submit(
            new SegmentRequest(segment, renewal, Levels.DEFAULT.with(Levels.FollowerRead.OVER)),
            reply -> {
              if (renewed(segment, reply) > layouts.get().version()) {
                router.get().refreshLayout(segment, layouts, ignored -> {});
              }
            });
  }

  /** Returns the version of the segment's layout; 0 after a failure. */
  private synchronized long renewed(int segment, Reply reply) {
    if (!(reply instanceof Reply.Array(List<Reply> items))) {
      feeds.failed(segment);
      return 0;
    }
    long[] numbers = items.stream().mapToLong(item -> ((Reply.Number) item).value()).toArray();
    feeds.renewed(segment, numbers[0], numbers[1], (int) numbers[2]);
    if (established != null && !established.isDone() && feeds.isEstablished()) {
      established.complete(true);
    }
    return numbers[2];
  }
}
