package io.starling.node.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.Words;
import io.starling.node.command.reply.Reply;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class HotKeysTest {
  private static final int SEGMENT = 5;

  private final HotKeys hotKeys = new HotKeys();
  private final DemandMeter meter = new DemandMeter(SEGMENT, hotKeys);

  private static List<byte[]> request(String name, String key) {
    return List.of(
        name.getBytes(StandardCharsets.US_ASCII), key.getBytes(StandardCharsets.US_ASCII));
  }

  private void read(String key, int times) {
    List<byte[]> request = request("GET", key);
    for (int i = 0; i < times; i++) {
      meter.served(request, Reply.NIL, false);
    }
  }

  private void write(String key, int times) {
    List<byte[]> request = request("DEL", key);
    for (int i = 0; i < times; i++) {
      meter.served(request, Reply.NIL, true);
    }
  }

  private void seconds(int count, Runnable each) {
    for (int i = 0; i < count; i++) {
      each.run();
      hotKeys.letSecondPass();
    }
  }

  private static String name(HotKey key) {
    return new String(key.key(), StandardCharsets.US_ASCII);
  }

  @Property(tries = 50)
  void knowsWhichPartIsOnTheBusiestKey(
      @ForAll @IntRange(min = 10, max = 100) int percent, @ForAll long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    HotKeys fresh = new HotKeys();
    DemandMeter busy = new DemandMeter(SEGMENT, fresh);
    for (int second = 0; second < 30; second++) {
      for (int i = 0; i < 3_000; i++) {
        String key = random.nextInt(100) < percent ? "hot" : "k" + random.nextInt(100_000);
        busy.served(request("GET", key), Reply.NIL, false);
      }
      fresh.letSecondPass();
    }
    double share = fresh.keyShares(SEGMENT).hottest();
    assertEquals(percent / 100.0, share, 0.08, "of " + percent + " %");
    assertEquals("hot", name(fresh.hottest().get(0)));
  }

  @Example
  void saysNothingOfAFewCommands() {
    seconds(20, () -> read("k", 10));
    assertEquals(0, hotKeys.keyShares(SEGMENT).hottest());
    assertEquals(0, hotKeys.keyShares(SEGMENT + 100).hottest());
  }

  @Example
  void isNotMisledByARhythm() {
    seconds(
        30,
        () -> {
          for (int i = 0; i < 200; i++) {
            read("hot", 1);
            for (int other = 0; other < 15; other++) {
              read("k" + i + other, 1);
            }
          }
        });
    assertTrue(hotKeys.keyShares(SEGMENT).hottest() < 0.15, () -> "" + hotKeys.hottest());
  }

  @Example
  void countsReadsAndWritesOfAKeyByThemselves() {
    seconds(
        60,
        () -> {
          read("both", 2_000);
          write("both", 1_000);
          write("other", 1_000);
        });
    HotKey both = hotKeys.hottest().get(0);
    assertEquals("both", name(both));
    assertEquals(2_000, both.readsPerSecond(), 300);
    assertEquals(1_000, both.writesPerSecond(), 300);
    assertEquals(0.75, both.share(), 0.1);
    assertEquals(0, hotKeys.hottest().get(1).readsPerSecond());
  }

  @Example
  void findsAFewWritesBesideManyReads() {
    SplittableRandom random = new SplittableRandom(7);
    seconds(
        30,
        () -> {
          for (int i = 0; i < 20_000; i++) {
            read("k" + random.nextInt(300), 1);
          }
          write("written", 200);
        });
    assertTrue(hotKeys.hottest().stream().anyMatch(key -> name(key).equals("written")));
  }

  @Example
  void tellsARisingKeyFromAnUsualOne() {
    seconds(300, () -> read("usual", 1_000));
    seconds(
        15,
        () -> {
          read("usual", 1_000);
          read("rising", 1_000);
        });
    for (HotKey key : hotKeys.hottest()) {
      double growth = key.perSecond() / key.usualPerSecond();
      boolean rises = name(key).equals("rising");
      assertTrue(rises ? growth > 5 : growth < 1.5, name(key) + " has grown " + growth + " times");
    }
    assertEquals(2, hotKeys.hottest().size());
    KeyShares shares = hotKeys.keyShares(SEGMENT);
    assertEquals(0.5, shares.hottest(), 0.1);
    assertEquals(0.95, shares.soon(), 0.1, "the rising one leaves the other behind");
  }

  @Example
  void forgetsWhatWasHot() {
    seconds(30, () -> read("hot", 1_000));
    assertEquals(1, hotKeys.keyShares(SEGMENT).hottest());
    int[] next = new int[1];
    seconds(
        60,
        () -> {
          for (int i = 0; i < 1_000; i++) {
            read("k" + next[0]++, 1);
          }
        });
    assertTrue(hotKeys.keyShares(SEGMENT).hottest() < 0.1, () -> "" + hotKeys.hottest());
    assertFalse(hotKeys.hottest().stream().anyMatch(key -> name(key).equals("hot")));
  }

  @Test
  void samplesTheKeyWhereverTheCommandHasIt() {
    List<byte[]> request = Words.of("LMPOP", "1", "queue", "LEFT");
    seconds(
        5, () -> IntStream.range(0, 10_000).forEach(i -> meter.served(request, Reply.NIL, true)));
    assertEquals(List.of("queue"), hotKeys.hottest().stream().map(HotKeysTest::name).toList());
  }
}
