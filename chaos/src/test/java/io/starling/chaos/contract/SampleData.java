package io.starling.chaos.contract;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.jr.ob.JSON;

/** What the recorder stores in a release's data directories. */
final class SampleData {
  /** Enough for a collection to need several pages. */
  private static final int ELEMENTS = 400;

  /** An element that gets a page of its own. */
  private static final String LONG = "long".repeat(200);

  private SampleData() {}

  static void write(ContractNode node) throws IOException {
    try (RespConnection redis = RespConnection.authenticated(node.port)) {
      strings(redis);
      smallValues(redis);
      pagedValues(redis);
      expiringFields(redis);
      catalog(redis);
      databases(redis);
    }
  }

  /** Groups the stored keys of a prefix, and splits a segment. */
  static void changeLayout(ContractNode node) throws Exception {
    node.call("/api/cluster/group-add", "{'prefix':'paged:'}");
    awaitLayout(node, layout -> !layout.get("groups").equals(List.of()));
    node.call("/api/cluster/split", "{'segment':0}");
    awaitLayout(node, layout -> layout.get("segments").equals(9));
  }

  private static void awaitLayout(ContractNode node, Predicate<Map<?, ?>> changed)
      throws Exception {
    node.await(
        "the layout",
        () ->
            JSON.std.mapFrom(node.call("/api/cluster/layout", "{}")).get("data")
                    instanceof Map<?, ?> layout
                && layout.get("tasks").equals(List.of())
                && changed.test(layout));
  }

  /** Every kind of entry: flushed, deleted, expired, expiring, batched, empty and large. */
  private static void strings(RespConnection redis) throws IOException {
    callAll(redis, "SET flushed 1", "FLUSHALL");
    for (int i = 0; i < 32; i++) {
      redis.call("SET key:" + i + " " + ("value" + i).repeat(1 + i));
    }
    callAll(
        redis,
        "SET expired 1 PX 1",
        "SET expiring 1 PXAT 4102444800000",
        "DEL key:3",
        "APPEND key:4 more",
        "SET key:5 shorter",
        "MSET {batch}a 1 {batch}b 2 {batch}c 3",
        "DEL {batch}b",
        "INCRBY counter 42",
        "SET empty ",
        "SET größe \0\r\n",
        "SET large " + "0123456789".repeat(30_000));
  }

  private static void smallValues(RespConnection redis) throws IOException {
    callAll(
        redis,
        "HSET small:hash b 2 a 1",
        "PEXPIREAT small:hash 4102444800000",
        "RPUSH small:list a b c",
        "SADD small:set a b c",
        "SADD small:integers 3 -1 70000",
        "ZADD small:zset 1.5 a -inf b 3 c",
        "GEOADD small:geo 13.4 52.5 berlin 2.35 48.85 paris",
        "PFADD small:hll a b c",
        "SETBIT small:bitmap 9 1",
        "XADD small:stream 1-1 field value",
        "XGROUP CREATE empty:stream group $ MKSTREAM");
  }

  private static void pagedValues(RespConnection redis) throws IOException {
    String members = elements(i -> "member-number-" + i) + " " + LONG;
    callAll(
        redis,
        "HSET paged:hash " + elements(i -> "field-" + i + " value-" + i) + " " + LONG + " " + LONG,
        "RPUSH paged:list " + members,
        "LPOP paged:list 3",
        "SADD paged:set " + members,
        "ZADD paged:zset " + elements(i -> i + " member-number-" + i) + " 0.5 " + LONG,
        "SETBIT paged:bitmap 8000001 1",
        "SETRANGE paged:string 200000 far",
        "APPEND paged:string end",
        "RPUSH deleted:list " + members,
        "DEL deleted:list");
    for (int round = 0; round < 10; round++) {
      String prefix = round + ":";
      redis.call("PFADD dense:hll " + elements(i -> prefix + i));
    }
    redis.call("MULTI");
    for (int i = 1; i <= ELEMENTS; i++) {
      redis.call("XADD paged:stream " + i + "-1 field value-number-" + i);
    }
    callAll(
        redis,
        "EXEC",
        "XDEL paged:stream 7-1",
        "XGROUP CREATE paged:stream group 0",
        "XREADGROUP GROUP group consumer COUNT 5 STREAMS paged:stream >",
        "XACK paged:stream group 2-1");
  }

  private static void expiringFields(RespConnection redis) throws IOException {
    callAll(
        redis,
        "HSET fields:small kept 1",
        "HSETEX fields:small PXAT 4102444800000 FIELDS 1 expiring 2",
        "HSETEX fields:small PX 1 FIELDS 1 expired 3",
        "HSETEX fields:paged PXAT 4102444800000 FIELDS "
            + ELEMENTS
            + " "
            + elements(i -> "field-" + i + " value-" + i),
        "HPEXPIREAT fields:paged 4102448400000 FIELDS 1 field-333");
  }

  private static void catalog(RespConnection redis) throws IOException {
    callAll(
        redis,
        "ACL SETUSER reader on >reader-password ~small:* &news +@read",
        "ACL SETUSER disabled off >other-password %W~log:* +set",
        "ACL SETUSER deleted on",
        "ACL DELUSER deleted",
        "SCRIPT LOAD return(42)");
    redis.call(
        List.of(
            "FUNCTION",
            "LOAD",
            """
            #!lua name=stored
            redis.register_function('length', function(keys) return redis.call('LLEN', keys[1]) end)
            """));
  }

  private static void databases(RespConnection redis) throws IOException {
    callAll(
        redis,
        "SELECT 1",
        "SET counter other",
        "RPUSH paged:list " + elements(i -> "in-database-1-" + i),
        "SELECT 2",
        "SET flushed 1",
        "FLUSHDB",
        "SET after-flush 1",
        "SELECT 3",
        "HSET swapped a 1",
        "SWAPDB 3 15");
  }

  private static String elements(IntFunction<String> element) {
    return IntStream.range(0, ELEMENTS).mapToObj(element).collect(Collectors.joining(" "));
  }

  private static void callAll(RespConnection redis, String... commands) throws IOException {
    for (String command : commands) {
      redis.call(command);
    }
  }
}
