package io.starling.node.keyspace;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.command.CommandTemplates;
import io.starling.node.command.Differential;
import io.starling.node.command.WireReply;
import io.starling.node.command.Words;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.reply.Reply;
import io.starling.node.replication.TransactionGroup;
import io.starling.storage.entry.Compression;
import io.starling.storage.keyspace.StoredKeys;
import io.starling.storage.segment.HeapSegmentStore;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Random transactions on the real view, behind queued writes and while garbage is being freed. */
class KeyspaceAgainstRedisTest {
  private static final String ON_KEYS =
      """
      SET KEY NUMBER [EXAT 4000000000]
      SETRANGE KEY 300|900 NUMBER
      MSET KEY 1 KEY 2
      RPUSH KEY MANY
      RPUSH KEY NUMBER NUMBER NUMBER|word
      SADD KEY MANY
      ZADD KEY MANY
      HSET KEY MANY
      LPOP KEY 5|50
      SUNIONSTORE KEY KEY KEY
      ZUNIONSTORE KEY 2 KEY KEY
      DEL|UNLINK|EXISTS KEY KEY
      TYPE|GET|GETDEL|HLEN|PERSIST|EXPIRETIME KEY
      LRANGE|ZRANGE KEY 0 -1
      EXPIREAT KEY 1|4000000000|4100000000
      RENAME|RENAMENX KEY KEY
      MOVE KEY DATABASE
      COPY KEY KEY [DB DATABASE] [REPLACE]
      SELECT DATABASE
      SWAPDB DATABASE DATABASE
      KEYS *|w*
      SORT|SORT_RO KEY [LIMIT -1|0|3|99 -1|0|4] [ALPHA] [ASC|DESC] [GET #|w*|w*->2|w*->|x]
      SORT KEY BY w*|w*->4 [DESC] [GET w*] [STORE KEY]
      SORT KEY BY none [LIMIT 2|99 -1|5] [DESC] STORE KEY
      """;

  @ParameterizedTest
  @ValueSource(longs = {2, 4, 6})
  void repliesAreThoseOfRedisAndNoPageLeaks(long seed) throws IOException {
    Random random = new Random(seed);
    CommandTemplates templates = new CommandTemplates(ON_KEYS, random, word -> fill(word, random));
    StoredSegment segment = new StoredSegment(new HeapSegmentStore());
    try (Differential reference = new Differential(seed)) {
      for (int step = 0; step < 2_000; step++) {
        segment.compression = step < 1_000 ? Compression.NO : Compression.ALWAYS;
        List<List<byte[]>> commands =
            Stream.generate(() -> next(templates, random)).limit(random.nextInt(1, 5)).toList();
        Iterator<Reply> replies = segment.evaluate(commands).iterator();
        for (List<byte[]> command : commands) {
          assertEquals(
              normalise(command, reference.redis().callTyped(command)),
              normalise(command, StoredSegment.wire(replies.next())),
              "step " + step + ": " + Words.show(command));
        }
        while (!segment.queue.isEmpty() && random.nextInt(5) < 2) {
          segment.applyFirst();
        }
        if (random.nextInt(10) == 0) {
          segment.reclaim();
        }
        if (step % 50 == 49) {
          segment.assertNoLeak();
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"8, false", "10, false", "12, true", "14, true"})
  void transactionsAcrossSegmentsGiveTheSameReplies(long seed, boolean large) throws IOException {
    Random random = new Random(seed);
    CommandTemplates templates = new CommandTemplates(ON_KEYS, random, word -> fill(word, random));
    TransactionGroup cluster = new TransactionGroup(1);
    if (large) {
      cluster.runAllOnWorkers();
    }
    try (Differential reference = new Differential(seed)) {
      for (int step = 0; step < 1_500; step++) {
        List<List<byte[]>> commands =
            Stream.concat(
                    Stream.of(Words.of("SELECT", "0")),
                    Stream.generate(() -> next(templates, random)).limit(random.nextInt(1, 9)))
                .toList();
        Iterator<Reply> replies =
            ((Reply.Array) cluster.await(cluster.exec(commands))).items().iterator();
        for (List<byte[]> command : commands) {
          assertEquals(
              normalise(command, reference.redis().callTyped(command)),
              normalise(command, StoredSegment.wire(replies.next())),
              "step " + step + ": " + Words.show(command));
        }
        if (step % 100 == 99) {
          cluster.assertNothingIsLeft();
        }
      }
    }
  }

  private static List<byte[]> next(CommandTemplates templates, Random random) {
    int lot = random.nextInt(200);
    if (lot < 16) {
      return Words.of(lot == 0 ? "FLUSHALL" : lot < 5 ? "FLUSHDB" : "DBSIZE");
    }
    return templates.next().stream()
        .flatMap(word ->
            Words.text(word).equals("MANY")
                ? random.ints(60, 0, 90).mapToObj(Integers::format)
                : Stream.of(word))
        .toList();
  }

  private static String fill(String word, Random random) {
    return switch (word) {
      case "KEY" ->
          random.nextInt(8) == 0 ? Words.text(StoredKeys.GARBAGE.bytes()) : "w" + random.nextInt(6);
      case "NUMBER" -> String.valueOf(random.nextInt(6));
      case "DATABASE" ->
          List.of("0", "0", "0", "1", "1", "15", "16", "4294967296").get(random.nextInt(8));
      default -> word;
    };
  }

  private static WireReply normalise(List<byte[]> command, WireReply reply) {
    if (reply.type() == '-') {
      // Errors are text, so an argument that is not UTF-8 is not echoed byte for byte.
      return new WireReply('-', reply.text().replaceAll("\\P{ASCII}+", "?"), reply.items());
    }
    List<String> words = command.stream().map(Words::text).toList();
    boolean unsorted =
        words.contains("BY")
            && words.stream()
                .skip(words.indexOf("BY") + 1L)
                .limit(1)
                .noneMatch(word -> word.contains("*"));
    return words.contains("KEYS") || unsorted ? reply.sorted(1) : reply;
  }
}
