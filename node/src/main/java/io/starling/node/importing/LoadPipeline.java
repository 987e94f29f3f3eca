package io.starling.node.importing;

import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.importing.LoadRequest.Batch;
import io.starling.node.importing.LoadRequest.Piece;
import io.starling.node.importing.LoadRequest.Staging;
import io.starling.node.remote.ReconnectingClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Keeps a bounded number of requests in flight. After a failure it collects all replies, and
 * repeats the failed requests one at a time in their order.
 */
final class LoadPipeline {
  private static final int REQUESTS_MAX = 128;
  private static final long COST_MAX = 16 * LoadRequest.COST_MAX;
  private static final long HELD_COST_MAX = 32L << 20;
  private static final Duration RETRY_TIMEOUT = Duration.ofMinutes(2);

  /** A request that cannot be cut may still have been refused only because the node was slow. */
  private static final int ATTEMPTS_MAX = 5;

  /** The errors that are about one value, and that it would get at any time. */
  private static final Pattern UNSTORABLE =
      Pattern.compile(
          "Bad data format|an element needs|value is \\d+ bytes|batch exceeds|the command has|the request exceeds the work limit"
              + "|.*large-request-memory");

  /** A reply, and whether an earlier attempt may have been applied. */
  record Answer(Reply reply, boolean repeated) {}

  private record Failed(LoadRequest request, boolean maybeApplied) {}

  private final ReconnectingClient connection;
  private final ExistingKeys existing;
  private final Consumer<LoadTotals> confirmed;
  private final Consumer<Omission> omissions;
  private final Deque<LoadRequest> inFlight = new ArrayDeque<>();
  private final Deque<Failed> failed = new ArrayDeque<>();
  private final Set<Staging> staged = new LinkedHashSet<>();

  /**
   * Freed only once their last piece is confirmed, since a repeated piece needs the recorded
   * outcome.
   */
  private final Deque<Staging> completed = new ArrayDeque<>();

  /** Values that the cluster has refused, and whose last piece is still to come. */
  private final Set<Staging> refused = new HashSet<>();

  private long cost;

  LoadPipeline(
      ReconnectingClient connection,
      ExistingKeys existing,
      Consumer<LoadTotals> confirmed,
      Consumer<Omission> omissions) {
    this.omissions = omissions;
    this.connection = connection;
    this.existing = existing;
    this.confirmed = confirmed;
  }

  void submit(LoadRequest request) throws IOException {
    send(request);
    freeCompleted();
  }

  /** Returns when all requests are confirmed. */
  void finish() throws IOException {
    drain();
    freeCompleted();
    drain();
  }

  /** Makes one attempt to free unfinished values, which otherwise expire. */
  void abandon() {
    for (; !inFlight.isEmpty(); inFlight.remove()) {
      connection.read();
    }
    for (Staging staging : staged) {
      connection.send(staging.command(existing));
      connection.read();
    }
    staged.clear();
  }

  /**
   * Repeats a command until it succeeds or is refused for good. No request may be in flight.
   *
   * @param subject completes "cannot load ..."
   */
  Answer callWithRetries(String subject, long database, List<byte[]> command) throws IOException {
    AtomicBoolean maybeApplied = new AtomicBoolean();
    return Retry.until(
        "load " + subject,
        RETRY_TIMEOUT,
        () -> {
          connection.select(database);
          connection.send(command);
          Reply reply = connection.read();
          if (reply instanceof Reply.Failure failure && isTemporary(failure)) {
            if (failure.code() == ErrorCode.UNKNOWN) {
              maybeApplied.set(true);
            }
            throw new IOException(failure.line());
          }
          return new Answer(reply, maybeApplied.get());
        });
  }

  private static boolean isTemporary(Reply.Failure failure) {
    return switch (failure.code()) {
      case UNKNOWN, TRYAGAIN, CLUSTERDOWN, NOREPLICAS, BUSY -> true;
      default -> false;
    };
  }

  private void freeCompleted() throws IOException {
    while (!completed.isEmpty()) {
      send(completed.remove());
    }
  }

  private void send(LoadRequest request) throws IOException {
    while (inFlight.size() >= REQUESTS_MAX || cost >= COST_MAX) {
      receive();
    }
    if (!failed.isEmpty() || !connection.isAt(request.key().database())) {
      drain();
      connection.select(request.key().database());
    }
    if (dropsIfRefused(request)) {
      return;
    }
    if (request instanceof Piece piece) {
      staged.add(piece.staging());
    }
    connection.send(request.command(existing));
    inFlight.add(request);
    cost += request.cost();
    // The next element may be as large, and is not to be read into the heap beside this one.
    while (cost > HELD_COST_MAX) {
      receive();
    }
  }

  private void receive() throws IOException {
    LoadRequest request = inFlight.remove();
    cost -= request.cost();
    Reply reply = connection.read();
    if (reply instanceof Reply.Failure failure) {
      failed.add(new Failed(request, failure.code() == ErrorCode.UNKNOWN));
    } else {
      confirm(request, reply, false);
    }
  }

  private void drain() throws IOException {
    while (!inFlight.isEmpty()) {
      receive();
    }
    while (!failed.isEmpty()) {
      Failed next = failed.remove();
      repeat(next.request(), next.maybeApplied(), 1);
    }
  }

  /** Halving gets a request under the server's limits, or finds the key that is at fault. */
  private void repeat(LoadRequest request, boolean maybeApplied, int attempt) throws IOException {
    if (dropsIfRefused(request)) {
      return;
    }
    Answer answer =
        callWithRetries(
            request.key().toString(), request.key().database(), request.command(existing));
    boolean repeated = maybeApplied || answer.repeated();
    if (!(answer.reply() instanceof Reply.Failure failure)) {
      confirm(request, answer.reply(), repeated);
    } else if (failure.code() == ErrorCode.ERR
        && request.halves().isEmpty()
        && UNSTORABLE.matcher(failure.text()).lookingAt()) {
      omit(request, failure.text());
    } else if (failure.code() != ErrorCode.ERR || attempt == ATTEMPTS_MAX) {
      throw new IOException("cannot load " + request.key() + ": " + failure.line());
    } else if (request.halves().isEmpty()) {
      repeat(request, repeated, attempt + 1);
    } else {
      for (LoadRequest half : request.halves()) {
        repeat(half, repeated, 1);
      }
    }
  }

  private void omit(LoadRequest request, String reason) {
    omissions.accept(new Omission(request.key().toString(), reason, /* byCluster= */ true));
    if (request instanceof Piece piece) {
      refused.add(piece.staging());
      boolean _ = dropsIfRefused(piece);
    }
  }

  /** The last piece of a refused value frees what the earlier ones have stored. */
  private boolean dropsIfRefused(LoadRequest request) {
    if (!(request instanceof Piece piece) || !refused.contains(piece.staging())) {
      return false;
    }
    if (piece.last()) {
      refused.remove(piece.staging());
      completed.add(piece.staging());
    }
    return true;
  }

  private void confirm(LoadRequest request, Reply reply, boolean repeated) throws IOException {
    switch (request) {
      case Batch batch -> {
        LoadTotals totals = LoadTotals.of(reply);
        // A repeated batch finds the keys that its first attempt has stored.
        confirmed.accept(
            repeated && totals.loaded() == 0
                ? new LoadTotals(totals.kept(), 0, totals.expired(), 0, 0)
                : totals);
      }
      case Piece piece -> {
        confirmed.accept(LoadTotals.of(reply));
        if (piece.last()) {
          completed.add(piece.staging());
        }
      }
      case Staging staging -> staged.remove(staging);
    }
  }
}
