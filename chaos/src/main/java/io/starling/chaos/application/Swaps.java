package io.starling.chaos.application;

import io.starling.chaos.application.ApplicationClient.Request;
import io.starling.chaos.application.ApplicationClient.Response;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Exchanges paged hashes between segments with RENAME, in a database of its own. Each hash records
 * the name that it was created with, and a set lists the names in use. Both must always be the same
 * names, even if a power loss has undone the latest exchanges.
 */
public final class Swaps extends Application {
  private static final int DATABASE = 3;
  private static final int BOXES = 6;
  private static final int FIELDS = 8;

  /**
   * @param prefix of all keys, without a hash tag
   */
  public Swaps(String prefix) {
    super(prefix);
  }

  @Override
  public String busyKey() {
    return tag + "names";
  }

  @Override
  public void step(ApplicationClient client, RandomGenerator random, Runnable done) {
    if (random.nextInt(4) == 0) {
      client.send(readAll(), recording(this::check, done));
    } else {
      client.send(swap(random), recording(response -> {}, done));
    }
  }

  private Request swap(RandomGenerator random) {
    int one = random.nextInt(BOXES);
    int other = (one + random.nextInt(1, BOXES)) % BOXES;
    return request(
        "SADD @names " + one + " " + other,
        "HSETNX " + box(one) + " origin " + one,
        "HSETNX " + box(other) + " origin " + other,
        "HINCRBY " + box(one) + " a-field-that-fills-pages-" + random.nextInt(FIELDS) + " 1",
        "RENAME " + box(one) + " @spare",
        "RENAME " + box(other) + " " + box(one),
        "RENAME @spare " + box(other));
  }

  private static String box(int number) {
    return "@" + number + "box";
  }

  @Override
  public void audit(ApplicationClient client, Consumer<Boolean> succeeded) {
    client.send(readAll(), auditing(this::check, succeeded));
  }

  /** The set decides which hashes are read. */
  private Request readAll() {
    return request("SORT_RO @names", "SORT_RO @names BY @*box->origin GET @*box->origin");
  }

  private Request request(String... commands) {
    return new Request(DATABASE, tag, false, List.of(commands));
  }

  private void check(Response read) {
    List<String> values = read.isApplied() ? read.values() : List.of();
    List<String> names = values.subList(0, values.size() / 2);
    List<String> origins = values.subList(names.size(), values.size());
    if (!names.equals(origins)) {
      violated("the hashes " + names + " have the origins " + origins);
    }
  }
}
