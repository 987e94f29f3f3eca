package io.starling.node.command.dump;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.starling.node.command.FakeSegment;
import io.starling.node.command.Words;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import io.starling.node.rdb.DumpPayload;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Values of all types, and payloads in the encodings that Redis 7.0 does not write. */
public final class Samples {
  /** The command that shows all of a value, whose key is its second or third word. */
  public static final Map<String, String> READS =
      new TreeMap<>(
          Map.of(
              "string",
              "get string",
              "number",
              "get number",
              "empty",
              "get empty",
              "list",
              "lrange list 0 -1",
              "set",
              "sort set alpha",
              "ints",
              "sort ints",
              "hash",
              "hmget hash f0 f1 f2 f3 f599",
              "zset",
              "zrange zset 0 -1 withscores",
              "stream",
              "xinfo stream stream full count 0",
              "drained",
              "xinfo stream drained full"));

  private static final String PAIR_ZIPLIST = "10 10000000 0d000000 0200 000161 03f3 ff";

  /** A body in hexadecimal, a command on the key k, and its reply without quotes. */
  record Encoded(String body, String read, String reply) {}

  static final List<Encoded> ENCODED =
      List.of(
          new Encoded("00 c3 05 0a 0061 e00000", "get k", "aaaaaaaaaa"),
          new Encoded(
              "03 03 0161 03312e35 0162 fe 0163 ff",
              "zrange k 0 -1 withscores",
              "[c, -inf, a, 1.5, b, inf]"),
          new Encoded("09 09 01 0161 0102620000 ff", "hgetall k", "[a, b]"),
          new Encoded(
              "0a 27 27000000 1c000000 0500 00feff 03c00080 04f0000080 05d000000080 06e00000000001000000 ff",
              "lrange k 0 -1",
              "[-1, -32768, -8388608, -2147483648, 4294967296]"),
          new Encoded("0b 0c 02000000 02000000 ffff 0500", "smembers k", "[-1, 5]"),
          new Encoded("0c" + PAIR_ZIPLIST, "zscore k a", "2"),
          new Encoded("0d" + PAIR_ZIPLIST, "hgetall k", "[a, 2]"),
          new Encoded("0e 02" + PAIR_ZIPLIST + PAIR_ZIPLIST, "lrange k 0 -1", "[a, 2, a, 2]"),
          new Encoded("12 02 01 0178 02 0a 0a000000 0100 dfff02 ff", "lrange k 0 -1", "[x, -1]"),
          new Encoded("14 0a 0a000000 0100 816102 ff", "smembers k", "[a]"),
          new Encoded("0f 00 00 0500 01 0167 0500 00 00", "xgroup destroy k g", ":1"),
          new Encoded(
              "15 00 00 0500 0000 0000 01 01 0167 0500 01 00 01 0163 0100000000000000 0200000000000000 00",
              "xgroup createconsumer k g c",
              ":0"));

  private Samples() {}

  static byte[] hex(String body) {
    return HexFormat.of().parseHex(body.replace(" ", ""));
  }

  static byte[] payload(byte[] body) {
    return DumpPayload.write(out -> out.bytes(body));
  }

  static List<byte[]> restore(String key, byte[] payload) {
    return Words.of("restore", key, "0", Words.text(payload), "replace");
  }

  static byte[] dump(FakeSegment segment, String key) {
    return assertInstanceOf(Reply.Bulk.class, segment.evaluate("dump", key)).bytes();
  }

  static FakeSegment filled(int size) {
    FakeSegment segment = new FakeSegment(1_000);
    commands(size).forEach(line -> CommandTable.evaluate(segment, Words.parse(line)));
    return segment;
  }

  /** Creates the keys of {@link #READS}. */
  public static List<String> commands(int size) {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      long number = (i % 2 == 0 ? 1L : -1L) << (i % 63);
      // Lengths around 16,378 cross a boundary of the listpack format.
      String text = i % 3 == 0 ? "" + number : "v".repeat(i > 590 ? 15_783 + i : i);
      lines.add("rpush list " + text + " " + number);
      lines.add("sadd set m" + i);
      lines.add("sadd ints " + number);
      lines.add("hset hash f" + i + " " + text);
      lines.add("zadd zset " + i / 4.0 + " m" + i + " inf top -inf bottom");
      lines.add(
          "xadd stream "
              + (1 + (long) i * i * i * i)
              + "-"
              + (i + 2) % 3
              + " a "
              + text
              + (i % 5 == 3 ? " b 1" : ""));
    }
    lines.addAll(
        List.of(
            "setrange string " + size * size + " end",
            "set number -70000",
            "set empty \"\"",
            "xadd stream 18446744073709551615-18446744073709551614 z 1",
            "xgroup create stream g 0",
            "xgroup create stream late $",
            "xgroup createconsumer stream g idle",
            "xreadgroup group g bob count 2 streams stream >",
            "xreadgroup group g ann streams stream >",
            "xclaim stream g ann 0 1-2 retrycount 7",
            "xdel stream 2-0",
            "xgroup create drained g 0 mkstream"));
    return lines;
  }
}
