package io.starling.node.command.script;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.ExecutionScope;
import io.starling.node.command.ForeignKey;
import io.starling.node.command.NestedEvaluator;
import io.starling.node.command.ScriptStatistics;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.engine.ScriptHost;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.spec.Trait;
import io.starling.node.command.spec.WriteKind;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import io.starling.storage.id.FeatureLevel;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Checks and evaluates the commands of one run of a script. */
final class SegmentHost implements ScriptHost {
  private static final int HASHED_BYTES_PER_UNIT = 32;

  /** A refusal unwinds several frames, or goes to the ACL log. */
  private static final int FAILURE_UNITS = 60;

  private static final int QUERY_UNITS = 100_000;

  private final SegmentView view;
  private final NestedEvaluator nested;
  private final boolean mayWrite;
  private final ScriptStatistics statistics;

  /** The latest error, not yet counted. */
  private Reply.@Nullable Failure lastError;

  /** Dropped at the first write, as in Redis, so that a script is not cut off halfway. */
  private @Nullable Reply memoryRefusal;

  SegmentHost(
      SegmentView view, NestedEvaluator nested, boolean mayWrite, @Nullable Reply memoryRefusal) {
    this.view = view;
    this.statistics = view.services().scriptStatistics();
    this.nested = nested;
    this.mayWrite = mayWrite;
    this.memoryRefusal = memoryRefusal;
  }

  @Override
  public Reply call(List<byte[]> arguments) {
    Reply reply = evaluate(arguments);
    if (reply instanceof Reply.Failure failure) {
      if (lastError != null) {
        statistics.handled(lastError.code());
      }
      lastError = failure;
    }
    charge(reply instanceof Reply.Failure ? FAILURE_UNITS : 0);
    return reply;
  }

  /** The script has ended. An error that it passes on is counted by its client's node. */
  void finish(Reply reply) {
    if (lastError != null
        && !(reply instanceof Reply.Failure failure
            && failure.line().startsWith(lastError.line()))) {
      statistics.handled(lastError.code());
    }
  }

  private Reply evaluate(List<byte[]> arguments) {
    Command command = nested.resolve(arguments);
    if (command == null) {
      return Reply.failure(ErrorCode.ERR, "Unknown Redis command called from script");
    }
    String refusal = refusal(command, arguments);
    if (refusal != null) {
      statistics.rejected(command);
      return Reply.failure(ErrorCode.ERR, refusal);
    }
    if (command.scope() instanceof ExecutionScope.BySegment) {
      command.keys().keysOf(arguments).forEach(this::requireLocal);
    }
    if (memoryRefusal != null && command.is(CommandFlag.DENYOOM)) {
      statistics.rejected(command);
      return memoryRefusal;
    }
    if (command.is(CommandFlag.WRITE)) {
      memoryRefusal = null;
    }
    if (view.context().tracker() != 0 && command.is(CommandFlag.READONLY)) {
      view.trackReads(command.keys().keysOf(arguments).stream().map(Key::of).toList());
    }
    statistics.started();
    Reply reply =
        command.scope() instanceof ExecutionScope.ByConnection && !nested.supports(command)
            ? answerForNode(command, arguments)
            : nested.evaluate(view, command, arguments);
    statistics.evaluated(command, reply instanceof Reply.Failure);
    return reply;
  }

  private Reply answerForNode(Command command, List<byte[]> arguments) {
    if (command.has(Trait.COUNTS_COPIES)) {
      // No copy has the script's writes yet. There is one count for each argument but the timeout.
      return arguments.size() == 3
          ? Reply.number(0)
          : Reply.array(Reply.number(0), Reply.number(0));
    }
    Reply reply = view.services().query(command, arguments);
    charge(QUERY_UNITS);
    return reply;
  }

  private boolean isCallable(Command command) {
    return nested.supports(command)
        || command.has(Trait.COUNTS_COPIES)
        || (view.featureLevel() >= FeatureLevel.ELASTIC && view.services().hasQuery(command));
  }

  private @Nullable String refusal(Command command, List<byte[]> arguments) {
    if (!command.accepts(arguments.size())) {
      return "Wrong number of args calling Redis command from script";
    }
    if (command.is(CommandFlag.NOSCRIPT) || !isCallable(command)) {
      return "This Redis command is not allowed from script";
    }
    try {
      for (byte[] argument : arguments) {
        if (argument.length > Entry.VALUE_LENGTH_MAX) {
          view.checkValue(argument.length);
        }
      }
    } catch (RefusedException tooLong) {
      return tooLong.text();
    }
    String denial =
        view.services().scriptDenial(view.context().user(), command, arguments, view::charge);
    if (denial != null) {
      return denial;
    }
    if (!mayWrite
        && (command.is(CommandFlag.WRITE) || command.writeKind() == WriteKind.PUBLICATION)) {
      return "Write commands are not allowed from read-only scripts.";
    }
    return null;
  }

  private void requireLocal(byte[] key) {
    view.charge(key.length / HASHED_BYTES_PER_UNIT);
    if (!view.holds(key)) {
      throw ForeignKey.accessed(key);
    }
  }

  @Override
  public Optional<Boolean> permits(List<byte[]> arguments) {
    return Optional.ofNullable(nested.resolve(arguments))
        .map(command ->
            command.accepts(arguments.size())
                && view.services()
                    .permits(view.context().user(), command, arguments, view::charge));
  }

  @Override
  public void charge(long units) {
    view.charge(units);
  }

  @Override
  public RuntimeException tooLarge(String message) {
    return view.tooLarge(message);
  }

  @Override
  public boolean isLarge() {
    return view.isLarge();
  }

  @Override
  public long liveBytesMax() {
    return view.services().limits().scriptBytesMax();
  }

  @Override
  public void hold(long bytes) {
    view.hold(bytes);
  }

  @Override
  public void checkReply(long bytes) {
    view.checkReply(bytes);
  }

  @Override
  public long randomSeed() {
    return view.random().nextLong();
  }

  @Override
  public void log(Runnable write) {
    statistics.print(write);
  }
}
