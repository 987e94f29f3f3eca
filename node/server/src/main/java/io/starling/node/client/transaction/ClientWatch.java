package io.starling.node.client.transaction;

import io.netty.util.AttributeKey;
import io.starling.node.client.connection.Arguments;
import io.starling.node.client.connection.Connection;
import io.starling.node.client.connection.Session;
import io.starling.node.client.io.TaskLoop;
import io.starling.node.command.Misrouted;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.command.observe.WatchTable;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.transaction.TransactionRequests;
import io.starling.node.routing.SegmentRouter;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.entry.Key;
import io.starling.storage.id.SegmentLayout;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A connection's WATCH registrations, one for each segment, which it renews until they are taken.
 */
final class ClientWatch {
  private static final AttributeKey<ClientWatch> KEY =
      AttributeKey.valueOf(ClientWatch.class, "watch");
  private static final long RENEWAL_NANOS = WatchTable.LEASE.toNanos() / 6;

  /** So that one client cannot fill a segment's table. */
  private static final long BYTES_MAX = 1 << 19;

  private final Connection connection;
  private final SegmentRouter router;

  private final Set<DatabaseKey> keys = new LinkedHashSet<>();
  private final SortedMap<Integer, String> tokens = new TreeMap<>();
  private TaskLoop.@Nullable Timer renewal;
  private long bytes;
  private boolean broken;

  private ClientWatch(Connection connection, SegmentRouter router) {
    this.connection = connection;
    this.router = router;
  }

  /** The connection's watch, or a new one. */
  static ClientWatch open(Connection connection, SegmentRouter router) {
    ClientWatch watch = connection.attribute(KEY).get();
    if (watch == null) {
      watch = new ClientWatch(connection, router);
      watch.renewLater();
      connection.attribute(KEY).set(watch);
    }
    return watch;
  }

  /** Also after a WATCH that failed, which must make EXEC abort. Any thread. */
  static boolean exists(Connection connection) {
    return connection.attribute(KEY).get() != null;
  }

  /** Any thread; it may be a little out of date. */
  static int keyCount(Connection connection) {
    ClientWatch watch = connection.attribute(KEY).get();
    return watch == null ? 0 : watch.keys.size();
  }

  /** Removes the watch from its connection; the caller uses its token or cancels it. */
  static @Nullable ClientWatch take(Connection connection) {
    ClientWatch watch = connection.attribute(KEY).getAndSet(null);
    if (watch != null && watch.renewal != null) {
      watch.renewal.cancel();
    }
    return watch;
  }

  /** By segment. */
  SortedMap<Integer, String> tokens() {
    return new TreeMap<>(tokens);
  }

  /** Whether EXEC is known to abort. */
  boolean isBroken() {
    return broken;
  }

  void add(List<byte[]> names, ReplyReceiver reply) {
    if (broken) {
      reply.receive(Reply.OK);
      return;
    }
    for (byte[] name : names) {
      if (bytes <= BYTES_MAX
          && keys.add(new DatabaseKey(connection.session().context().database(), Key.of(name)))) {
        bytes += Limits.requestBytes(List.of(name));
      }
    }
    if (bytes > BYTES_MAX) {
      cancel();
      reply.receive(
          Arguments.error(
              "the watched keys of a connection are limited to " + BYTES_MAX + " bytes"));
      return;
    }
    // A read that follows could otherwise be answered by another copy before the watch begins.
    connection.holdUntilAnswered();

    register(names, reply);
  }

  private void register(List<byte[]> names, ReplyReceiver reply) {
    SegmentLayout layout = connection.session().layout();
    SortedMap<Integer, List<byte[]>> bySegment = new TreeMap<>();
    names.forEach(name ->
        bySegment.computeIfAbsent(layout.segmentOfKey(name), _ -> new ArrayList<>()).add(name));
    SortedMap<Integer, Reply> answers = new TreeMap<>();
    bySegment.forEach((segment, own) ->
        submitInOrder(
            segment,
            TransactionRequests.watch(
                tokens.getOrDefault(segment, TransactionRequests.NO_TOKEN), own),
            answer -> {
              registered(segment, answer);
              answers.put(segment, answer);
              if (answers.size() == bySegment.size()) {
                conclude(names, layout, answers, reply);
              }
            }));
  }

  /** Watching a key again does no harm. Each further round needs a later layout. */
  private void conclude(
      List<byte[]> names,
      SegmentLayout used,
      SortedMap<Integer, Reply> answers,
      ReplyReceiver reply) {
    Optional<Integer> refusing =
        answers.keySet().stream()
            .filter(segment -> Misrouted.KEY_MOVED.equals(answers.get(segment)))
            .findFirst();
    if (broken || refusing.isEmpty()) {
      reply.receive(
          answers.values().stream()
              .filter(
                  answer -> answer instanceof Reply.Failure && !answer.equals(Misrouted.KEY_MOVED))
              .findFirst()
              .orElse(Reply.OK));
      return;
    }
    connection
        .session()
        .router()
        .refresh(
            refusing.get(),
            ignored -> {
              if (connection.session().layout().version() > used.version()) {
                register(names, reply);
              } else {
                cancel();
                reply.receive(Reply.OK);
              }
            });
  }

  private void registered(int segment, Reply answer) {
    if (answer instanceof Reply.Status(String issued)) {
      tokens.put(segment, issued);
    } else if (!answer.equals(Misrouted.KEY_MOVED)) {
      broken = true;
    }
    if (broken) {
      cancel();
    }
  }

  private void renewLater() {
    renewal = connection.loop().schedule(this::renew, RENEWAL_NANOS);
  }

  private void renew() {
    renewLater();
    if (!broken) {
      tokens()
          .forEach((segment, token) ->
              submit(
                  segment,
                  TransactionRequests.watch(token, List.of()),
                  answer -> broken |= answer.equals(Reply.NIL)));
    }
  }

  void cancel() {
    broken = true;
    SortedMap<Integer, String> ended = tokens();
    tokens.clear();
    ended.forEach(
        (segment, token) -> submit(segment, TransactionRequests.unwatch(token), ignored -> {}));
  }

  private void submitInOrder(int segment, List<byte[]> arguments, ReplyReceiver reply) {
    Session session = connection.session();
    session.router().submit(session.requestToPrimary(segment, arguments), reply);
  }

  /** For renewals and cancellations, which no command has to wait for. */
  private void submit(int segment, List<byte[]> arguments, ReplyReceiver reply) {
    router.submit(connection.session().requestToPrimary(segment, arguments), reply);
  }
}
