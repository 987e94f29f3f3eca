package io.starling.node.admin;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** What has taken most CPU time in about the last minute, the most expensive first. */
public record ExpenseReport(List<Expense> commands, List<Expense> keys, List<Expense> clients) {
  private static final int ROWS_MAX = 50;

  /**
   * @param name as text; for a client, its host and then its name
   */
  public record Expense(String name, double millisPerSecond) {}

  /** The most expensive names, each with its sum. */
  public static List<Expense> rank(Stream<Expense> expenses) {
    Map<String, Double> sums = new TreeMap<>();
    expenses.forEach(each -> sums.merge(each.name(), each.millisPerSecond(), Double::sum));
    return sums.entrySet().stream()
        .map(sum -> new Expense(sum.getKey(), sum.getValue()))
        .sorted(Comparator.comparingDouble(Expense::millisPerSecond).reversed())
        .limit(ROWS_MAX)
        .toList();
  }

  /** The sums over some nodes. */
  public static ExpenseReport merge(Collection<HotKeysReport> nodes) {
    List<ExpenseReport> parts =
        nodes.stream().map(HotKeysReport::expensive).filter(Objects::nonNull).toList();
    return new ExpenseReport(
        sum(parts, ExpenseReport::commands),
        sum(parts, ExpenseReport::keys),
        sum(parts, ExpenseReport::clients));
  }

  private static List<Expense> sum(
      List<ExpenseReport> parts, Function<ExpenseReport, List<Expense>> kind) {
    return rank(parts.stream().map(kind).flatMap(List::stream));
  }
}
