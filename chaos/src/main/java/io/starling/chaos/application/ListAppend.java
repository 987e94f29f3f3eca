package io.starling.chaos.application;

import io.starling.chaos.application.ApplicationClient.Request;
import io.starling.chaos.application.ApplicationClient.Response;
import io.starling.chaos.serializability.ListOperation;
import io.starling.chaos.serializability.ListOperation.Append;
import io.starling.chaos.serializability.ListOperation.Read;
import io.starling.chaos.serializability.ListTransaction;
import io.starling.chaos.serializability.ListTransaction.Status;
import io.starling.chaos.serializability.SerializabilityChecker;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Transactions and plain commands append unique elements to lists in different segments, and read
 * them. The audit checks that the history is strictly serializable. A full list is replaced by a
 * new one, which keeps reads short.
 */
public final class ListAppend extends Application {
  private static final int ACTIVE_LISTS = 5;
  private static final int OPERATIONS_MAX = 4;
  private static final int AUDITED_AT_ONCE = 32;

  private final int lengthMax;
  private final int[] activeLists = IntStream.range(0, ACTIVE_LISTS).toArray();
  private final int[] appendsSent = new int[ACTIVE_LISTS];
  private final List<ListTransaction> history = new ArrayList<>();
  private int lists = ACTIVE_LISTS;

  /**
   * @param prefix of all keys, without a hash tag
   * @param lengthMax the appends after which a list is replaced
   */
  public ListAppend(String prefix, int lengthMax) {
    super(prefix);
    this.lengthMax = lengthMax;
  }

  @Override
  public synchronized String busyKey() {
    return key(activeLists[0]);
  }

  private String key(int list) {
    return tag + "list" + list;
  }

  @Override
  public void step(ApplicationClient client, RandomGenerator random, Runnable done) {
    List<ListOperation> plan = plan(random);
    client.send(request(plan), recording(response -> add(plan, response), done));
  }

  private synchronized List<ListOperation> plan(RandomGenerator random) {
    boolean readOnly = random.nextInt(5) == 0;
    List<ListOperation> plan = new ArrayList<>();
    for (int left = 1 + random.nextInt(OPERATIONS_MAX); left > 0; left--) {
      int slot = random.nextInt(ACTIVE_LISTS);
      plan.add(readOnly || random.nextInt(3) == 0 ? read(activeLists[slot]) : append(slot));
    }
    return plan;
  }

  private ListOperation read(int list) {
    return new Read(key(list), List.of());
  }

  private ListOperation append(int slot) {
    if (appendsSent[slot] == lengthMax) {
      activeLists[slot] = lists++;
      appendsSent[slot] = 0;
    }
    appendsSent[slot]++;
    return new Append(
        key(activeLists[slot]), "element-" + activeLists[slot] + "-" + appendsSent[slot]);
  }

  /** Replies arrive flattened, so in a transaction LLEN tells where each list ends. */
  private Request request(List<ListOperation> plan) {
    List<String> commands = new ArrayList<>();
    for (ListOperation operation : plan) {
      if (operation instanceof Append append) {
        commands.add("RPUSH " + append.key() + " " + append.element());
      } else {
        if (plan.size() > 1) {
          commands.add("LLEN " + operation.key());
        }
        commands.add("LRANGE " + operation.key() + " 0 -1");
      }
    }
    return Request.of(tag, commands.toArray(String[]::new));
  }

  private void add(List<ListOperation> plan, Response response) {
    Status status =
        switch (response.fate()) {
          case APPLIED -> Status.COMMITTED;
          case NOT_APPLIED -> Status.ABORTED;
          case UNKNOWN -> Status.UNKNOWN;
        };
    List<ListOperation> operations = plan.stream().filter(Append.class::isInstance).toList();
    if (response.isApplied()) {
      try {
        operations = withResults(plan, response.values());
      } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
        violated(request(plan).commands() + " was answered with " + response.values());
      }
    }
    history.add(
        new ListTransaction(status, response.sentNanos(), response.endedNanos(), operations));
  }

  private static List<ListOperation> withResults(List<ListOperation> plan, List<String> values) {
    List<ListOperation> operations = new ArrayList<>();
    int next = 0;
    for (ListOperation operation : plan) {
      if (operation instanceof Append) {
        operations.add(operation);
        next++;
      } else {
        int length = plan.size() == 1 ? values.size() : Integer.parseInt(values.get(next++));
        // The history holds each element once for every read.
        operations.add(
            new Read(
                operation.key(),
                values.subList(next, next + length).stream().map(String::intern).toList()));
        next += length;
      }
    }
    if (next != values.size()) {
      throw new IllegalArgumentException("expected " + next + " values");
    }
    return operations;
  }

  @Override
  public void audit(ApplicationClient client, Consumer<Boolean> succeeded) {
    auditFrom(0, client, succeeded);
  }

  private void auditFrom(int first, ApplicationClient client, Consumer<Boolean> succeeded) {
    if (first >= lists) {
      SerializabilityChecker.check(history).ifPresent(anomaly -> violated(anomaly.toString()));
      succeeded.accept(true);
      return;
    }
    List<ListOperation> plan =
        IntStream.range(first, lists).limit(AUDITED_AT_ONCE).mapToObj(this::read).toList();
    client.send(
        request(plan),
        auditing(
            response -> add(plan, response),
            read -> {
              if (read) {
                auditFrom(first + plan.size(), client, succeeded);
              } else {
                succeeded.accept(false);
              }
            }));
  }
}
