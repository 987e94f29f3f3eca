package io.starling.node.lua;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.starling.node.command.Differential;
import io.starling.node.command.WireReply;
import io.starling.node.command.Words;
import io.starling.node.resp.ReplyWriter;
import io.starling.node.resp.RespVersion;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class LuaAgainstRedisTest {
  private static final String SHOW =
      "local function show(...) local r = {} for i = 1, select('#', ...) do"
          + " local v = select(i, ...) r[i] = type(v) .. ' ' .. tostring(v) end return r end";

  private final TestHost host = new TestHost();
  private final List<String> differences = new ArrayList<>();
  private RespVersion version = RespVersion.RESP2;

  @AfterEach
  void nothingDiffered() {
    assertTrue(differences.isEmpty(), () -> String.join("\n", differences));
  }

  @ParameterizedTest
  @EnumSource(RespVersion.class)
  void scriptsGiveTheSameReplies(RespVersion chosen) throws IOException {
    version = chosen;
    try (Differential redis = new Differential(version == RespVersion.RESP2 ? 0 : 1)) {
      for (String script : TestHost.scripts("same-as-redis")) {
        compare(redis, script, "argument");
      }
    }
  }

  @Test
  void randomNumbersAreWrittenAlike() throws IOException {
    Random random = new Random(1);
    try (Differential redis = new Differential(0)) {
      for (int i = 0; i < 500; i++) {
        double number =
            (double) ((random.nextLong() >> random.nextInt(60)) | 1)
                * Math.pow(10, random.nextInt(-20, 4));
        compare(
            redis,
            "local x = ARGV[1] + 0 redis.call('set', 'k', x) return {x .. '', cjson.encode(x),"
                + " cmsgpack.pack(x), ARGV[2]:format(x), bit.tobit(x), redis.call('get', 'k')}",
            Double.toString(number),
            "%" + draw(random, "- + 0", 2) + "9." + random.nextInt(20) + "efg".charAt(i % 3));
      }
    }
  }

  @Test
  void randomPatternsMatchAlike() throws IOException {
    Random random = new Random(2);
    try (Differential redis = new Differential(0)) {
      for (int i = 0; i < 1500; i++) {
        compare(
            redis,
            "return {{ARGV[1]:find(ARGV[2])}, {ARGV[1]:gsub(ARGV[2], '<%1>')},"
                + " {ARGV[1]:gmatch(ARGV[2])()}}",
            draw(random, "a a b B 1 ( ) - ]", 10),
            draw(
                random,
                "a b . . * + - ? ^ $ ( ) (.) (a*) () %1 %a %D %p [a-b] [^a] [ ] % %b() %f[%l]",
                5));
      }
    }
  }

  @Test
  void randomSetsAndNestedRepetitionsMatchAlike() throws IOException {
    Random random = new Random(3);
    String items = "a b .- a- a* .+ b? [ab]* (a-) (.*) ((.)b?) () %1 %2 %baa %bab %f[b] $";
    try (Differential redis = new Differential(0)) {
      for (int i = 0; i < 1500; i++) {
        compare(
            redis,
            "return {{ARGV[1]:find(ARGV[2])}, {ARGV[1]:gsub(ARGV[2], '<%0>')}}",
            draw(random, "a a b", 12),
            draw(random, items, 6));
        compare(
            redis,
            "return {('abcz1 %-]^['):gsub(ARGV[1], '')}",
            "[" + draw(random, "a c z - - ^ ] % %a %D", 5) + "]");
      }
    }
  }

  @Test
  void randomChangesLeaveTheSameTable() throws IOException {
    try (Differential redis = new Differential(0)) {
      for (int seed = 0; seed < 30; seed++) {
        compare(
            redis,
            """
            math.randomseed(ARGV[1])
            local t, r = {}, {}
            for i = 1, 2000 do
              local k = math.random(-3, 70)
              t[math.random(4) == 1 and 'k' .. k or k] = math.random(3) > 1 and i or nil
              assert((#t == 0 or t[#t]) and not t[#t + 1])
            end
            for k, v in pairs(t) do r[#r + 1] = v * 1000 + #tostring(k) t[k] = nil end
            table.sort(r)
            return r
            """,
            "" + seed);
      }
    }
  }

  private static String draw(Random random, String choices, int countMax) {
    String[] words = choices.split(" ", -1);
    return random
        .ints(random.nextInt(countMax + 1), 0, words.length)
        .mapToObj(i -> words[i])
        .collect(Collectors.joining());
  }

  private void compare(Differential redis, String line, String... arguments) throws IOException {
    String script = line.startsWith("=") ? SHOW + " return show(" + line.substring(1) + ")" : line;
    List<byte[]> command = new ArrayList<>(Words.of("EVAL", script, "0"));
    command.addAll(Words.of(arguments));
    WireReply expected = redis.redis().callTyped(command);
    ByteBuf bytes = Unpooled.buffer();
    ReplyWriter.write(host.run(script, arguments), version, bytes);
    WireReply actual = WireReply.read(new ByteArrayInputStream(ByteBufUtil.getBytes(bytes)));
    if (!expected.equals(actual)) {
      differences.add(
          line + List.of(arguments) + "\n  Redis: " + expected + "\n  here:  " + actual);
    }
  }
}
