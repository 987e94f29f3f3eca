package io.starling.chaos.simulation.client;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.checker.LinearizabilityChecker;
import io.starling.chaos.checker.Operation;
import io.starling.chaos.checker.Outcome;
import io.starling.chaos.checker.Verdict;
import io.starling.chaos.simulation.cluster.Machine;
import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.chaos.simulation.scenario.Stage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Some appends are lost, later ones arrive, and the primary dies before it resends anything. */
class LostAppendTest {
  private static final int GROUPS = 100;

  private final List<Operation> history = new ArrayList<>();
  private final List<KeySlot> groups =
      IntStream.range(0, GROUPS)
          .mapToObj(group -> new KeySlot(KeyKind.GROUP, 0, "k" + group, "l" + group))
          .toList();
  private Stage stage;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void multiKeyCommandsStayAtomic(long seed) {
    stage =
        new Stage(
            seed,
            drawn -> Stage.isPlain(drawn, 3, 3) && drawn.replica().pendingWritesMax() > 4 * GROUPS,
            Sabotage.NONE);
    SplittableRandom random = new SplittableRandom(seed);
    Workload workload = new Workload(stage.cluster().character(), random);
    Function<KeySlot, Question> anyCommand = group -> workload.nextOn(group, group.use(), random);
    Duration oneWay = stage.cluster().character().turn().plusMillis(3);
    stage.open();
    stage.settle();
    askAboutEachGroup(anyCommand, Duration.ofSeconds(1));
    askAboutEachGroup(anyCommand, Duration.ofSeconds(1));

    Machine primary = stage.primary(0);
    stage.cut(List.of(primary), stage.backups(0));
    askAboutEachGroup(anyCommand, oneWay);
    stage.heal();
    askAboutEachGroup(anyCommand, oneWay);
    primary.crash();
    stage.pass(Duration.ofSeconds(5));
    askAboutEachGroup(group -> Workload.readTogether(group, group.use()), Duration.ofSeconds(1));

    assertTrue(history.getLast().happened(), "the new primary answers");
    Verdict verdict = new LinearizabilityChecker(1_000_000).check(history);
    assertInstanceOf(Verdict.Linearizable.class, verdict, verdict::toString);
  }

  private void askAboutEachGroup(Function<KeySlot, Question> questions, Duration wait) {
    for (KeySlot group : groups) {
      Question question = questions.apply(group);
      int index = history.size();
      long invokedAt = now();
      history.add(new Operation(index, invokedAt, invokedAt, question.call(), Outcome.UNKNOWN));
      stage
          .primary(0)
          .process()
          .evaluation()
          .submit(
              question.request(),
              reply ->
                  history.set(
                      index,
                      new Operation(
                          index, invokedAt, now(), question.call(), question.judge(reply))),
              refusal -> {});
    }
    stage.pass(wait);
  }

  private long now() {
    return stage.cluster().queue().nowNanos();
  }
}
