package io.starling.chaos.simulation.workload;

import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.Observation;
import io.starling.chaos.simulation.connection.SimulatedConnection;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lua scripts transfer between accounts, and sum them. Each is atomic and applied at most once
 * (I35), also if it reaches a key of another segment that it has not declared.
 */
final class ScriptedTransfers extends ConnectionWorkload {

  private static final int ACCOUNTS = 4;

  /** It computes the balances itself, so a write that comes between is lost. */
  private static final String TRANSFER =
      """
      local function add(account, amount)
        redis.call('SET', account, (tonumber(redis.call('GET', account)) or 0) + amount)
      end
      add(KEYS[1], -ARGV[1])
      add(KEYS[2] or ARGV[2], ARGV[1] + 1)
      return 1\
      """;

  private static final String SUM =
      """
      local total = 0
      for _, account in ipairs(KEYS) do
        total = total + (tonumber(redis.call('GET', account)) or 0)
      end
      return total\
      """;

  private final TransferTally tally = new TransferTally(Invariant.I35);
  private final List<String> accounts;

  ScriptedTransfers(Setup setup) {
    super(setup);
    this.accounts = IntStream.range(0, ACCOUNTS).mapToObj(i -> prefix + "account" + i).toList();
  }

  @Override
  void step(SimulatedConnection connection, SplittableRandom random, Runnable done) {
    if (random.nextInt(3) == 0) {
      sum(connection, succeeded -> done.run());
      return;
    }
    String from = accounts.get(random.nextInt(ACCOUNTS));
    String to = accounts.get(random.nextInt(ACCOUNTS));
    String amount = Long.toString(tally.begin(random));
    connection.call(
        random.nextBoolean()
            ? List.of("EVAL", TRANSFER, "2", from, to, amount)
            : List.of("EVAL", TRANSFER, "1", from, amount, to),
        response -> {
          tally.ended(response);
          done.run();
        });
  }

  private void sum(SimulatedConnection connection, Consumer<Boolean> succeeded) {
    LongConsumer check = tally.check("a script");
    connection.call(
        Stream.concat(Stream.of("EVAL_RO", SUM, Integer.toString(ACCOUNTS)), accounts.stream())
            .toList(),
        response -> {
          if (response.isApplied()) {
            check.accept(Long.parseLong(response.values().getFirst()));
            observed(Observation.SUM_BY_SCRIPT);
          }
          succeeded.accept(response.isApplied());
        });
  }

  @Override
  void audit(SimulatedConnection connection, Runnable done) {
    repeatUntilSuccess(succeeded -> sum(connection, succeeded), done);
  }
}
