package io.starling.node.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.transaction.LayoutChange;
import io.starling.storage.id.HashSlot;
import io.starling.storage.id.NodeId;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.id.proto.LayoutProto.KeyGroup;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class LayoutLawsTest {
  private static final List<NodeId> MEMBERS = List.of(new NodeId(1, 1));
  private static final List<String> PREFIXES = List.of("a", "a:", "b:", "c:1", "d");
  static final List<String> KEYS =
      IntStream.range(0, 200).mapToObj(i -> "abcde".charAt(i % 5) + ":" + i).toList();

  static LayoutOrders orders(SegmentLayout layout) {
    return new LayoutOrders(layout, 0, "test");
  }

  static int owner(SegmentLayout layout, String key) {
    return layout.segmentOfKey(key.getBytes(UTF_8));
  }

  private static LayoutChange step(SegmentLayout layout, Random random) {
    List<LayoutTask> tasks = LayoutTask.all(layout);
    LayoutTask task = tasks.get(random.nextInt(tasks.size()));
    LayoutTask.Stretch next = task.next();
    return next.target() == layout.segmentCount()
        ? new LayoutDraft(layout).addSegment().done()
        : task.advance(
            Math.min(next.endSlot(), next.keys().getFirstSlot() + 1 + random.nextInt(6_000)), 0);
  }

  static LayoutChange anyChange(SegmentLayout layout, Random random) {
    if (!LayoutTask.all(layout).isEmpty() && random.nextInt(4) > 0) {
      return step(layout, random);
    }
    ByteString prefix = ByteString.copyFromUtf8(PREFIXES.get(random.nextInt(PREFIXES.size())));
    int segment = random.nextInt(layout.segmentCount());
    try {
      return switch (random.nextInt(5)) {
        case 0 -> orders(layout).addGroup(prefix, false);
        case 1 -> orders(layout).removeGroup(prefix, false);
        case 2 ->
            orders(layout)
                .split(
                    new SegmentLayout.Range(
                        random.nextInt(HashSlot.COUNT), HashSlot.COUNT, segment),
                    0.5,
                    MEMBERS);
        case 3 -> orders(layout).merge(segment, random.nextInt(layout.segmentCount()));
        default -> orders(layout).cancel(segment);
      };
    } catch (RefusedException refused) {
      return new LayoutDraft(layout).done();
    }
  }

  static SegmentLayout finished(LayoutChange order) {
    SegmentLayout layout = order.next();
    Random random = new Random(1);
    for (int steps = 0; !LayoutTask.all(layout).isEmpty(); steps++) {
      assertTrue(steps < 1_000, "a task does not end");
      layout = step(layout, random).next();
    }
    return layout;
  }

  @Property(tries = 40)
  void onlyTheKeysOfATransferChangeTheirOwnerAndTagsStayTogether(@ForAll long seed) {
    Random random = new Random(seed);
    LayoutChange change = new LayoutDraft(new SegmentLayout(1 << random.nextInt(3))).done();
    for (int i = 0; i < 60; i++) {
      change = anyChange(change.next(), random);
      for (String key : KEYS) {
        assertEquals(owner(change.next(), key), owner(change.next(), "d{" + key + "}x"));
        if (owner(change.before(), key) != owner(change.next(), key)) {
          assertCarries(change, key);
        }
      }
    }
    assertEquals(List.of(), LayoutTask.all(finished(change)));
  }

  private static void assertCarries(LayoutChange change, String key) {
    LayoutChange.Transfer transfer = change.transfer();
    int slot = HashSlot.of(key.getBytes(UTF_8));
    assertEquals(transfer.source(), owner(change.before(), key));
    assertEquals(transfer.target(), owner(change.next(), key));
    assertTrue(change.participants().containsAll(List.of(0, transfer.source(), transfer.target())));
    assertTrue(slot >= transfer.keys().getFirstSlot() && slot < transfer.keys().getEndSlot());
    assertTrue(key.startsWith(transfer.keys().getPrefix().toStringUtf8()));
  }

  @Property(tries = 20)
  void aKeyIsInTheGroupWhosePrefixItHas(@ForAll long seed) {
    List<String> prefixes =
        new Random(seed)
            .ints(0, 1_200)
            .distinct()
            .limit(LayoutOrders.GROUPS_MAX)
            .mapToObj(i -> i + ":")
            .toList();
    SegmentLayout layout = new SegmentLayout(1);
    for (String prefix : prefixes) {
      layout = orders(layout).addGroup(ByteString.copyFromUtf8(prefix), false).next();
    }
    for (int i = 0; i < 1_200; i++) {
      KeyGroup group = layout.groupOf((i + ":job").getBytes(UTF_8));
      assertEquals(
          prefixes.contains(i + ":") ? i + ":" : null,
          group == null ? null : group.getPrefix().toStringUtf8());
      assertNull(layout.groupOf(("{" + i + "}:").getBytes(UTF_8)));
    }
  }

  @Example
  void aFormedGroupHasAllKeysOfItsPrefixAndNoOthers() {
    SegmentLayout founding = new SegmentLayout(16);
    SegmentLayout grouped =
        finished(orders(founding).addGroup(ByteString.copyFromUtf8("b:"), false));
    SegmentLayout read = SegmentLayout.ofText(grouped.toText());

    KEYS.forEach(
        key -> assertEquals(key.startsWith("b:") ? 15 : owner(founding, key), owner(read, key)));
  }

  @Example
  void aSplitReusesTheSegmentThatAMergeHasEmptied() {
    SegmentLayout merged = finished(orders(new SegmentLayout(2)).merge(1, 0));
    SegmentLayout split =
        finished(orders(merged).split(new SegmentLayout.Range(100, 200, 0), 0.5, MEMBERS));

    assertEquals(2, split.segmentCount());
    assertEquals(List.of(new SegmentLayout.Range(100, 200, 1)), split.rangesOf(1));
  }

  @Example
  void aSplitLeavesAnOversizedSlotWhereItIs() {
    SegmentLayout merged = finished(orders(new SegmentLayout(2)).merge(1, 0));
    SegmentLayout ordered =
        orders(merged).split(new SegmentLayout.Range(100, 200, 0), 0.5, MEMBERS).next();

    SegmentLayout split = finished(LayoutTask.all(ordered).getFirst().avoid(100, 0));

    assertEquals(List.of(new SegmentLayout.Range(101, 200, 1)), split.rangesOf(1));
  }

  @Example
  void aCancelledSplitLeavesItsFirstConfigurationToTheNext() {
    SegmentLayout ordered =
        orders(new SegmentLayout(2)).split(new SegmentLayout.Range(0, 100, 0), 0.5, MEMBERS).next();
    SegmentLayout cancelled = orders(ordered).cancel(0).next();
    LayoutChange again =
        orders(cancelled)
            .split(new SegmentLayout.Range(9_000, 9_100, 1), 0.5, List.of(new NodeId(2, 2)));

    assertEquals(List.of(), LayoutTask.all(cancelled));
    // Release 0.3.0 creates no segment that is the target of a move.
    assertEquals(2, cancelled.state().getMoves(0).getTarget());
    assertEquals(ordered.state().getNextMembersList(), again.next().state().getNextMembersList());
    assertEquals(0, finished(again).state().getMovesCount());
  }

  @Example
  void aSplitPassesOverASpareThatIsNotUsable() {
    SegmentLayout merged = finished(orders(new SegmentLayout(2)).merge(1, 0));
    LayoutChange split =
        orders(merged).split(new SegmentLayout.Range(0, 100, 0), 0.5, MEMBERS, spare -> false);

    assertEquals(List.of(new SegmentLayout.Range(0, 100, 2)), finished(split).rangesOf(2));
  }

  @Example
  void oneCancellationRemovesAllGroupsThatAHomeIsForming() {
    List<ByteString> prefixes =
        List.of(ByteString.copyFromUtf8("a:"), ByteString.copyFromUtf8("b:"));
    SegmentLayout forming = orders(new SegmentLayout(2)).addGroups(prefixes, 1, true).next();
    SegmentLayout cancelled = finished(orders(forming).cancel(1));

    assertEquals(0, cancelled.state().getGroupsCount());
    assertEquals(prefixes.reversed(), cancelled.state().getDeclinedList());
  }

  @Example
  void aCancelledRemovalStaysUntilItIsOrderedAgain() {
    ByteString prefix = ByteString.copyFromUtf8("b:");
    SegmentLayout grouped = finished(orders(new SegmentLayout(2)).addGroup(prefix, false));
    SegmentLayout cancelled =
        orders(orders(grouped).removeGroup(prefix, true).next()).cancel(1).next();

    assertEquals(List.of(), LayoutTask.all(cancelled));
    assertEquals(0, finished(orders(cancelled).removeGroup(prefix, true)).state().getGroupsCount());
  }

  @Example
  void aPrefixThatAnOperatorHasRemovedIsNotLearnedAgain() {
    ByteString prefix = ByteString.copyFromUtf8("b:");
    SegmentLayout grouped = finished(orders(new SegmentLayout(2)).addGroup(prefix, true));
    SegmentLayout removed = finished(orders(grouped).removeGroup(prefix, true));

    assertThrows(RefusedException.class, () -> orders(removed).addGroup(prefix, true));
    assertEquals(1, orders(removed).addGroup(prefix, false).next().state().getGroupsCount());
  }
}
