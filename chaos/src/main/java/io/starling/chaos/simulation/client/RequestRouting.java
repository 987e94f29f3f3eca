package io.starling.chaos.simulation.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.chaos.application.ApplicationClient.Request;
import io.starling.chaos.checker.Outcome;
import io.starling.node.command.Access;
import io.starling.node.command.ClientContext;
import io.starling.node.command.Command;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.NestedCommands;
import io.starling.node.command.transaction.TransactionRequests;
import io.starling.node.routing.Levels;
import io.starling.node.routing.Levels.ReadLevel;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.transaction.Transaction;
import io.starling.node.transaction.TransactionRunner;
import io.starling.storage.id.SegmentLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns an application's request into one for a segment or for the transaction driver, as the plain
 * port does. Some reads of several segments use {@link TransactionRunner#atOneInstant} instead, so
 * the same checkers judge that.
 */
record RequestRouting(SegmentLayout layout, Request request, boolean layoutMayChange) {
  private static final Levels ANY_COPY = new Levels(WriteLevel.QUORUM, ReadLevel.ONE);
  private static final int ONE_INSTANT_IN = 4;

  /** These read or change keys that they do not name. */
  private static final List<String> UNDECLARED = List.of("SORT_RO", "FLUSHDB");

  /**
   * @param watches the tokens of WATCH by segment
   */
  Question question(SortedMap<Integer, String> watches, RandomGenerator random) {
    List<List<byte[]>> commands = request.commands().stream().map(RequestRouting::words).toList();
    boolean alone = commands.size() == 1 && watches.isEmpty();
    NavigableSet<Integer> segments = segments();
    segments.addAll(watches.keySet());
    if (segments.size() == 1 && (declaresKeys() || !layoutMayChange)) {
      List<byte[]> plain =
          request.commands().contains("FLUSHDB") ? words("segment.flush") : commands.getFirst();
      String token = watches.getOrDefault(segments.first(), TransactionRequests.NO_TOKEN);
      return to(segments.first(), alone ? plain : exec(token, commands), null);
    }
    List<byte[]> arguments =
        alone ? commands.getFirst() : exec(TransactionRequests.NO_TOKEN, commands);
    if (watches.isEmpty()
        && declaresKeys()
        && !layoutMayChange
        && accessOf(commands) == Access.READ
        && random.nextInt(ONE_INSTANT_IN) == 0) {
      return to(segments.first(), arguments, this::readAtOneInstant);
    }
    Transaction transaction = new Transaction(arguments, context(), WriteLevel.QUORUM, watches);
    return to(segments.first(), arguments, (runner, listener) -> runner.run(transaction, listener));
  }

  Question to(int segment, List<byte[]> arguments, Question.@Nullable Driven driven) {
    return new Question(
        new SegmentRequest(segment, arguments, request.anyCopy() ? ANY_COPY : Levels.DEFAULT)
            .in(context()),
        null,
        reply -> reply.equals(Reply.NIL_ARRAY) ? Outcome.NOT_APPLIED : Outcome.APPLIED,
        driven);
  }

  private ClientContext context() {
    return ClientContext.DEFAULT.withDatabase(request.database());
  }

  private boolean declaresKeys() {
    return request.commands().stream()
        .noneMatch(command -> UNDECLARED.stream().anyMatch(command::startsWith));
  }

  private NavigableSet<Integer> segments() {
    NavigableSet<Integer> segments = new TreeSet<>();
    if (!request.spansSegments()) {
      segments.add(layout.segmentOfKey(request.tag().getBytes(UTF_8)));
    } else if (declaresKeys()) {
      for (String command : request.commands()) {
        List<byte[]> words = words(command);
        rowOf(words).keys().keysOf(words).forEach(key -> segments.add(layout.segmentOfKey(key)));
      }
    } else {
      IntStream.range(0, layout.segmentCount()).forEach(segments::add);
    }
    return segments;
  }

  /** Every segment evaluates all reads, and each result is taken from the segment of its key. */
  private void readAtOneInstant(TransactionRunner runner, TransactionRunner.Listener listener) {
    List<List<byte[]>> commands =
        Stream.concat(
                Stream.of("SELECT " + request.database()),
                request.commands().stream().flatMap(RequestRouting::keyByKey))
            .map(RequestRouting::words)
            .toList();
    runner.atOneInstant(
        TransactionRequests.exec(TransactionRequests.NO_TOKEN, Access.READ, commands),
        (reply, segments) -> {
          if (reply instanceof Reply.Array array) {
            listener.finished(ownResults(commands, array.items()), segments);
          } else {
            listener.finished(reply, segments);
          }
        });
  }

  private Reply ownResults(List<List<byte[]>> commands, List<Reply> bySegment) {
    List<Reply> results = new ArrayList<>();
    for (int i = 1; i < commands.size(); i++) {
      Reply.Array ofOwner =
          (Reply.Array) bySegment.get(layout.segmentOfKey(commands.get(i).get(1)));
      results.add(ofOwner.items().get(i));
    }
    return new Reply.Array(results);
  }

  private static Stream<String> keyByKey(String command) {
    return command.startsWith("MGET")
        ? Stream.of(command.split(" ")).skip(1).map(key -> "GET " + key)
        : Stream.of(command);
  }

  private static List<byte[]> exec(String token, List<List<byte[]>> commands) {
    return TransactionRequests.exec(token, accessOf(commands), commands);
  }

  private static Access accessOf(List<List<byte[]>> commands) {
    return commands.stream().map(words -> Access.of(rowOf(words))).reduce(Access.READ, Access::and);
  }

  private static Command rowOf(List<byte[]> words) {
    return Objects.requireNonNull(NestedCommands.EVALUATOR.resolve(words));
  }

  static List<byte[]> words(String command) {
    return Stream.of(command.split(" ")).map(word -> word.getBytes(UTF_8)).toList();
  }
}
