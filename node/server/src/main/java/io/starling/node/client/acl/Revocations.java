package io.starling.node.client.acl;

import io.starling.node.acl.AclUser;
import io.starling.node.acl.AclUsers;
import io.starling.node.client.connection.Connection;
import io.starling.node.client.io.InTurns;
import io.starling.node.client.io.TaskLoop;
import io.starling.node.client.pubsub.Subscriber;
import io.starling.node.command.reply.Reply;
import io.starling.node.pubsub.SubscriptionKind;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Closes the connections of deleted users, and subscribers that have lost a channel. */
final class Revocations {
  private static final long CLOSE_MILLIS_MAX = 1_000;

  /** Belongs to the connection's event loop. */
  private static final class Tracked {
    final Connection connection;
    final CompletableFuture<Void> closed = new CompletableFuture<>();
    boolean changing;
    boolean revoked;

    Tracked(Connection connection) {
      this.connection = connection;
    }
  }

  private final Map<TaskLoop, Map<Long, Tracked>> byLoop = new ConcurrentHashMap<>();
  private volatile CompletableFuture<?> lastSweep = CompletableFuture.allOf();

  void add(Connection connection) {
    inLoopOf(connection).put(connection.id(), new Tracked(connection));
  }

  void remove(Connection connection) {
    Tracked tracked = inLoopOf(connection).remove(connection.id());
    if (tracked != null) {
      tracked.closed.complete(null);
    }
  }

  private Map<Long, Tracked> inLoopOf(Connection connection) {
    return byLoop.computeIfAbsent(connection.loop(), loop -> new HashMap<>());
  }

  /**
   * Makes a change, and replies once the connections that it revokes on this node are closed. A
   * client that revokes itself still gets the reply.
   */
  void change(
      Connection connection, Supplier<CompletableFuture<Reply>> change, ReplyReceiver reply) {
    Tracked caller = inLoopOf(connection).getOrDefault(connection.id(), new Tracked(connection));
    caller.changing = true;
    change
        .get()
        .thenCompose(outcome -> lastSweep.handle((done, failure) -> outcome))
        .thenAcceptAsync(
            outcome -> {
              caller.changing = false;
              if (caller.revoked) {
                connection.end();
              }
              reply.receive(outcome);
            },
            connection.loop());
  }

  /** Any thread. */
  void sweep(AclUsers before, AclUsers after) {
    List<CompletableFuture<Void>> sweeps = new ArrayList<>();
    byLoop.forEach((loop, open) ->
        sweeps.add(
            CompletableFuture.supplyAsync(
                    () -> closeRevoked(loop, List.copyOf(open.values()), before, after), loop)
                .thenCompose(closed -> closed)));
    lastSweep = allOf(sweeps).orTimeout(CLOSE_MILLIS_MAX, TimeUnit.MILLISECONDS);
  }

  private static CompletableFuture<Void> closeRevoked(
      TaskLoop loop, List<Tracked> open, AclUsers before, AclUsers after) {
    List<CompletableFuture<Void>> closing = new ArrayList<>();
    CompletableFuture<Void> checked = new CompletableFuture<>();
    InTurns.forEach(
        loop,
        open.iterator(),
        tracked -> {
          tracked.revoked |= isRevoked(tracked.connection, before, after);
          if (tracked.revoked && !tracked.changing) {
            tracked.connection.kill("its ACL user was deleted or lost a subscribed channel");
            closing.add(tracked.closed);
          }
        },
        () -> checked.complete(null));
    return checked.thenCompose(_ -> allOf(closing));
  }

  private static boolean isRevoked(Connection connection, AclUsers before, AclUsers after) {
    String name = connection.session().context().user();
    AclUser old = before.get(name);
    AclUser user = after.get(name);
    if (old == null || old.equals(user)) {
      return false;
    }
    return user == null || user.id() != old.id() || hasForbiddenSubscription(connection, user);
  }

  private static boolean hasForbiddenSubscription(Connection connection, AclUser user) {
    Subscriber subscriber = Subscriber.of(connection);
    return subscriber != null
        && Arrays.stream(SubscriptionKind.values())
            .anyMatch(kind ->
                subscriber.names(kind).stream()
                    .anyMatch(name ->
                        !user.allowsChannel(name.bytes(), kind == SubscriptionKind.PATTERN)));
  }

  private static CompletableFuture<Void> allOf(List<CompletableFuture<Void>> futures) {
    return CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new));
  }
}
