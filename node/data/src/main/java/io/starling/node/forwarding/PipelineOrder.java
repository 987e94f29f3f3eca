package io.starling.node.forwarding;

import io.starling.node.routing.Levels.ReadLevel;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.node.routing.SegmentRequest;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The requests of a loop that wait for somebody to serve them. Keeps the requests of a connection
 * for a segment, its <em>line</em>, in their order.
 *
 * <p>Usually there is nothing to do: a loop evaluates in the order in which it is asked, and so
 * does the primary to which requests are forwarded, over one ordered link. A line is noted here
 * only while one of its requests waits for somebody to serve it, or is <em>in doubt</em>: forwarded
 * to a node that has refused another or is not the primary any more, so that it may come back.
 * Later requests of the line then wait until none is in doubt, and go on after those before them.
 */
final class PipelineOrder {
  /** A rerouted request must not wait behind the later ones that an older layout has sent here. */
  private record Name(long connection, int segment, int layoutVersion) {}

  /** The requests of one connection for one segment, while some of them wait or are in doubt. */
  static final class Line {
    private final Name name;

    /** The turns of its outgrown requests, which count as in doubt. */
    private final SortedSet<Long> outgrown = new TreeSet<>();

    private long doubtedSinceNanos;
    private int waiting;
    private int inDoubt;

    private long stuckIn;
    private long begunIn;

    private Line(Name name) {
      this.name = name;
    }

    /** Whether requests have waited for one in doubt for as long as this. */
    boolean waitsInVain(long nowNanos, long longestNanos) {
      return waiting > 0 && nowNanos - doubtedSinceNanos >= longestNanos;
    }

    /** Whether a request is behind one that runs as a large one. */
    boolean holdsBack(Attempt attempt) {
      return !outgrown.isEmpty() && outgrown.first() < attempt.turn();
    }

    /** Whether its next request may go on in this round. An outgrown one awaits those before it. */
    boolean mayGoOn(Attempt attempt, long round) {
      return inDoubt == outgrown.size() && !holdsBack(attempt) && stuckIn != round;
    }

    /** One of its requests still waits: so do those behind it, in this round. */
    void stick(long round) {
      stuckIn = round;
    }

    /** Whether no other of its requests went on before in this round. */
    boolean begins(long round) {
      boolean first = begunIn != round;
      begunIn = round;
      return first;
    }
  }

  private final Map<Name, Line> lines = new LinkedHashMap<>();

  private final Map<Long, Integer> linesByConnection = new LinkedHashMap<>();

  /** By turn. */
  private final SortedMap<Long, Attempt> waiting = new TreeMap<>();

  private long round;
  private int inDoubt;

  /** Whether a request must wait, because earlier ones of its line do or are in doubt. */
  boolean holds(SegmentRequest request) {
    return !lines.isEmpty() && lines.containsKey(name(request));
  }

  /** Whether it would hold no request of a connection. */
  boolean holdsNothingOf(long connection) {
    return lines.isEmpty() || !linesByConnection.containsKey(connection);
  }

  /** An outgrown request keeps its line waiting until {@link #releaseLine}. */
  void holdLine(Attempt attempt, long nowNanos) {
    doubt(attempt, nowNanos);
    Line line = attempt.line();
    if (line != null) {
      line.outgrown.add(attempt.turn());
    }
  }

  /** Returns whether others waited for just that. */
  boolean releaseLine(Attempt attempt) {
    Line line = attempt.line();
    if (line != null) {
      line.outgrown.remove(attempt.turn());
    }
    return settle(attempt);
  }

  /** Whether any request is in doubt. */
  boolean doubts() {
    return inDoubt > 0;
  }

  /** The requests that wait, in the order in which they came. */
  Collection<Attempt> waiting() {
    return waiting.values();
  }

  /** The request waits from now on. */
  void await(Attempt attempt) {
    waiting.put(attempt.turn(), attempt);
    Line line = line(attempt.request());
    attempt.standIn(line);
    if (line != null) {
      line.waiting++;
    }
  }

  private void leave(Attempt attempt) {
    waiting.remove(attempt.turn());
    Line line = attempt.line();
    attempt.standIn(null);
    if (line != null) {
      line.waiting--;
      forgetIfEmpty(line);
    }
  }

  /** The request that was forwarded may come back. */
  void doubt(Attempt attempt, long nowNanos) {
    Line line = line(attempt.request());
    attempt.standIn(line);
    if (line != null) {
      line.doubtedSinceNanos = line.inDoubt == 0 ? nowNanos : line.doubtedSinceNanos;
      line.inDoubt++;
      inDoubt++;
    }
  }

  /**
   * One that was forwarded is not in doubt any more, if it was.
   *
   * @return whether others waited for just that
   */
  boolean settle(Attempt attempt) {
    Line line = attempt.line();
    if (line == null) {
      return false;
    }
    attempt.standIn(null);
    line.inDoubt--;
    inDoubt--;
    forgetIfEmpty(line);
    return line.inDoubt == line.outgrown.size() && line.waiting > 0;
  }

  /**
   * Tries again what waits. Where one request still has to wait, those behind it wait as well that
   * ask the same of its segment: there may be thousands, and a loop that took up each of them at
   * each tick would be late for the very things that they wait for.
   *
   * @param held those that are not tried, and delay only their own line
   * @param attempt may have the request wait again
   * @param refuse gets those whose time is up
   */
  void tryAgain(
      long nowNanos, Predicate<Attempt> held, Consumer<Attempt> attempt, Consumer<Attempt> refuse) {
    if (waiting.isEmpty()) {
      return;
    }
    BitSet unserved = new BitSet();
    round++;
    for (Attempt each : List.copyOf(waiting.values())) {
      int group = group(each.request());
      Line line = each.line();
      if (each.isLate(nowNanos)) {
        leave(each);
        refuse.accept(each);
      } else if (!unserved.get(group)
          && (line == null || line.mayGoOn(each, round))
          && !held.test(each)) {
        each.goOn(line == null || line.begins(round));
        leave(each);
        attempt.accept(each);
        unserved.set(group, waiting.containsKey(each.turn()));
      }
      if (line != null && waiting.containsKey(each.turn())) {
        line.stick(round);
      }
    }
  }

  /**
   * What one request of a group waits for, the others wait for as well. A new primary serves writes
   * that need all members a little later than others, and any copy answers a read of level one.
   */
  private static int group(SegmentRequest request) {
    int all = request.levels().write() == WriteLevel.ALL ? 1 : 0;
    int any = request.levels().read() == ReadLevel.ONE ? 2 : 0;
    return 4 * request.segment() + all + any;
  }

  private @Nullable Line line(SegmentRequest request) {
    return request.connection() == SegmentRequest.UNORDERED
        ? null
        : lines.computeIfAbsent(name(request), this::newLine);
  }

  private Line newLine(Name name) {
    linesByConnection.merge(name.connection(), 1, Integer::sum);
    return new Line(name);
  }

  private void forgetIfEmpty(Line line) {
    if (line.waiting == 0 && line.inDoubt == 0) {
      lines.remove(line.name);
      linesByConnection.computeIfPresent(
          line.name.connection(), (same, count) -> count == 1 ? null : count - 1);
    }
  }

  private static Name name(SegmentRequest request) {
    return new Name(request.connection(), request.segment(), request.context().layoutVersion());
  }
}
