package io.starling.node.client;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.chains.ChainSampler;
import io.starling.node.chains.Transition;
import io.starling.node.client.connection.PortMode;
import io.starling.node.client.connection.Session;
import io.starling.node.client.keys.AnyKeyRouting;
import io.starling.node.client.limits.ConnectionSettings;
import io.starling.node.client.limits.Credentials;
import io.starling.node.command.table.CommandTable;
import io.starling.node.routing.ConnectionOrder;
import io.starling.node.routing.Levels;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MultiKeyCoAccessTest {
  private final SplittableRandom random = new SplittableRandom(1);

  private List<Transition<Integer>> relatedAfterMgets(Supplier<Stream<String>> keys) {
    ChainSampler sampler = new ChainSampler();
    Session session =
        new Session(
            1,
            ConnectionSettings.of(TestPort.LIMITS, Credentials.OPEN, true, Levels.DEFAULT),
            new ConnectionOrder((request, reply) -> {}, new FakeNode().layouts(), Runnable::run),
            sampler,
            Runnable::run,
            0);
    AnyKeyRouting routing = new FakeNode().routing();
    for (int i = 0; i < 10_000; i++) {
      List<byte[]> arguments =
          Stream.concat(Stream.of("mget"), keys.get())
              .map(word -> word.getBytes(US_ASCII))
              .toList();
      routing.submit(CommandTable.find(arguments.getFirst()), arguments, session, reply -> {});
    }
    return sampler.endSecond().segments();
  }

  @Test
  void randomKeysDoNotRelateNeighbouringSegments() {
    assertEquals(List.of(), relatedAfterMgets(() -> random.ints(10).mapToObj(i -> "key:" + i)));
  }

  @Test
  void keysThatAreReadTogetherRelateTheirSegments() {
    Transition<Integer> top =
        Transition.merge(
                relatedAfterMgets(() -> Stream.of("a", "b", "key:" + random.nextInt())).stream(), 1)
            .getFirst();
    assertEquals(List.of(15, 3), List.of(top.first(), top.second()));
  }

  @Test
  void transactionsRelateTheirSegments() throws IOException {
    try (TestPort port = new TestPort();
        RawClient client = port.connect(PortMode.PLAIN)) {
      for (int i = 0; i < 3_000; i++) {
        client.send("SUNION a b key:" + random.nextInt() + "\r\n");
        client.readLine();
      }
      Transition<Integer> top = Transition.merge(port.chains().segments().stream(), 1).getFirst();
      assertEquals(List.of(15, 3), List.of(top.first(), top.second()));
    }
  }
}
