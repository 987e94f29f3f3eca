package io.starling.node.control.balance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.gossip.agreement.Configuration;
import io.starling.storage.id.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SegmentCountsTest {
  @Test
  void equalsAFullRecountAsSegmentsAppearChangeAndDisappear() {
    SplittableRandom random = new SplittableRandom(1);
    World world = new World(4);
    SegmentCounts counts = new SegmentCounts();
    Collection<Configuration> all = world.configurations.values();
    for (int step = 1; step <= 500; step++) {
      int primary = random.nextInt(1, 5);
      world.place(random.nextInt(16), step, 0, primary, primary, random.nextInt(1, 5));
      world.configurations.remove(random.nextInt(48));

      counts.update(all);

      for (NodeId node : world.nodes) {
        assertEquals(
            all.stream().filter(each -> each.hasMember(node)).count(), counts.copies(node));
        assertEquals(
            all.stream().filter(each -> each.primary().equals(node)).count(), counts.roles(node));
      }
      assertEquals(
          all.stream().mapToInt(each -> each.members().size()).sum(), counts.totalCopies());
      assertEquals(
          all.stream().filter(each -> each.primary().equals(World.id(1))).toList(),
          List.copyOf(counts.led(World.id(1))));
    }
  }
}
