package io.starling.node.client.stats;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import io.starling.node.metrics.LoopMetrics;
import io.starling.node.routing.ForwardMessage.Took;
import io.starling.node.routing.RequestRun;
import io.starling.node.settings.LatencySettings;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Records the commands of one connection, in its event loop.
 *
 * <p>A call's delay runs from the arrival of the request to the sending of its reply. Its own time
 * is that of its evaluation; one that is too cheap to be timed counts as a microsecond. Such calls
 * of one command that arrive and leave together are recorded as one batch, and so cost no clock
 * read or allocation. There are never more batches than unsent replies.
 */
public final class CommandRecorder {
  private static final int NOT_EXECUTED = -1;
  private static final int INFO =
      Objects.requireNonNull(CommandTable.find("info".getBytes(US_ASCII))).id();
  private static final long NANOS_PER_MICRO = 1_000;
  private static final long MICROS_PER_MILLI = 1_000;

  private final CommandStatistics node;
  private final LoopStatistics loop;
  private final LoopMetrics metrics;
  private final Client client;
  private final KeyLookups lookups = new KeyLookups();
  private Batch[] batches = {new Batch()};
  private int batchCount;
  private boolean logsEveryCall;

  /** The connection whose commands are recorded. */
  public interface Client {
    String address();

    String name();

    LatencySettings settings();
  }

  /** Reused after each flush. */
  private static final class Batch {
    private int commandId;
    private long arrivedNanos;
    private int calls;

    /** 0 unless it is one timed call. */
    private long ownNanos;

    private List<byte[]> firstArguments = List.of();
  }

  public CommandRecorder(
      CommandStatistics node, Executor eventLoop, LoopMetrics metrics, Client client) {
    this.node = node;
    this.loop = node.of(eventLoop);
    this.metrics = metrics;
    this.client = client;
  }

  /** Whether an error is what Redis counts as a rejection: the command was never evaluated. */
  public static boolean isRejection(ErrorCode code) {
    return switch (code) {
      case NOPERM -> true;
      case EXECABORT,
          NOSCRIPT,
          NOTBUSY,
          NOGROUP,
          BUSYGROUP,
          BUSYKEY,
          UNBLOCKED,
          INVALIDOBJ,
          CUSTOM ->
          false;
      case MOVED, ASK, CROSSSLOT, CLUSTERDOWN, OOM, DISKFULL, NOREPLICAS, BUSY -> true;
      case ERR, WRONGTYPE, NOAUTH, WRONGPASS, NOPROTO, TRYAGAIN, UNKNOWN -> false;
    };
  }

  /**
   * Records a request whose reply was written, or whose connection closed first.
   *
   * @param command null if unknown
   * @param arguments null if the request was refused before evaluation
   * @param reply null if the connection closed first
   * @param ownNanos 0 if it was not timed
   */
  public void completed(
      @Nullable Command command,
      @Nullable List<byte[]> arguments,
      @Nullable Reply reply,
      long arrivedNanos,
      long ownNanos) {
    if (reply instanceof Reply.Failure failure) {
      if (failure.code() != ErrorCode.CUSTOM || !node.countScriptError(failure.text())) {
        loop.errors(failure.code()).increment();
      }
      failed(command, arguments, failure.code(), arrivedNanos, ownNanos);
    } else if (command != null && arguments != null) {
      if (reply != null) {
        lookups.count(command.id(), arguments, reply);
      }
      add(command.id(), arguments, arrivedNanos, ownNanos);
    }
  }

  /** The same for a range of the requests of a run, which have replies. */
  public void completed(RequestRun run, int from, int to, long arrivedNanos) {
    Command command = run.command();
    Batch joined = null;
    for (int i = from; i < to; i++) {
      Reply reply = run.reply(i);
      if (joined == null || logsEveryCall || reply instanceof Reply.Failure) {
        completed(command, run.arguments(i), reply, arrivedNanos, 0);
        joined = reply instanceof Reply.Failure ? null : batchOf(command.id(), arrivedNanos);
      } else {
        lookups.count(run, i, reply);
        joined.calls++;
      }
    }
  }

  private void failed(
      @Nullable Command command,
      @Nullable List<byte[]> arguments,
      ErrorCode code,
      long arrivedNanos,
      long ownNanos) {
    (code == ErrorCode.UNKNOWN ? metrics.unknowns() : metrics.failures()).increment();

    if (command != null) {
      loop.of(command.id()).countError(arguments == null || isRejection(code));
    }
    if (command == null || arguments == null || isRejection(code)) {
      add(NOT_EXECUTED, List.of(), arrivedNanos, 0);
    } else {
      add(command.id(), arguments, arrivedNanos, ownNanos);
    }
  }

  private void add(int commandId, List<byte[]> arguments, long arrivedNanos, long ownNanos) {
    Batch batch = ownNanos == 0 ? batchOf(commandId, arrivedNanos) : null;
    if (batch == null) {
      startBatch(commandId, arguments, arrivedNanos, ownNanos);
    } else {
      batch.calls++;
    }
  }

  /** The batch that a call can join; null if there is none. */
  private @Nullable Batch batchOf(int commandId, long arrivedNanos) {
    for (int i = batchCount - 1;
        i >= 0 && !logsEveryCall && batches[i].arrivedNanos == arrivedNanos;
        i--) {
      if (batches[i].commandId == commandId) {
        return batches[i].ownNanos == 0 ? batches[i] : null;
      }
    }
    return null;
  }

  private void startBatch(int commandId, List<byte[]> arguments, long arrivedNanos, long ownNanos) {
    if (batchCount == batches.length) {
      batches = Arrays.copyOf(batches, 2 * batchCount);
      for (int i = batchCount; i < batches.length; i++) {
        batches[i] = new Batch();
      }
    }
    Batch batch = batches[batchCount++];
    batch.commandId = commandId;
    batch.arrivedNanos = arrivedNanos;
    batch.calls = 1;
    batch.ownNanos = ownNanos;
    batch.firstArguments = arguments;
    logsEveryCall = client.settings().slowMicros() == 0;
  }

  /** Ends the delay of every request completed since the last call. */
  public void flush(long nowNanos) {
    lookups.drainTo(loop);
    for (int i = 0; i < batchCount; i++) {
      Batch batch = batches[i];
      long nanos = nowNanos - batch.arrivedNanos;
      // This latency throttles and rolls back moves, which INFO's wait for all segments must not.
      if (batch.commandId != INFO) {
        metrics.latency().record(nanos, batch.calls);
      }
      if (batch.commandId != NOT_EXECUTED) {
        record(batch, nanos / NANOS_PER_MICRO);
      }
      batch.firstArguments = List.of();
    }
    batchCount = 0;
  }

  private void record(Batch batch, long micros) {
    LatencySettings settings = client.settings();
    long ownMicros = Math.max(1, batch.ownNanos / NANOS_PER_MICRO);
    loop.of(batch.commandId).record(batch.calls, ownMicros, micros, settings.tracking());
    if (batch.ownNanos >= Took.NANOS_MIN) {
      Command command = CommandTable.byId().get(batch.commandId);
      node.expenses().add(command, batch.firstArguments, client, batch.ownNanos);
    }
    if (settings.slowMicros() >= 0
        && ownMicros >= settings.slowMicros()
        && !CommandTable.byId().get(batch.commandId).is(CommandFlag.SKIP_SLOWLOG)) {
      List<byte[]> shown =
          Redaction.apply(CommandTable.byId().get(batch.commandId), batch.firstArguments);
      node.slowLog().add(shown, ownMicros, client);
    }
    if (settings.spikeMillis() > 0 && micros / MICROS_PER_MILLI >= settings.spikeMillis()) {
      boolean fast = CommandTable.byId().get(batch.commandId).is(CommandFlag.FAST);
      node.spikes()
          .add(fast ? "fast-command" : "command", node.epochSecond(), micros / MICROS_PER_MILLI);
    }
  }
}
