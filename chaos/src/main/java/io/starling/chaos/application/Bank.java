package io.starling.chaos.application;

import io.starling.chaos.application.ApplicationClient.Fate;
import io.starling.chaos.application.ApplicationClient.Request;
import io.starling.chaos.application.ApplicationClient.Response;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Moves money between strings, hash fields and lists of cheques in different segments. Only
 * deposits, which are plain commands on the same keys, change the total. Every read of all keys
 * must therefore sum to a whole number of deposits: at least those known before it, at most those
 * sent.
 */
public final class Bank extends Application {
  private static final int ACCOUNTS = 4;
  private static final int AMOUNT_MAX = 1_000;

  /** Too large for parts of transfers to add up to it. */
  private static final long DEPOSIT = 1_000_000_000;

  private final int fields;
  private final AtomicLongArray lastSeen = new AtomicLongArray(ACCOUNTS);
  private final AtomicLong cheques = new AtomicLong();
  private final AtomicLong depositsPossible = new AtomicLong();
  private final AtomicLong depositsAcknowledged = new AtomicLong();
  private final AtomicLong depositsRead = new AtomicLong();

  /**
   * @param prefix of all keys, without a hash tag
   * @param fields of each hash, and the most cheques
   */
  public Bank(String prefix, int fields) {
    super(prefix);
    this.fields = fields;
  }

  @Override
  public String busyKey() {
    return tag + "account0";
  }

  @Override
  public void step(ApplicationClient client, RandomGenerator random, Runnable done) {
    switch (random.nextInt(8)) {
      case 0, 1 -> client.send(readAll(), recording(totalCheck(), done));
      case 2 -> deposit(client, random, done);
      case 3 -> transferIfUnchanged(client, random, done);
      case 4 -> client.send(moveCheque(random), recording(response -> {}, done));
      default -> client.send(transfer(random), recording(response -> {}, done));
    }
  }

  private Request transfer(RandomGenerator random) {
    int first = random.nextInt(1, AMOUNT_MAX);
    int second = random.nextInt(1, AMOUNT_MAX);
    return random.nextBoolean()
        ? Request.of(tag, credit(-first, random), credit(first, random))
        : Request.of(
            tag, credit(-first - second, random), credit(first, random), credit(second, random));
  }

  private String credit(long amount, RandomGenerator random) {
    if (random.nextInt(4) == 0 && cheques.incrementAndGet() <= fields) {
      return "RPUSH @cheques" + random.nextInt(2) + " " + amount;
    }
    return random.nextBoolean()
        ? "INCRBY @account" + random.nextInt(ACCOUNTS) + " " + amount
        : "HINCRBY @branch"
            + random.nextInt(2)
            + " account"
            + random.nextInt(fields)
            + " "
            + amount;
  }

  private Request moveCheque(RandomGenerator random) {
    int from = random.nextInt(2);
    return Request.of(tag, "LMOVE @cheques" + from + " @cheques" + (1 - from) + " LEFT RIGHT");
  }

  /**
   * The client computes the new balance, so a change that the condition misses alters the total.
   */
  private void transferIfUnchanged(
      ApplicationClient client, RandomGenerator random, Runnable done) {
    int account = random.nextInt(ACCOUNTS);
    int amount = random.nextInt(1, AMOUNT_MAX);
    long balance = lastSeen.get(account);
    String key = tag + "account" + account;
    client.sendIfEquals(
        key,
        Long.toString(balance),
        Request.of(tag, "SET " + key + " " + (balance - amount), credit(amount, random)),
        recording(response -> {}, done));
  }

  private void deposit(ApplicationClient client, RandomGenerator random, Runnable done) {
    depositsPossible.incrementAndGet();
    client.send(Request.of(tag, credit(DEPOSIT, random)), recording(this::deposited, done));
  }

  private void deposited(Response response) {
    if (response.isApplied()) {
      depositsAcknowledged.incrementAndGet();
    } else if (response.fate() == Fate.NOT_APPLIED) {
      depositsPossible.decrementAndGet();
    }
  }

  @Override
  public void audit(ApplicationClient client, Consumer<Boolean> succeeded) {
    client.send(readAll(), auditing(totalCheck(), succeeded));
  }

  private Request readAll() {
    return Request.of(
        tag,
        "MGET @account0 @account1 @account2 @account3",
        "HVALS @branch0",
        "HVALS @branch1",
        "LRANGE @cheques0 0 -1",
        "LRANGE @cheques1 0 -1");
  }

  /** The check for a read that is about to be sent. */
  private Consumer<Response> totalCheck() {
    long depositsMin = Math.max(depositsAcknowledged.get(), depositsRead.get());
    return read -> {
      if (read.isApplied()) {
        check(read.values(), depositsMin);
      }
    };
  }

  private void check(List<String> values, long depositsMin) {
    long[] balances =
        values.stream().mapToLong(value -> value.isEmpty() ? 0 : Long.parseLong(value)).toArray();
    for (int account = 0; account < ACCOUNTS; account++) {
      lastSeen.set(account, balances[account]);
    }
    long total = Arrays.stream(balances).sum();
    long deposits = total / DEPOSIT;
    long depositsMax = depositsPossible.get();
    if (total % DEPOSIT != 0 || deposits < depositsMin || deposits > depositsMax) {
      violated(
          "the balances sum to "
              + total
              + " after "
              + depositsMin
              + " to "
              + depositsMax
              + " deposits of "
              + DEPOSIT);
    }
    depositsRead.accumulateAndGet(deposits, Math::max);
  }
}
