package io.starling.chaos.simulation.seeds;

import io.starling.chaos.checker.Call;
import io.starling.chaos.checker.GeneratedHistory;
import io.starling.chaos.checker.LinearizabilityChecker;
import io.starling.chaos.checker.Operation;
import io.starling.chaos.checker.Outcome;
import io.starling.chaos.checker.Verdict;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code starling judge-speed}. */
@Command(
    name = "judge-speed",
    header = "Measure the speed of the linearizability checker.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "%nGenerates a correct history and checks it twice: unchanged, and with one wrong reply."
    },
    footer = "%nExit codes: 0 both verdicts correct, 1 a wrong verdict, 2 invalid arguments.")
public final class JudgeSpeedCommand implements Callable<Integer> {
  /** Keys that are written together, and for how long they are used, as {@code chaos} does it. */
  private static final int KEYS = 2;

  private static final int CALLS = 130;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--operations",
      paramLabel = "N",
      description = "Operations in the history. Default: ${DEFAULT-VALUE}.")
  private int operations = 1_000_000;

  @Option(
      names = "--clients",
      paramLabel = "N",
      description = "Concurrent clients per key. Default: ${DEFAULT-VALUE}.")
  private int clients = 4;

  @Option(
      names = "--unknown",
      paramLabel = "PERCENT",
      description = "Share of operations with an unknown outcome. Default: ${DEFAULT-VALUE}.")
  private int percentUnknown = 1;

  @Option(
      names = "--seed",
      paramLabel = "S",
      description = "Random seed. Default: ${DEFAULT-VALUE}.")
  private long seed = 1;

  @Override
  public Integer call() {
    List<Operation> history = history();
    long unknown =
        history.stream().filter(each -> each.outcome() instanceof Outcome.Unknown).count();
    say(
        String.format(
            Locale.ROOT,
            "%,d operations, %,d with unknown outcome, %d clients per key",
            operations,
            unknown,
            clients));
    boolean accepted = judge(history) instanceof Verdict.Linearizable;
    Operation last = history.getLast();
    long later = last.invokedAt() + 1_000_000;
    Outcome wrong = new Outcome.Returned("nobody wrote this");
    Call read = new Call.Read(last.keys().getFirst());
    history.add(new Operation(0, later, later, read, wrong));
    boolean refused = judge(history) instanceof Verdict.NotLinearizable;
    return accepted && refused ? 0 : 1;
  }

  private List<Operation> history() {
    SplittableRandom random = new SplittableRandom(seed);
    List<Operation> history = new ArrayList<>(operations);
    for (int made = 0; made < operations; made += CALLS) {
      int calls = Math.min(CALLS, operations - made);
      GeneratedHistory part = new GeneratedHistory(KEYS, clients, calls, percentUnknown);
      history.addAll(part.from(random, "{" + made / CALLS + "}"));
    }
    return history;
  }

  private Verdict judge(List<Operation> history) {
    long begunNanos = System.nanoTime();
    Verdict verdict = new LinearizabilityChecker().check(history);
    double seconds = (System.nanoTime() - begunNanos) / 1e9;
    String word =
        switch (verdict) {
          case Verdict.Linearizable fine -> "linearizable";
          case Verdict.NotLinearizable wrong -> "not linearizable";
          case Verdict.Undecided unclear -> "undecided";
        };
    say(
        String.format(
            Locale.ROOT,
            "%s: checked in %.1f s, %,.0f operations/s",
            word,
            seconds,
            operations / seconds));
    return verdict;
  }

  private void say(String line) {
    PrintWriter out = spec.commandLine().getOut();
    out.println(line);
    out.flush();
  }
}
