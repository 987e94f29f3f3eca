package io.starling.chaos.simulation;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.starling.chaos.simulation.cluster.Machine;
import io.starling.chaos.simulation.cluster.Repartitioning;
import io.starling.chaos.simulation.cluster.RunCharacter;
import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.chaos.simulation.scenario.Stage;
import io.starling.node.command.ClientContext;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import io.starling.node.quota.MemoryLimit;
import io.starling.node.quota.NodeQuota;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.transaction.LayoutChange;
import io.starling.node.transfer.LayoutOrders;
import io.starling.node.transfer.LayoutTask;
import io.starling.storage.eviction.EvictionPolicy;
import io.starling.storage.id.NodeId;
import io.starling.storage.id.SegmentLayout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tasks that cannot finish, in a simulated cluster of four nodes and two segments. */
class StuckLayoutTaskTest {
  private final Stage stage =
      new Stage(
          new SplittableRandom(1),
          random -> RunCharacter.draw(random).ofSize(3, 4, new SegmentLayout(2)),
          Sabotage.NONE);
  private final Repartitioning changes =
      new Repartitioning(stage.cluster(), new SplittableRandom(1));
  private Function<LayoutOrders, LayoutChange> wanted;
  private int wantedAtVersion = -1;

  private void open() {
    stage.open();
    stage.settle();
    changes.start((layout, random) -> {
      if (layout.version() != wantedAtVersion) {
        throw new RefusedException("nothing is wanted");
      }
      return wanted.apply(new LayoutOrders(layout, 0, "simulated"));
    });
  }

  private void order(Function<LayoutOrders, LayoutChange> change) {
    wanted = change;
    wantedAtVersion = changes.layout().version();
    stage.await("the order", () -> changes.layout().version() > wantedAtVersion);
  }

  private void awaitTasks() {
    stage.await("the tasks to end", () -> LayoutTask.all(changes.layout()).isEmpty());
  }

  @Test
  void aSplitWhoseSegmentDoesNotOpenIsCancelledAndBlocksNothing() {
    open();
    Machine away = stage.outsider(0);
    away.crash();
    order(orders -> orders.split(new SegmentLayout.Range(0, 100, 0), 0.5, List.of(away.id())));
    stage.pass(Duration.ofSeconds(10));
    assertEquals(2, changes.layout().segmentCount());

    order(orders -> orders.cancel(0));
    order(orders -> orders.merge(0, 1));
    awaitTasks();
    List<NodeId> others = stage.latest(0).members();
    order(orders -> orders.split(new SegmentLayout.Range(0, 100, 1), 0.5, others));
    awaitTasks();
    away.start();
    order(orders -> orders.split(new SegmentLayout.Range(100, 200, 1), 0.5, others));
    awaitTasks();

    assertEquals(List.of(new SegmentLayout.Range(100, 200, 2)), changes.layout().rangesOf(2));
    changes.stop();
    stage.await("the last transfer", () -> changes.unfinished() == null);
    stage.settle();
    stage.judge();
    changes.audit();
  }

  /** The limited node is a member of segment 1, which gets the keys of segment 0. */
  @ParameterizedTest
  @CsvSource({
    "backup, 50, ALLKEYS_LRU, merge, finished: merge",
    "backup, 90, ALLKEYS_LRU, merge, cancelled: merge",
    "primary, 90, NOEVICTION, merge, cancelled: merge",
    "backup, 90, NOEVICTION, group, finished: remove",
    "both, 90, NOEVICTION, merge, finished: merge",
    "both, 100, ALLKEYS_LRU, merge, cancelled: merge"
  })
  void anAutomaticTaskEndsWithoutFillingAMember(
      String role, int percentUsed, EvictionPolicy policy, String task, String end) {
    open();
    Machine limited = place(role);
    fill(0, "q:", 10, 100);
    fill(1, "ballast:", 100, 2_000);
    NodeQuota quota = limited.process().quota();
    long limit = (quota.usedBytes() + 1_000) * 100 / percentUsed;
    quota.changeLimit(old -> new MemoryLimit(limit, policy));
    stage.pass(Duration.ofSeconds(2));

    order(orders ->
        task.equals("merge")
            ? orders.automatically().merge(0, 1)
            : orders.addGroup(ByteString.copyFromUtf8("q:"), /* learned= */ true));
    stage.await(
        "the task to end",
        () -> {
          assertTrue(quota.usedBytes() <= limit, quota.usedBytes() + " of " + limit + " bytes");
          return LayoutTask.all(changes.layout()).isEmpty();
        });

    String last = changes.layout().state().getEventsList().getLast().getWhat();
    assertTrue(last.startsWith(end), last);
  }

  @Test
  void aCacheThatKeepsEvictingStillMergesSegmentsThatItHoldsBoth() {
    open();
    NodeQuota quota = place("both").process().quota();
    fill(0, "q:", 10, 100);
    fill(1, "ballast:", 100, 2_000);
    quota.changeLimit(old -> new MemoryLimit(quota.usedBytes(), EvictionPolicy.ALLKEYS_LRU));

    order(orders -> orders.automatically().merge(0, 1));
    for (int round = 0; round < 20 && !LayoutTask.all(changes.layout()).isEmpty(); round++) {
      fill(1, "new" + round + ":", 10, 200);
      stage.pass(Duration.ofMillis(500));
    }

    assertEquals(List.of(), changes.layout().rangesOf(0));
  }

  @ParameterizedTest
  @CsvSource({"1, 99", "1, 150", "2, 99", "2, 150"})
  void aLearnedGroupLeavesAHomeWhoseMemberIsFull(int member, int percentUsed) {
    open();
    place("both");
    fill(0, "q:", 10, 100);
    fill(1, "q:", 10, 100);
    fill(1, "ballast:", 100, 2_000);
    ByteString prefix = ByteString.copyFromUtf8("q:");
    order(orders -> orders.addGroups(List.of(prefix), 0, /* learned= */ true));
    awaitTasks();
    NodeQuota quota = stage.cluster().machines().get(member).process().quota();
    long limit = quota.usedBytes() * 100 / percentUsed;
    quota.changeLimit(old -> new MemoryLimit(limit, EvictionPolicy.NOEVICTION));
    stage.pass(Duration.ofSeconds(2));

    order(orders -> orders.removeGroup(prefix, /* declined= */ false));
    awaitTasks();

    assertEquals(List.of(), changes.layout().state().getGroupsList());
  }

  private Machine place(String role) {
    List<NodeId> nodes = stage.cluster().machines().stream().map(Machine::id).toList();
    move(0, nodes.get(0), nodes.subList(0, 3));
    move(1, nodes.get(role.equals("primary") ? 3 : 1), nodes.subList(1, 4));
    return stage.machine(nodes.get(role.equals("both") ? 2 : 3));
  }

  private void move(int segment, NodeId primary, List<NodeId> members) {
    stage.move(segment, primary, members);
    stage.await(
        "the move",
        () ->
            stage.latest(segment).primary().equals(primary)
                && stage.latest(segment).members().containsAll(members)
                && stage.isSound());
  }

  private void fill(int segment, String prefix, int keys, int valueBytes) {
    List<Reply> replies = new ArrayList<>();
    IntStream.iterate(0, number -> number + 1)
        .mapToObj(number -> (prefix + number).getBytes(US_ASCII))
        .filter(key -> changes.layout().segmentOfKey(key) == segment)
        .limit(keys)
        .forEach(key -> {
          replies.clear();
          List<byte[]> words = List.of("SET".getBytes(US_ASCII), key, new byte[valueBytes]);
          stage
              .primary(segment)
              .process()
              .ask(
                  new SegmentRequest(segment, words, Levels.DEFAULT)
                      .in(ClientContext.DEFAULT.routedBy(Integer.MAX_VALUE)),
                  replies::add);
          stage.await("the reply", () -> !replies.isEmpty());
          assertEquals(List.of(Reply.OK), replies);
        });
  }
}
