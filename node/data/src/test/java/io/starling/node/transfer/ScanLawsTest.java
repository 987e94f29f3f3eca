package io.starling.node.transfer;

import static io.starling.node.transfer.LayoutLawsTest.KEYS;
import static io.starling.node.transfer.LayoutLawsTest.anyChange;
import static io.starling.node.transfer.LayoutLawsTest.finished;
import static io.starling.node.transfer.LayoutLawsTest.orders;
import static io.starling.node.transfer.LayoutLawsTest.owner;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.starling.antientropy.merkle.ScanOrder;
import io.starling.node.command.keyspace.ScanCursor;
import io.starling.node.command.keyspace.ScanCursor.Pass;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.id.proto.LayoutProto.Layout;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/** A cursor on a model of the keyspace, in which each call reads a quarter of a segment. */
class ScanLawsTest {
  private static final long QUARTER = ScanOrder.END / 4;

  private static final class Scan {
    private final List<String> returned = new ArrayList<>();
    private final int featureLevel;
    private String cursor = "0";

    Scan(int featureLevel) {
      this.featureLevel = featureLevel;
    }

    /** Returns whether the scan goes on. A node whose layout is refused learns the actual one. */
    boolean call(SegmentLayout known, SegmentLayout actual) {
      ScanCursor at = ScanCursor.parse(cursor.getBytes(UTF_8), known, featureLevel).orElseThrow();
      assertTrue(
          featureLevel >= FeatureLevel.RESILIENT || at.pass() == Pass.ONLY,
          "release 0.3.0 knows no other pass");
      if (actual.generation(at.segment()) > known.version()) {
        return call(actual, actual);
      }
      long from = at.placeToAsk(known);
      long end = (from / QUARTER + 1) * QUARTER;
      for (int i = 0; i < KEYS.size(); i++) {
        long place = ScanOrder.END / KEYS.size() * i;
        if (owner(actual, KEYS.get(i)) == at.segment() && place >= from && place < end) {
          returned.add(KEYS.get(i));
        }
      }
      ScanCursor next = at.after(end % ScanOrder.END, known);
      cursor = next == null ? "0" : next.format(known);
      assertTrue(Long.parseLong(cursor) < 1L << 53);
      assertEquals(next == null, cursor.equals("0"));
      return next != null;
    }
  }

  private static ScanCursor parse(String text, SegmentLayout layout) {
    return ScanCursor.parse(text.getBytes(UTF_8), layout, FeatureLevel.LATEST).orElseThrow();
  }

  @Property(tries = 300)
  void aScanMeetsEveryKeyWhateverChangesAndHoweverNodesLag(
      @ForAll long seed, @ForAll boolean withEarlierRelease, @ForAll boolean finalized) {
    Random random = new Random(seed);
    List<SegmentLayout> history = new ArrayList<>(List.of(new SegmentLayout(4)));
    Scan scan = new Scan(finalized ? FeatureLevel.RESILIENT : FeatureLevel.ELASTIC);
    int busyCalls = random.nextInt(60);
    int calls = 0;
    do {
      assertTrue(calls++ < 1_000, "the scan does not end");
      for (int i = random.nextInt(6) - 3; calls < busyCalls && i > 0; i--) {
        SegmentLayout next = anyChange(history.getLast(), random).next();
        history.add(
            withEarlierRelease && random.nextBoolean()
                ? asByEarlierRelease(history.getLast(), next)
                : next);
      }
    } while (scan.call(history.get(random.nextInt(history.size())), history.getLast()));

    assertEquals(Set.copyOf(KEYS), Set.copyOf(scan.returned));
  }

  /** Release 0.3.0 keeps the fields that it does not know. */
  private static SegmentLayout asByEarlierRelease(SegmentLayout before, SegmentLayout next) {
    return new SegmentLayout(
        next.state().toBuilder()
            .setLastRelayedDescent(before.state().getLastRelayedDescent())
            .setRelayedAsOf(before.state().getRelayedAsOf())
            .build());
  }

  @Example
  void aScanEndsDuringAMerge() {
    assertEndsDuringTheTask(orders(new SegmentLayout(4)).merge(3, 1).next());
  }

  @Example
  void aScanEndsDuringTheRemovalOfAGroup() {
    ByteString prefix = ByteString.copyFromUtf8("b:");
    SegmentLayout grouped = finished(orders(new SegmentLayout(4)).addGroup(prefix, false));

    assertEndsDuringTheTask(orders(grouped).removeGroup(prefix, false).next());
  }

  private static void assertEndsDuringTheTask(SegmentLayout ordered) {
    SegmentLayout layout = ordered;
    Scan scan = new Scan(FeatureLevel.RESILIENT);
    do {
      assertFalse(LayoutTask.all(layout).isEmpty(), "the task has ended first");
      LayoutTask task = LayoutTask.all(layout).getFirst();
      layout = task.advance(task.next().keys().getFirstSlot() + 64, 0).next();
    } while (scan.call(layout, layout));

    assertEquals(Set.copyOf(KEYS), Set.copyOf(scan.returned));
    assertTrue(scan.returned.size() < 1.5 * KEYS.size(), scan.returned.size() + " keys");
  }

  @Property
  void onlyLaterDescentsCallForASecondPassHoweverManyThereAre(
      @ForAll @IntRange(max = 100_000_000) int before,
      @ForAll @IntRange(min = 1, max = 500_000) int between) {
    String text =
        new ScanCursor(3, 1L << 31, Pass.ONLY, before).format(withDescents(before, before));

    assertEquals(
        new ScanCursor(3, 1L << 31, Pass.ONLY, before + between),
        parse(text, withDescents(before + between, before)));
    assertEquals(
        new ScanCursor(3, 1L << 31, Pass.FIRST, before),
        parse(text, withDescents(before + between, before + 1)));
  }

  @Example
  void aScanGoesBackAtOnceBeforeItsCountWouldWrap() {
    String text = new ScanCursor(3, 1L << 31, Pass.FIRST, 7).format(withDescents(8, 8));

    assertEquals(
        new ScanCursor(1, 0, Pass.FIRST, 1_000_000), parse(text, withDescents(1_000_000, 8)));
  }

  private static SegmentLayout withDescents(int all, int lastToSegmentOne) {
    return new SegmentLayout(
        Layout.newBuilder()
            .setFoundingSegments(8)
            .setDescents(all)
            .addAllLastDescents(List.of(0, lastToSegmentOne))
            .build());
  }
}
