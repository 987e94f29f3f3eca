package io.starling.chaos.simulation.planted;

import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.node.command.Command;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import io.starling.node.keyspace.CommandView;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter;
import io.starling.node.transaction.proto.TransactionProto.Step;
import io.starling.storage.id.HashSlot;
import io.starling.storage.id.SegmentLayout;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Bugs in how requests follow keys that have changed their segment. */
final class BrokenRerouting {

  private static final String FLUSH = "segment.flush";

  private BrokenRerouting() {}

  /** Nothing changes the key in its old segment, so the watch there stays intact. */
  static Sabotage keepsWatches() {
    Map<List<Object>, byte[]> watched = new LinkedHashMap<>();
    Sabotage noting =
        BrokenCommands.replacing(
            "segment.watch",
            (view, words) -> {
              Reply token = CommandTable.evaluate(CommandTable.forSegment(words), view, words);
              watched.put(List.of(((CommandView) view).segment(), token), words.getLast());
              return token;
            });
    Sabotage locking =
        BrokenSteps.evaluating(
            Step.KindCase.LOCK,
            (view, step) -> {
              byte[] key =
                  watched.get(
                      List.of(
                          ((CommandView) view).segment(),
                          new Reply.Status(step.getLock().getWatch())));
              Step.Builder changed = step.toBuilder();
              if (key != null && !view.holds(key)) {
                changed.getLockBuilder().clearWatch();
              }
              return BrokenSteps.take(view, changed);
            });
    return BrokenTransfers.changing(asked -> locking.request(noting.request(asked)));
  }

  static Sabotage recallsAtNewOwner() {
    return new KnowingLayout() {
      @Override
      public SegmentRouter router(SegmentRouter real) {
        return (request, reply) -> {
          List<byte[]> words = request.arguments();
          boolean recalls = is(request, "segment.wait-recall") && latest.version() > 0;
          real.submit(
              recalls ? sentTo(latest.segmentOfKey(words.get(words.size() - 2)), request) : request,
              reply);
        };
      }
    };
  }

  /** Pushes follow the new layout at once, and so pass the other refused requests. */
  static Sabotage adoptsInFlight() {
    return new KnowingLayout() {
      @Override
      public SegmentRouter router(SegmentRouter real) {
        return (request, reply) ->
            real.submit(
                is(request, "rpush") && latest.version() > request.context().layoutVersion()
                    ? request.reroutedBy(latest)
                    : request,
                reply);
      }
    };
  }

  static Sabotage flushesByOldLayout() {
    return BrokenTransfers.changing(
        asked -> is(asked, FLUSH) ? asked.in(asked.context().routedBy(Integer.MAX_VALUE)) : asked);
  }

  static Sabotage flushesTheLayout() {
    return BrokenTransfers.changing(
        BrokenCommands.replacing(
                FLUSH,
                (view, words) -> {
                  view.flushDatabase();
                  ((CommandView) view).storedEntries().putLayout(view.layout().founding());
                  return Reply.OK;
                })
            ::request);
  }

  /** A key that begins with its tag then matches no prefix, and goes to the owner of its slot. */
  static Sabotage overlooksTags() {
    return new KnowingLayout() {
      @Override
      public SegmentRequest request(SegmentRequest asked) {
        byte[] key = asked.firstKey();
        return key != null && key[0] == '{' && latest.groupOf(key) != null
            ? sentTo(latest.segmentOfSlot(HashSlot.of(key)), asked)
            : asked;
      }
    };
  }

  private static boolean is(SegmentRequest request, String name) {
    Command command = request.command();
    return command != null && command.name().equals(name);
  }

  private static SegmentRequest sentTo(int segment, SegmentRequest request) {
    return new SegmentRequest(
        segment,
        request.arguments(),
        request.levels(),
        request.connection(),
        request.command(),
        request.context().routedBy(Integer.MAX_VALUE));
  }

  private abstract static class KnowingLayout implements Sabotage {
    /** Meaningless at version 0. */
    SegmentLayout latest = new SegmentLayout(1);

    @Override
    public void committed(SegmentLayout layout) {
      latest = layout;
    }

    @Override
    public boolean concernsTransfers() {
      return true;
    }
  }
}
