package io.starling.chaos.simulation.planted;

import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.node.command.Command;
import io.starling.node.command.LimitExceededException;
import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import io.starling.node.command.transaction.CheckedReads;
import io.starling.node.level.NodeLevel;
import io.starling.node.routing.Levels;
import io.starling.node.routing.Ordering;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.node.snapshot.proto.SnapshotProto.Read;
import io.starling.node.transaction.Transaction;
import io.starling.node.transaction.TransactionRunner;
import io.starling.storage.id.FeatureLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Bugs in what a node does for a client connection. */
final class BrokenConnections {

  private static final String RENEWAL = "segment.wait-renew";

  private BrokenConnections() {}

  /** Every command of a pipeline on lists goes to its segment at once. */
  static Sabotage tracksNothing() {
    return untracked(command -> List.of("rpush", "lrange").contains(command.name()));
  }

  static Sabotage overlooksHashWrites() {
    return untracked(command -> command.name().equals("hset"));
  }

  static Sabotage ignoresStrictOrdering() {
    return new Sabotage() {
      @Override
      public Ordering ordering(Ordering asked) {
        return Ordering.DEFAULT;
      }
    };
  }

  static Sabotage overlooksRecentChanges() {
    return rewriting(
        List.of("segment.mget", "segment.exists"),
        reply ->
            reply instanceof Reply.Failure
                ? reply
                : Reply.array(CheckedReads.resultOf(reply), Reply.number(Long.MAX_VALUE)));
  }

  static Sabotage ignoresReceipts() {
    return rewriting(
        List.of("segment.wait-recall"), reply -> reply instanceof Reply.Array ? Reply.NIL : reply);
  }

  static Sabotage neverRenews() {
    return intercepting(
        List.of(RENEWAL), (real, request, reply) -> reply.receive(Reply.flag(false)));
  }

  /** The renewal is sent, but its reply is not awaited. */
  static Sabotage skipsEarlierKeys() {
    return intercepting(
        List.of(RENEWAL),
        (real, request, reply) -> {
          real.submit(request, ignored -> {});
          reply.receive(Reply.flag(false));
        });
  }

  static Sabotage guardsNoAttempt() {
    return new Sabotage() {
      @Override
      public NodeLevel levelOfPops(NodeLevel real) {
        return NodeLevel.inMemory(FeatureLevel.ELASTIC - 1);
      }
    };
  }

  /** Every keep-alive confirms that its keys are empty. */
  static Sabotage trustsEmptyLines() {
    return rewriting(
        List.of("segment.wait-keep"),
        reply ->
            reply instanceof Reply.Array(List<Reply> items)
                    && items.getFirst() instanceof Reply.Bulk(byte[] findings)
                ? Reply.array(new Reply.Bulk(new byte[findings.length]), items.getLast())
                : reply);
  }

  static Sabotage scansPastErrors() {
    Reply lastPage = Reply.array(Reply.Bulk.of("0"), Reply.EMPTY_ARRAY);
    return rewriting(
        List.of("segment.scan"), reply -> reply instanceof Reply.Failure ? lastPage : reply);
  }

  static Sabotage keepsPartialScripts() {
    return BrokenCommands.replacing(
        "eval",
        (view, words) -> {
          try {
            return CommandTable.evaluate(view, words);
          } catch (LimitExceededException exceeded) {
            if (exceeded.code() != ErrorCode.CROSSSLOT) {
              throw exceeded;
            }
            return Reply.failure(exceeded.code(), String.valueOf(exceeded.getMessage()));
          }
        });
  }

  static Sabotage cutsWithoutLocks() {
    return new Sabotage() {
      @Override
      public TransactionRunner runner(TransactionRunner real, SegmentRouter router, int segments) {
        return new UnlockedCut(real, router, segments);
      }
    };
  }

  /** Evaluates the command of an instant in one segment after another. */
  private record UnlockedCut(TransactionRunner real, SegmentRouter router, int segments)
      implements TransactionRunner {
    @Override
    public void run(Transaction transaction, Listener listener) {
      real.run(transaction, listener);
    }

    @Override
    public void fenced(List<DatabaseKey> keys, Read read, Listener listener) {
      real.fenced(keys, read, listener);
    }

    @Override
    public void atOneInstant(List<byte[]> command, Listener listener) {
      next(command, new ArrayList<>(), listener);
    }

    private void next(List<byte[]> command, List<Reply> replies, Listener listener) {
      if (replies.size() == segments) {
        listener.finished(new Reply.Array(replies), List.of());
        return;
      }
      router.submit(
          new SegmentRequest(
              replies.size(), command, Levels.DEFAULT.with(Levels.FollowerRead.OVER)),
          reply -> {
            if (reply instanceof Reply.Failure) {
              listener.finished(reply, List.of());
            } else {
              replies.add(reply);
              next(command, replies, listener);
            }
          });
    }
  }

  private static Sabotage untracked(Predicate<Command> commands) {
    return new Sabotage() {
      @Override
      public boolean tracksOrderOf(Command command) {
        return !commands.test(command);
      }
    };
  }

  private static Sabotage rewriting(List<String> names, UnaryOperator<Reply> change) {
    return intercepting(
        names,
        (real, request, reply) ->
            real.submit(request, given -> reply.receive(change.apply(given))));
  }

  @FunctionalInterface
  private interface Interception {
    void submit(SegmentRouter real, SegmentRequest request, ReplyReceiver reply);
  }

  private static Sabotage intercepting(List<String> names, Interception broken) {
    return new Sabotage() {
      @Override
      public SegmentRouter router(SegmentRouter real) {
        return (request, reply) -> {
          Command command = request.command();
          if (command != null && names.contains(command.name())) {
            broken.submit(real, request, reply);
          } else {
            real.submit(request, reply);
          }
        };
      }
    };
  }
}
