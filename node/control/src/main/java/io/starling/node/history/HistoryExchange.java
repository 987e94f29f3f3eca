package io.starling.node.history;

import io.starling.gossip.agreement.Configuration;
import io.starling.node.history.HistoryMessage.HistoryReply;
import io.starling.node.history.HistoryMessage.HistoryWanted;
import io.starling.node.history.HistoryMessage.ReadsAnswered;
import io.starling.storage.id.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Has every member of a segment know its history. Only the primary records it, so the others ask
 * for what is new: at once when they become members or see another primary, and every ten minutes
 * in the long run. Who becomes the primary itself asks all that may know more; so a move takes the
 * history along, and of a primary that dies at most the last ten minutes are missing.
 *
 * <p>Who asks says how much he knows of the time before. If the other knows more, he tells all: so
 * what one member was told of the past, all know before long, and whoever leads next at once.
 *
 * <p>Whoever is asked may be about to learn it himself, and messages are lost: in the first minutes
 * each question is repeated, at growing distances.
 *
 * <p>Who is no member any more goes on answering for an hour, and then forgets. The node with a
 * segment's only copy may not have seen who had it before, so former members send it their history
 * unasked.
 */
public final class HistoryExchange {
  private static final long EVERY_MILLIS = 600_000;
  private static final long FIRST_PAUSE_MILLIS = 10_000;
  private static final int PAUSE_GROWTH = 4;
  private static final long REMEMBERED_MILLIS = 3_600_000;

  /** Segments that are asked about in one tick: an answer may have 80 KiB. */
  private static final int ASKED_MAX = 16;

  /** By so much the clocks of two nodes may differ, and an answer be late. */
  private static final long OVERLAP_MILLIS = 300_000;

  private final NodeId self;
  private final LoadHistoryStore book;
  private final Output output;
  private final TreeMap<Integer, Part> parts = new TreeMap<>();
  private List<Configuration> visited = List.of();
  private long visitedAtMillis;
  private long visitAtMillis;

  /** Where messages go. */
  @FunctionalInterface
  public interface Output {
    void send(NodeId to, HistoryMessage message);
  }

  /**
   * What this node has to do with a segment.
   *
   * @param primary at the last tick
   * @param former the primary before it; null if none is known
   * @param askAtMillis when to ask or send next
   * @param pauseMillis how long to wait then for the time after
   * @param toldAtMillis up to when it knows the history; 0 if it knows none
   * @param memberAtMillis when it was last seen to be a member
   */
  private record Part(
      NodeId primary,
      @Nullable NodeId former,
      long askAtMillis,
      long pauseMillis,
      long toldAtMillis,
      long memberAtMillis) {
    Part ledBy(NodeId next, long nowMillis) {
      return next.equals(primary)
          ? this
          : new Part(next, primary, nowMillis, FIRST_PAUSE_MILLIS, toldAtMillis, memberAtMillis);
    }

    /** One that has stopped sending as a former member must ask again as a backup. */
    Part asMember(boolean leads, long nowMillis) {
      long askAt = askAtMillis == Long.MAX_VALUE && !leads ? nowMillis : askAtMillis;
      return new Part(primary, former, askAt, pauseMillis, toldAtMillis, nowMillis);
    }

    /** After a while a primary has nothing more to learn, and a former member nothing to send. */
    Part asked(boolean ends, long nowMillis) {
      boolean isLast = ends && pauseMillis == EVERY_MILLIS;
      long next = isLast ? Long.MAX_VALUE : nowMillis + pauseMillis;
      long pause = Math.min(EVERY_MILLIS, PAUSE_GROWTH * pauseMillis);
      return new Part(primary, former, next, pause, toldAtMillis, memberAtMillis);
    }

    Part told(long nowMillis) {
      return new Part(primary, former, askAtMillis, pauseMillis, nowMillis, memberAtMillis);
    }
  }

  public HistoryExchange(NodeId self, LoadHistoryStore book, Output output) {
    this.self = self;
    this.book = book;
    this.output = output;
  }

  /**
   * Lets time pass; about once a second. Unchanged segments are visited when a question is due, and
   * every ten seconds.
   *
   * @param known the latest configuration of each segment
   */
  public void tick(List<Configuration> known, long nowMillis) {
    book.reads().report(self, known, nowMillis).forEach(output::send);
    if (nowMillis >= visitedAtMillis && nowMillis < visitAtMillis && known.equals(visited)) {
      return;
    }
    visited = List.copyOf(known);
    visitedAtMillis = nowMillis;
    visitAtMillis = nowMillis + FIRST_PAUSE_MILLIS;
    TreeMap<Integer, Configuration> due = new TreeMap<>();
    for (Configuration configuration : known) {
      int segment = configuration.segment();
      Part part =
          parts
              .computeIfAbsent(segment, _ -> begin(configuration, nowMillis))
              .ledBy(configuration.primary(), nowMillis);
      if (configuration.hasMember(self)) {
        part = part.asMember(configuration.primary().equals(self), nowMillis);
      }
      if (configuration.hasMember(self) || owesHistory(configuration)) {
        visitAtMillis = Math.min(visitAtMillis, part.askAtMillis());
        if (nowMillis >= part.askAtMillis() && book.takes(segment)) {
          due.put(segment, configuration);
        }
      }
      parts.put(segment, part);
    }
    askLongestDue(due, nowMillis);
    book.forgetIf(segment -> isForgotten(parts.get(segment), nowMillis));
  }

  private boolean owesHistory(Configuration configuration) {
    return !configuration.hasMember(self)
        && configuration.members().size() == 1
        && book.ofSegment(configuration.segment()) != null;
  }

  /** Those that were never asked about come before those that are asked about again. */
  private void askLongestDue(SortedMap<Integer, Configuration> due, long nowMillis) {
    parts.entrySet().stream()
        .filter(entry -> due.containsKey(entry.getKey()))
        .sorted(Comparator.comparingLong(entry -> entry.getValue().askAtMillis()))
        .limit(ASKED_MAX)
        .toList()
        .forEach(entry -> {
          Configuration configuration = Objects.requireNonNull(due.get(entry.getKey()));
          Part part = entry.getValue();
          boolean owes = owesHistory(configuration);
          if (owes) {
            output.send(
                configuration.primary(),
                new HistoryReply(entry.getKey(), book.since(entry.getKey(), 0)));
          } else {
            ask(configuration, part);
          }
          boolean ends = owes || configuration.primary().equals(self);
          parts.put(entry.getKey(), part.asked(ends, nowMillis));
        });
  }

  private Part begin(Configuration configuration, long nowMillis) {
    long known = book.knownUntilMillis(configuration.segment());
    return new Part(configuration.primary(), null, nowMillis, FIRST_PAUSE_MILLIS, known, nowMillis);
  }

  private static boolean isForgotten(@Nullable Part part, long nowMillis) {
    return part != null && nowMillis - part.memberAtMillis() > REMEMBERED_MILLIS;
  }

  private void ask(Configuration configuration, Part part) {
    long since = Math.max(0, part.toldAtMillis() - OVERLAP_MILLIS);
    int segment = configuration.segment();
    HistoryWanted wanted = new HistoryWanted(segment, since, book.hoursBefore(segment, since));
    if (!configuration.primary().equals(self)) {
      output.send(configuration.primary(), wanted);
      return;
    }
    TreeSet<NodeId> others = new TreeSet<>(configuration.members());
    if (part.former() != null) {
      others.add(part.former());
    }
    others.remove(self);
    others.forEach(other -> output.send(other, wanted));
  }

  /** The past may have been told to one node alone, by an operator who has a log of it. */
  private byte[] answer(HistoryWanted wanted) {
    int hours = book.hoursBefore(wanted.segment(), wanted.sinceMillis());
    boolean knowsMore = hours > wanted.hoursBefore();
    return book.since(wanted.segment(), knowsMore ? 0 : wanted.sinceMillis());
  }

  /**
   * Takes a message of another node.
   *
   * @throws IllegalArgumentException if what it tells is no history
   */
  public void receive(NodeId from, HistoryMessage message, long nowMillis) {
    switch (message) {
      case HistoryWanted wanted -> {
        byte[] known = answer(wanted);
        if (known.length > 0) {
          output.send(from, new HistoryReply(wanted.segment(), known));
        }
      }
      case ReadsAnswered report -> book.reads().receive(from, report);
      case HistoryReply told -> {
        Part part = parts.get(told.segment());
        if (part != null) {
          book.merge(new HistoryPart(told.segment(), told.history()), nowMillis);
          parts.put(told.segment(), part.told(nowMillis));
        }
      }
    }
  }
}
