package io.starling.chaos.benchmark.comparison;

import io.starling.chaos.harness.process.Address;
import io.starling.chaos.harness.process.ClientPort;
import io.starling.chaos.harness.process.ClusterUnderTest;
import io.starling.chaos.harness.process.HostCommand;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * The {@code redis-benchmark} that comes with Redis. It is given a number of requests, not a time:
 * the number is what it did in so much time when it last had the task, or tried it.
 */
final class RedisBenchmark implements LoadTool {
  private static final int PROBE_OPERATIONS = 50_000;

  private static final String SEPARATOR = "\",\"";

  /** Servers that have just started may take several times as long as they will. */
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private static final String PLACEHOLDER = "__rand_int__";
  private static final int PLACEHOLDER_INTERVAL = 50;

  private final Address address;
  private final @Nullable String password;
  private final int keys;
  private final String value;
  private final Map<Task, Double> perSecond = new LinkedHashMap<>();

  /** Sends to the plain port of the first server. */
  RedisBenchmark(ClusterUnderTest servers, int keys, int valueBytes) {
    this.address = servers.addresses(ClientPort.ANY_KEY).getFirst();
    this.password = servers.password();
    this.keys = keys;
    this.value = valueTemplate(valueBytes);
  }

  /**
   * Random letters with placeholders, which the tool replaces with new numbers in each request.
   * Each one costs CPU time on the cores that the servers share, so there are few.
   */
  static String valueTemplate(int bytes) {
    StringBuilder value = new StringBuilder();
    new SplittableRandom(bytes).ints(bytes, 'a', 'z' + 1).forEach(value::appendCodePoint);
    for (int at = 0; at + PLACEHOLDER.length() <= bytes; at += PLACEHOLDER_INTERVAL) {
      value.replace(at, at + PLACEHOLDER.length(), PLACEHOLDER);
    }
    return value.toString();
  }

  @Override
  public String name() {
    return "redis-benchmark";
  }

  @Override
  public Outcome run(Task task, Duration duration) throws IOException {
    Double known = perSecond.get(task);
    double rate = known == null ? send(task, PROBE_OPERATIONS).perSecond() : known;
    long operations = Math.max((long) (rate * duration.toSeconds()), PROBE_OPERATIONS);
    Outcome outcome =
        parse(
            HostCommand.run(TIMEOUT.plus(duration.multipliedBy(2)), command(task, operations)),
            operations);
    perSecond.put(task, outcome.perSecond());
    return outcome;
  }

  /** Sends a fixed number of requests. */
  Outcome send(Task task, long operations) throws IOException {
    return parse(HostCommand.run(TIMEOUT, command(task, operations)), operations);
  }

  private String[] command(Task task, long operations) {
    List<String> command = new ArrayList<>(List.of("redis-benchmark", "--csv"));
    command.addAll(List.of("-h", address.host(), "-p", Integer.toString(address.port())));
    command.addAll(List.of("-n", Long.toString(operations), "-r", Integer.toString(keys)));
    command.addAll(List.of("-c", Integer.toString(task.clients())));
    command.addAll(List.of("-P", Integer.toString(task.pipeline())));
    if (password != null) {
      command.addAll(List.of("-a", password));
    }
    command.addAll(List.of(task.operation().name(), "key:" + PLACEHOLDER));
    if (task.operation() == Operation.SET) {
      command.add(value);
    }
    return command.toArray(String[]::new);
  }

  /**
   * Reads what it prints with {@code --csv}.
   *
   * @throws IOException if that has no columns of these names
   */
  static Outcome parse(String printed, long operations) throws IOException {
    Map<String, String> columns = columns(printed);
    try {
      return new Outcome(
          operations,
          Double.parseDouble(columns.getOrDefault("rps", "")),
          Double.parseDouble(columns.getOrDefault("p50_latency_ms", "")),
          Double.parseDouble(columns.getOrDefault("p99_latency_ms", "")));
    } catch (NumberFormatException e) {
      throw new IOException(
          "redis-benchmark 7 or later is required; unexpected output: " + printed, e);
    }
  }

  private static Map<String, String> columns(String printed) {
    List<String> rows = printed.lines().filter(line -> line.startsWith("\"")).toList();
    Map<String, String> columns = new LinkedHashMap<>();
    if (rows.size() == 2) {
      List<String> names = cells(rows.get(0));
      List<String> cells = cells(rows.get(1));
      for (int i = 0; i < Math.min(names.size(), cells.size()); i++) {
        columns.put(names.get(i), cells.get(i));
      }
    }
    return columns;
  }

  private static List<String> cells(String row) {
    String inner = row.strip();
    return List.of(inner.substring(1, inner.length() - 1).split(SEPARATOR, -1));
  }
}
