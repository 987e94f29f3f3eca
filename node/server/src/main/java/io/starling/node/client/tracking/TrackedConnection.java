package io.starling.node.client.tracking;

import io.starling.node.client.connection.Connection;
import io.starling.node.client.connection.ReadTracking;
import io.starling.node.client.pubsub.Subscriber;
import io.starling.node.client.tracking.TrackingOptions.Mode;
import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.spec.Trait;
import io.starling.node.resp.RespVersion;
import io.starling.node.tracking.Invalidation;
import io.starling.node.tracking.InvalidationOrder;
import io.starling.node.tracking.LateRepeats;
import io.starling.node.tracking.TrackedClient;
import io.starling.storage.entry.Key;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** The tracking of one connection. Belongs to its event loop. */
final class TrackedConnection implements ReadTracking {
  /** No invalidation waits longer for a reply. */
  private static final Duration HOLD_MAX = Duration.ofMillis(250);

  private static final Reply INVALIDATE = Reply.Bulk.of("invalidate");
  private static final Reply MESSAGE = Reply.Bulk.of("message");
  private static final Reply CHANNEL = Reply.Bulk.of("__redis__:invalidate");

  private final Tracker tracker;
  private final Connection connection;
  private final TrackedClient client;
  private final LateRepeats repeats = new LateRepeats();
  private final InvalidationOrder order = new InvalidationOrder(this::send, repeats);
  private TrackingOptions options;
  private Connection target;
  private volatile boolean hasMail;
  private boolean redirectBroken;
  private boolean timerRuns;
  private boolean repeatScheduled;

  /** CLIENT CACHING was the previous command. */
  private boolean nextIsMarked;

  private boolean marked;

  /** No command has begun since CLIENT TRACKING ON. */
  private boolean justTurnedOn;

  TrackedConnection(Tracker tracker, Connection connection, long id, TrackingOptions options) {
    this.tracker = tracker;
    this.connection = connection;
    this.options = options;
    this.target = connection;
    this.client =
        new TrackedClient(
            id,
            () -> {
              hasMail = true;
              connection.loop().execute(this::deliver);
            });
  }

  /** Applies CLIENT TRACKING ON, or throws a {@link RefusedException}. */
  void turnOn(TrackingOptions wanted, Connection receiver) {
    boolean conflicts =
        wanted.mode() == Mode.BCAST
            || mode() == Mode.BCAST
            || (wanted.mode() != Mode.DEFAULT && mode() != Mode.DEFAULT);
    if (wanted.mode() != mode() && conflicts) {
      throw new RefusedException("turn tracking off before you change its mode");
    }
    tracker.open(client, wanted);
    options = wanted;
    justTurnedOn = true;
    target = receiver;
    redirectBroken = false;
    connection.session().track(this, client.id());
  }

  void turnOff() {
    tracker.close(client);
    order.answered(Long.MAX_VALUE);
    repeats.clear();
    connection.session().track(null, 0);
  }

  Mode mode() {
    return options.mode();
  }

  /** Whether this argument of CLIENT CACHING fits the mode. */
  boolean acceptsMark(byte[] word) {
    return (mode() == Mode.OPTIN && Ascii.spells(word, "yes"))
        || (mode() == Mode.OPTOUT && Ascii.spells(word, "no"));
  }

  /** Makes an exception of the next command or transaction. */
  void markNext() {
    nextIsMarked = true;
  }

  @Override
  public boolean ignoresCommands() {
    return mode() == Mode.OPTIN && !nextIsMarked;
  }

  @Override
  public void beforeCommand(Command command, List<byte[]> arguments, boolean queued) {
    justTurnedOn = false;
    if (queued) {
      marked |= command.has(Trait.SETS_CACHING_MARK) && acceptsMark(arguments.get(2));
    } else if (!command.has(Trait.EXEC) && !command.has(Trait.KEEPS_CACHING_MARK)) {
      marked = nextIsMarked;
      nextIsMarked = false;
    }
    if (mode() == (marked ? Mode.OPTOUT : Mode.OPTIN)) {
      return;
    }
    boolean listsKeys = mode() != Mode.BCAST;
    if (command.is(CommandFlag.NO_MANDATORY_KEYS)) {
      order.noteScript(connection.requestCount());
      if (listsKeys) {
        tracker.runsScript(client);
      }
    } else if (command.is(CommandFlag.READONLY)) {
      List<Key> keys =
          command.keys().keysOf(arguments).stream()
              .filter(key -> key.length <= Key.LENGTH_MAX)
              .map(Key::of)
              .toList();
      order.noteRead(keys, connection.requestCount());
      if (listsKeys) {
        tracker.read(client, keys);
      }
    }
  }

  @Override
  public void afterTransaction() {
    nextIsMarked = false;
    if (justTurnedOn) {
      order.missReads(connection.requestCount());
    }
  }

  @Override
  public void deliver() {
    long answered = answered();
    order.answered(answered);
    if (hasMail) {
      hasMail = false;
      tracker
          .takeMail(client)
          .forEach(each -> order.offer(each, connection.requestCount(), answered));
    }
    watchHeld();
    scheduleRepeats();
  }

  private void scheduleRepeats() {
    if (repeatScheduled || repeats.isEmpty()) {
      return;
    }
    repeatScheduled = true;
    connection.schedule(
        () -> {
          repeatScheduled = false;
          repeats.takeDue().forEach(this::send);
          scheduleRepeats();
        },
        LateRepeats.PERIOD);
  }

  private long answered() {
    return connection.requestCount() - connection.waitingCount();
  }

  private void watchHeld() {
    if (timerRuns || !order.needsEarlyCopy()) {
      return;
    }
    timerRuns = true;
    long answeredBefore = answered();
    connection.schedule(
        () -> {
          timerRuns = false;
          if (answered() == answeredBefore) {
            order.sendEarly();
          } else {
            watchHeld();
          }
        },
        HOLD_MAX);
  }

  private void send(Invalidation invalidation) {
    Reply keys = invalidation.keys().isEmpty() ? Reply.NIL : names(invalidation.keys());
    Connection receiver = target;
    if (receiver.loop().isCurrent()) {
      push(receiver, keys);
    } else {
      receiver.loop().execute(() -> push(receiver, keys));
    }
  }

  /** Runs in the receiver's event loop. */
  private void push(Connection receiver, Reply keys) {
    if (receiver.isEnding()) {
      connection.loop().execute(() -> reportBroken(receiver.id()));
    } else if (receiver.session().version() == RespVersion.RESP3) {
      receiver.push(message(INVALIDATE, keys));
    } else if (Subscriber.of(receiver) != null) {
      receiver.push(message(MESSAGE, CHANNEL, keys));
    }
  }

  private void reportBroken(long receiver) {
    if (receiver != redirect()) {
      return;
    }
    redirectBroken = true;
    if (connection.session().version() == RespVersion.RESP3) {
      connection.push(message(Reply.Bulk.of("tracking-redir-broken"), Reply.number(receiver)));
    }
  }

  private static Reply message(Reply... items) {
    return new Reply.Aggregate(Reply.Aggregate.Kind.PUSH, List.of(items));
  }

  private static Reply names(Collection<Key> keys) {
    return new Reply.Array(keys.stream().<Reply>map(key -> new Reply.Bulk(key.bytes())).toList());
  }

  @Override
  public String flags() {
    return "t" + (redirectBroken ? "R" : "") + (mode() == Mode.BCAST ? "B" : "");
  }

  @Override
  public long redirect() {
    return options.redirect();
  }

  Reply prefixes() {
    return names(client.prefixes());
  }

  /** The flags of CLIENT TRACKINGINFO. */
  List<String> state() {
    String caching = mode() == Mode.OPTIN ? "caching-yes" : "caching-no";
    return Stream.of(
            "on",
            mode() == Mode.DEFAULT ? "" : mode().word(),
            nextIsMarked ? caching : "",
            options.noLoop() ? "noloop" : "",
            redirectBroken ? "broken_redirect" : "")
        .filter(word -> !word.isEmpty())
        .toList();
  }
}
