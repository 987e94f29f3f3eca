package io.starling.node.catalog.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.catalog.CatalogChange;
import io.starling.node.catalog.CatalogSnapshot;
import io.starling.node.catalog.Section;
import io.starling.node.command.argument.RefusedException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class CatalogStateTest {
  private static CatalogState write(
      CatalogState state, long writer, long micros, CatalogChange... changes) {
    CatalogSnapshot before = state.content(CatalogSnapshot.EMPTY);
    return state.write(before, before.with(List.of(changes)), new WriteStamp(micros, writer));
  }

  private static CatalogChange put(String name, int value) {
    return new CatalogChange.Put(Section.USERS, name, new byte[] {(byte) value});
  }

  private static CatalogChange delete(String name) {
    return new CatalogChange.Delete(Section.USERS, name);
  }

  private static CatalogState merge(CatalogState left, CatalogState right) {
    return left.merge(right.since(VersionVector.EMPTY));
  }

  private static Map<String, byte[]> users(CatalogState state) {
    return state.content(CatalogSnapshot.EMPTY).section(Section.USERS);
  }

  /** Three replicas after random writes and merges. */
  private static CatalogState[] replicas(long seed) {
    Random random = new Random(seed);
    CatalogState[] states = {CatalogState.EMPTY, CatalogState.EMPTY, CatalogState.EMPTY};
    for (int step = random.nextInt(30); step > 0; step--) {
      int at = random.nextInt(3);
      String name = "n" + random.nextInt(4);
      states[at] =
          switch (random.nextInt(4)) {
            case 0 -> merge(states[at], states[random.nextInt(3)]);
            case 1 -> write(states[at], at, random.nextInt(50), delete(name));
            default -> write(states[at], at, random.nextInt(50), put(name, step));
          };
    }
    return states;
  }

  @Property(tries = 500)
  void mergeIsCommutativeAssociativeAndIdempotent(@ForAll long seed) {
    CatalogState[] s = replicas(seed);
    assertEquals(merge(s[0], s[1]), merge(s[1], s[0]));
    assertEquals(merge(merge(s[0], s[1]), s[2]), merge(s[0], merge(s[1], s[2])));
    assertEquals(s[0], merge(s[0], s[0]));
  }

  @Property(tries = 500)
  void aDeltaHasTheEffectOfTheWholeState(@ForAll long seed) {
    CatalogState[] s = replicas(seed);
    CatalogState advanced = merge(s[0], s[2]);
    assertEquals(merge(advanced, s[1]), advanced.merge(s[1].since(s[0].seen())));
  }

  @Test
  void aDeletionWinsOverAnEarlierWriteThatItHadNotSeen() {
    CatalogState common = write(CatalogState.EMPTY, 1, 10, put("a", 1));
    assertEquals(
        Map.of(),
        users(merge(write(common, 1, 20, put("a", 2)), write(common, 2, 30, delete("a")))));
  }

  @Test
  void aDeletionOutlastsItsTombstone() {
    CatalogState absent = write(CatalogState.EMPTY, 1, 10, put("old", 1));
    CatalogState state = write(absent, 2, 0, delete("old"));
    state =
        write(
            state,
            2,
            0,
            IntStream.range(0, 3_000).mapToObj(i -> put("n" + i, i)).toArray(CatalogChange[]::new));
    state = write(state, 2, 0, new CatalogChange.Clear(Section.USERS));
    assertEquals(CatalogState.TOMBSTONES_MAX, state.entries().size());
    assertTrue(state.entries().stream().noneMatch(entry -> entry.name().equals("old")));
    assertEquals(Map.of(), users(merge(state, absent)));
    assertEquals(Map.of(), users(merge(absent, state)));
  }

  @Test
  void aSectionOverItsLimitMayShrinkButNotGrow() {
    CatalogSnapshot over =
        CatalogSnapshot.EMPTY.with(
            IntStream.range(0, 5_000).mapToObj(i -> put("n" + i, i)).toList());
    assertThrows(RefusedException.class, () -> over.withinLimits(List.of(put("more", 1))));
    assertEquals(
        4_999,
        over.withinLimits(List.of(put("n1", 7), delete("n2"))).section(Section.USERS).size());
  }
}
