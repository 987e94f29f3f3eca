package io.starling.node.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.starling.node.routing.Levels;
import io.starling.node.routing.Levels.ReadLevel;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.node.wire.ClusterFactsProto;
import io.starling.storage.id.ClusterId;
import io.starling.storage.id.HashSlot;
import io.starling.storage.id.SegmentLayout;
import java.nio.ByteBuffer;
import java.time.Duration;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

class ClusterMetadataTest {
  private static final int SEGMENT_BITS_MAX = 14;

  @Property(tries = 200)
  void readsWhatItWrote(
      @ForAll long high,
      @ForAll long low,
      @ForAll @IntRange(max = SEGMENT_BITS_MAX) int segmentBits,
      @ForAll @IntRange(min = 1) int leaseMillis,
      @ForAll @IntRange(min = 1, max = 7) int replicas,
      @ForAll WriteLevel write,
      @ForAll ReadLevel read) {
    ClusterMetadata facts =
        new ClusterMetadata(
            new ClusterId(high, low),
            new SegmentLayout(1 << segmentBits),
            Duration.ofMillis(leaseMillis),
            replicas,
            new Levels(write, read));
    assertEquals(facts, ClusterMetadata.decode(ByteBuffer.wrap(facts.encode())));
  }

  @Property(tries = 1_000)
  void refusesJunkInOneWayOnly(@ForAll byte[] junk) {
    try {
      ClusterMetadata facts = ClusterMetadata.decode(ByteBuffer.wrap(junk));
      assertEquals(HashSlot.COUNT % facts.layout().segmentCount(), 0);
    } catch (IllegalArgumentException refused) {
      // As it should be.
    }
  }

  @Example
  void aClusterThatNotedNoDefaultsHasThoseOfItsTime() {
    byte[] old =
        ClusterFactsProto.newBuilder()
            .setIdLow(1)
            .setSegments(4)
            .setLeaseMillis(600)
            .build()
            .toByteArray();
    ClusterMetadata facts = ClusterMetadata.decode(ByteBuffer.wrap(old));
    assertEquals(3, facts.replicas());
    assertEquals(Levels.DEFAULT, facts.levels());
  }

  @Example
  void refusesNothingAtAll() {
    assertThrows(
        IllegalArgumentException.class, () -> ClusterMetadata.decode(ByteBuffer.allocate(0)));
  }

  @Example
  void refusesALeaseWithoutLength() {
    SegmentLayout layout = new SegmentLayout(4);
    assertThrows(
        IllegalArgumentException.class,
        () -> new ClusterMetadata(new ClusterId(1, 2), layout, Duration.ZERO, 3, Levels.DEFAULT));
  }
}
