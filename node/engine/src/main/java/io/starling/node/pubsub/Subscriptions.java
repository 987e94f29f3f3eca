package io.starling.node.pubsub;

import io.starling.node.command.Effect.Publication;
import io.starling.node.command.Glob;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Key;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Who on this node has subscribed to what. */
public final class Subscriptions {
  /** A subscriber. Its methods must not call back. */
  public interface Listener {
    void onMessage(Reply push);

    /** It has missed a message, and must be disconnected. */
    void onLoss(String reason);
  }

  private static final long BYTES_MAX = 64L << 20;
  private static final int OVERHEAD_BYTES = 256;

  /** The memory of a parsed pattern for each of its bytes, at worst. */
  private static final int PATTERN_EXPANSION = 32;

  private static final long PATTERN_STEPS_MAX = 1_000_000;
  private static final long TOTAL_STEPS_MAX = 20_000_000;

  private final Map<SubscriptionKind, Map<Key, Set<Listener>>> listeners =
      new EnumMap<>(SubscriptionKind.class);
  private final Map<Key, Glob> globs = new LinkedHashMap<>();
  private Predicate<Publication> reserved = publication -> false;
  private long bytes;
  private long delivered;
  private long matchSteps;

  public boolean hasRoomFor(SubscriptionKind kind, List<Key> names) {
    return bytes + names.stream().mapToLong(name -> bytesOf(kind, name)).sum() <= BYTES_MAX;
  }

  public void add(SubscriptionKind kind, Key name, Listener listener) {
    if (byName(kind).computeIfAbsent(name, _ -> new LinkedHashSet<>(2)).add(listener)) {
      bytes += bytesOf(kind, name);
    }
    if (kind == SubscriptionKind.PATTERN) {
      globs.computeIfAbsent(name, pattern -> Glob.of(pattern.bytes()));
    }
  }

  public void remove(SubscriptionKind kind, Key name, Listener listener) {
    Set<Listener> subscribed = listenersOf(kind, name);
    if (subscribed.remove(listener)) {
      bytes -= bytesOf(kind, name);
    }
    if (subscribed.isEmpty()) {
      byName(kind).remove(name);
      if (kind == SubscriptionKind.PATTERN) {
        globs.remove(name);
      }
    }
  }

  boolean isEmpty() {
    return bytes == 0;
  }

  /** The number of names that have a subscriber. */
  public int nameCount(SubscriptionKind kind) {
    return byName(kind).size();
  }

  /** Messages passed to subscribers since the start. */
  public long delivered() {
    return delivered;
  }

  /** The work of matching and delivering since the start, in units of about 100 ns. */
  public long workUnits() {
    return Glob.unitsOf(matchSteps) + delivered;
  }

  /** Passes a publication to its subscribers, and returns their number. */
  int deliver(Publication publication) {
    return isEmpty() || reserved.test(publication) ? 0 : pushToAll(publication);
  }

  /** From now on, such messages are delivered only if they are {@linkplain #announce announced}. */
  public void reserve(Predicate<Publication> messages) {
    reserved = messages;
  }

  private int pushToAll(Publication publication) {
    long before = delivered;
    push(kindOf(publication.sharded()), Key.of(publication.channel()), publication);
    if (!publication.sharded()) {
      for (Key pattern : patternsMatching(publication.channel())) {
        push(SubscriptionKind.PATTERN, pattern, publication);
      }
    }
    return (int) (delivered - before);
  }

  /**
   * Passes a message of this node to the subscribers of its channel, and perhaps to those of
   * patterns.
   */
  public void announce(Publication publication, boolean toPatterns) {
    if (toPatterns) {
      pushToAll(publication);
    } else {
      push(SubscriptionKind.CHANNEL, Key.of(publication.channel()), publication);
    }
  }

  /** What {@link #deliver} would return now. */
  public int receiverCount(byte[] channel, boolean sharded) {
    int count = listenersOf(kindOf(sharded), Key.of(channel)).size();
    if (!sharded) {
      for (Key pattern : patternsMatching(channel)) {
        count += listenersOf(SubscriptionKind.PATTERN, pattern).size();
      }
    }
    return count;
  }

  public SubscriberCounts count(NameFilter filter) {
    SubscriberCounts counts = new SubscriberCounts();
    byte[] pattern = filter.pattern();
    if (pattern == null) {
      filter.names().stream()
          .distinct()
          .forEach(name -> counts.add(name, listenersOf(filter.kind(), name).size()));
      return counts;
    }
    Glob glob = Glob.of(pattern);
    glob.allowSteps(TOTAL_STEPS_MAX);
    try {
      byName(filter.kind())
          .forEach((name, subscribed) -> {
            if (glob.matches(name.bytes())) {
              counts.add(name, subscribed.size());
            }
          });
    } catch (RefusedException tooManySteps) {
      counts.markOverLimit();
    }
    return counts;
  }

  /** Tells every subscriber that publications to unknown channels were lost. */
  void reportLoss(String reason) {
    listeners.values().stream()
        .flatMap(names -> names.values().stream())
        .flatMap(Set::stream)
        .forEach(listener -> listener.onLoss(reason));
  }

  private void push(SubscriptionKind kind, Key name, Publication publication) {
    Set<Listener> subscribed = listenersOf(kind, name);
    if (subscribed.isEmpty()) {
      return;
    }
    Reply word = Reply.Bulk.of(kind.word("message"));
    Reply channel = new Reply.Bulk(publication.channel());
    Reply message = new Reply.Bulk(publication.message());
    List<Reply> items =
        kind == SubscriptionKind.PATTERN
            ? List.of(word, new Reply.Bulk(name.bytes()), channel, message)
            : List.of(word, channel, message);
    Reply push = new Reply.Aggregate(Reply.Aggregate.Kind.PUSH, items);
    subscribed.forEach(listener -> listener.onMessage(push));
    delivered += subscribed.size();
  }

  /** A pattern that cannot be decided within the step limits loses its subscribers. */
  private List<Key> patternsMatching(byte[] channel) {
    List<Key> matching = new ArrayList<>();
    long stepsLeft = TOTAL_STEPS_MAX;
    for (Iterator<Map.Entry<Key, Glob>> each = globs.entrySet().iterator(); each.hasNext(); ) {
      Map.Entry<Key, Glob> pattern = each.next();
      Glob glob = pattern.getValue();
      glob.allowSteps(Math.min(stepsLeft, PATTERN_STEPS_MAX));
      try {
        if (glob.matches(channel)) {
          matching.add(pattern.getKey());
        }
      } catch (RefusedException tooManySteps) {
        listenersOf(SubscriptionKind.PATTERN, pattern.getKey())
            .forEach(listener -> listener.onLoss("its pattern takes too long to match"));
        each.remove();
      }
      stepsLeft -= glob.steps();
      matchSteps += glob.steps() + Glob.STEPS_PER_TRY;
    }
    return matching;
  }

  private Map<Key, Set<Listener>> byName(SubscriptionKind kind) {
    return listeners.computeIfAbsent(kind, _ -> new LinkedHashMap<>());
  }

  private Set<Listener> listenersOf(SubscriptionKind kind, Key name) {
    return byName(kind).getOrDefault(name, Collections.emptySet());
  }

  private static SubscriptionKind kindOf(boolean sharded) {
    return sharded ? SubscriptionKind.SHARD : SubscriptionKind.CHANNEL;
  }

  private static long bytesOf(SubscriptionKind kind, Key name) {
    return OVERHEAD_BYTES
        + (long) name.length() * (kind == SubscriptionKind.PATTERN ? PATTERN_EXPANSION : 1);
  }
}
