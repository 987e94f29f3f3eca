package io.starling.chaos.serializability;

import io.starling.chaos.serializability.Anomaly.Kind;
import io.starling.chaos.serializability.ListOperation.Append;
import io.starling.chaos.serializability.ListOperation.Read;
import io.starling.chaos.serializability.ListTransaction.Status;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The accesses to one list. Its longest read gives the order of the appends. Transactions are named
 * by their index in the history.
 */
final class ListVersions {
  /** A read, and how many elements its transaction had appended to the list before it. */
  private record Observation(int reader, List<String> elements, int ownAppends) {
    /** The length of the list when the transaction began. */
    int lengthBefore() {
      return elements.size() - ownAppends;
    }
  }

  private final String key;
  private final List<ListTransaction> history;
  private final Map<String, Integer> writers = new LinkedHashMap<>();
  private final Map<Integer, List<String>> appends = new LinkedHashMap<>();
  private final List<Observation> reads = new ArrayList<>();
  private List<String> longest = List.of();
  private int longestReader;

  ListVersions(String key, List<ListTransaction> history) {
    this.key = key;
    this.history = history;
  }

  /** The operations of a transaction must be added in their order. */
  void add(int transaction, ListOperation operation) {
    switch (operation) {
      case Append append -> {
        if (writers.put(append.element(), transaction) != null) {
          throw new IllegalArgumentException("the history repeats " + append);
        }
        appends.computeIfAbsent(transaction, _ -> new ArrayList<>()).add(append.element());
      }
      case Read read -> {
        if (history.get(transaction).status() == Status.COMMITTED) {
          reads.add(new Observation(transaction, read.elements(), appendsOf(transaction).size()));
          if (read.elements().size() > longest.size()) {
            longest = read.elements();
            longestReader = transaction;
          }
        }
      }
    }
  }

  /** An anomaly that shows without the graph. The methods below require that there is none. */
  Optional<Anomaly> check() {
    return checkElements()
        .or(this::checkWholeAppends)
        .or(() -> reads.stream().flatMap(read -> checkRead(read).stream()).findFirst());
  }

  private Optional<Anomaly> checkElements() {
    Set<String> seen = new LinkedHashSet<>();
    for (String element : longest) {
      Integer writer = writers.get(element);
      if (writer == null) {
        return anomaly(Kind.UNWRITTEN_ELEMENT, "holds " + element, longestReader);
      }
      if (history.get(writer).status() == Status.ABORTED) {
        return anomaly(Kind.ABORTED_READ, "holds " + element, writer, longestReader);
      }
      if (!seen.add(element)) {
        return anomaly(Kind.DUPLICATE_APPEND, "repeats " + element, writer, longestReader);
      }
    }
    return Optional.empty();
  }

  private Optional<Anomaly> checkWholeAppends() {
    int position = 0;
    while (position < longest.size()) {
      int writer = writerAt(position);
      for (String element : appendsOf(writer)) {
        if (position < longest.size() && !longest.get(position).equals(element)) {
          return anomaly(
              Kind.PARTIAL_APPEND,
              "lacks " + element + " at index " + position,
              writer,
              longestReader);
        }
        position++;
      }
    }
    return Optional.empty();
  }

  private Optional<Anomaly> checkRead(Observation read) {
    List<String> elements = read.elements();
    for (int i = 0; i < elements.size(); i++) {
      if (!elements.get(i).equals(longest.get(i))) {
        return anomaly(
            Kind.INCOMPATIBLE_ORDER,
            "has both " + elements.get(i) + " and " + longest.get(i) + " at index " + i,
            read.reader(),
            longestReader);
      }
    }
    int before = read.lengthBefore();
    List<String> own = appendsOf(read.reader()).subList(0, read.ownAppends());
    if (before < 0
        || !elements.subList(before, elements.size()).equals(own)
        || (before > 0 && writerAt(before - 1) == read.reader())) {
      return anomaly(Kind.INTERNAL_READ, "contradicts its reader's appends", read.reader());
    }
    if (before > 0 && !appendsOf(writerAt(before - 1)).getLast().equals(longest.get(before - 1))) {
      return anomaly(
          Kind.INTERMEDIATE_READ,
          "ends at " + longest.get(before - 1),
          writerAt(before - 1),
          read.reader());
    }
    return Optional.empty();
  }

  /** The writer of each element that was read, in the order of the list. */
  List<Integer> observedWriters() {
    return IntStream.range(0, longest.size()).mapToObj(this::writerAt).toList();
  }

  /**
   * Adds the write-write, write-read and read-write dependencies among the applied transactions.
   */
  void addEdges(DependencyGraph graph, BitSet applied) {
    List<Integer> order = new ArrayList<>(observedWriters());
    Set<Integer> unobserved = new LinkedHashSet<>(appends.keySet());
    order.forEach(unobserved::remove);
    // Whoever read the last known version and then appended must be the next writer.
    for (Observation read : reads) {
      if (read.lengthBefore() == order.size() && unobserved.remove(read.reader())) {
        order.add(read.reader());
      }
    }
    int laterWriters = graph.addJunction();
    order.add(laterWriters);
    unobserved.stream().filter(applied::get).forEach(writer -> graph.add(laterWriters, writer, ""));
    for (int i = 1; i < order.size(); i++) {
      graph.add(order.get(i - 1), order.get(i), "ww: appended to " + key + " before");
    }
    for (Observation read : reads) {
      int before = read.lengthBefore();
      if (before > 0) {
        graph.add(
            order.get(before - 1), read.reader(), "wr: its append to " + key + " was read by");
      }
      graph.add(read.reader(), order.get(before), "rw: read " + key + " without the append of");
    }
  }

  private int writerAt(int position) {
    return Objects.requireNonNull(writers.get(longest.get(position)));
  }

  private List<String> appendsOf(int transaction) {
    return appends.getOrDefault(transaction, List.of());
  }

  private Optional<Anomaly> anomaly(Kind kind, String what, int... involved) {
    StringBuilder text = new StringBuilder(key + " " + what);
    for (int transaction : involved) {
      text.append("\n  T").append(transaction).append(' ').append(history.get(transaction));
    }
    return Optional.of(new Anomaly(kind, text.toString()));
  }
}
