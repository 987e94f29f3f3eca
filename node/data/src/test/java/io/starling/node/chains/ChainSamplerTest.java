package io.starling.node.chains;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.keypattern.KeyPatterns;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChainSamplerTest {
  private final ChainSampler sampler = new ChainSampler();
  private final ChainSampler.Connection client = sampler.connect();
  private final SplittableRandom random = new SplittableRandom(7);

  /** Runs 1,000 rounds a second. */
  private ChainSummary after(int seconds, Runnable round) {
    ChainSummary summary = ChainSummary.NONE;
    for (int second = 0; second < seconds; second++) {
      for (int i = 0; i < 1_000; i++) {
        round.run();
      }
      summary = sampler.endSecond();
    }
    return summary;
  }

  private void assertNeverFindsAnything(Runnable round) {
    for (int second = 0; second < 120; second++) {
      assertEquals(ChainSummary.NONE, after(1, round), "second " + second);
    }
  }

  private void access(int... segments) {
    Arrays.stream(segments).forEach(client::accessed);
  }

  private void send(String command, String prefix) {
    client.command(command, (prefix + random.nextInt(100_000)).getBytes(US_ASCII));
  }

  /** Log-uniform, which approximates Zipf's law with exponent 1. */
  private int zipf(int count) {
    return (int) Math.pow(count + 1, random.nextDouble()) - 1;
  }

  private static <T> List<String> names(List<Transition<T>> found) {
    return found.stream().map(each -> each.first() + " > " + each.second()).sorted().toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {32, 256, 16_384})
  void findsAPairAndItsRateAmongOtherAccesses(int segments) {
    ChainSummary found =
        after(
            240,
            () -> {
              if (random.nextInt(10) == 0) {
                access(3, 17);
              }
              access(random.nextInt(segments));
            });
    assertEquals(List.of("3 > 17"), names(found.segments()));
    assertEquals(100, found.segments().getFirst().perSecond(), 20);
  }

  @Test
  void findsAPairThatIsAllTheTrafficAndForgetsItAfterwards() {
    assertEquals(List.of("1 > 2", "2 > 1"), names(after(60, () -> access(1, 2)).segments()));
    assertEquals(ChainSummary.NONE, after(180, () -> {}));
    assertEquals(ChainSummary.NONE, after(2_000, () -> {}));
  }

  @Test
  void aNewPairReplacesAnOldOne() {
    after(60, () -> access(1, 2, random.nextInt(256)));
    assertEquals(
        List.of("1 > 3"),
        names(after(300, () -> access(1, 3, random.nextInt(256))).segments()).stream()
            .filter(name -> name.startsWith("1 >"))
            .toList());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 4, 16, 256, 16_384})
  void findsNothingInUniformOrZipfTraffic(int segments) {
    assertNeverFindsAnything(() -> access(random.nextInt(segments), random.nextInt(segments)));
    assertNeverFindsAnything(() -> access(zipf(segments), zipf(segments)));
  }

  @Test
  void findsNothingWhenClientsHaveDifferentHotSegments() {
    List<ChainSampler.Connection> clients = Stream.generate(sampler::connect).limit(8).toList();
    assertNeverFindsAnything(() -> {
      for (int i = 0; i < clients.size(); i++) {
        clients.get(i).accessed(4 * i + zipf(4));
      }
    });
  }

  @Test
  void findsNothingWhenTheHotSegmentsChange() {
    assertNeverFindsAnything(() -> access(zipf(4), zipf(4)));
    assertNeverFindsAnything(() -> access(9 + zipf(4), 9 + zipf(4)));
  }

  @Test
  void neverPairsTheCommandsOfDifferentConnections() {
    ChainSampler.Connection other = sampler.connect();
    assertNeverFindsAnything(() -> {
      send("get", "user:");
      access(1);
      other.command("set", new byte[] {'k'});
      other.accessed(2);
    });
  }

  @Test
  void findsNothingInARandomMixOfCommands() {
    assertNeverFindsAnything(() -> send(random.nextInt(4) == 0 ? "set" : "get", "key:"));
  }

  @Test
  void namesChainsByTheOperatorsPatternOrElseTheShape() {
    sampler.usePatterns(KeyPatterns.parse("user:<user>"));
    ChainSummary found =
        after(
            240,
            () -> {
              send("get", "user:");
              send("set", "cart:");
              send("incr", "views:");
            });
    assertEquals(
        List.of(
            "GET user:<user> > SET cart:*",
            "INCR views:* > GET user:<user>",
            "SET cart:* > INCR views:*"),
        names(found.commands()));
    for (Transition<String> chain : found.commands()) {
      assertEquals(1_000, chain.perSecond(), 150);
      assertEquals(1, chain.share(), 0.01);
      assertEquals(1.0 / 3, chain.chance(), 0.1);
    }
  }
}
