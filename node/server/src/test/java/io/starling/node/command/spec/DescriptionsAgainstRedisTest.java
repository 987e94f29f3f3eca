package io.starling.node.command.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.starling.node.client.server.CommandCatalogue;
import io.starling.node.command.Command;
import io.starling.node.command.RedisProcess;
import io.starling.node.command.Words;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** COMMAND beside that of a real redis-server, for every row of the table. */
class DescriptionsAgainstRedisTest {
  private static final List<String> WITHOUT_TIPS =
      List.of("msetnx", "function|load", "function|delete", "function|restore");

  private static RedisProcess redis;

  @BeforeAll
  static void start() throws IOException {
    assumeTrue(RedisProcess.program().isPresent(), "there is no redis-server to compare with");
    redis = RedisProcess.start(RedisProcess.program().get());
    assumeTrue(
        redis.call("INFO", "server").contains("redis_version:7.0."), "not a redis-server 7.0");
  }

  @AfterAll
  static void stop() throws IOException {
    if (redis != null) {
      redis.close();
    }
  }

  static Stream<Named<Command>> rows() {
    return SampleCalls.ROWS.stream().map(row -> Named.of(row.name(), row));
  }

  @ParameterizedTest
  @MethodSource("rows")
  void describesTheCommand(Command row) throws IOException {
    List<byte[]> info = Words.of("command", "info", row.name());
    String expected = redis.call(info).replaceAll("\"notes\", \"[^\"]*\", ", "");
    if (row.blocking() != null || row.name().equals("wait")) {
      // Scripts may call these since Redis 7.2.
      expected = expected.replaceFirst("\\+noscript(, )?", "");
    }
    // And these take WITHSCORE.
    expected = expected.replaceFirst("(\"z(rev)?rank\", :)3", "$1-3");
    if (WITHOUT_TIPS.contains(row.name())) {
      expected = expected.replaceAll("\\[\"request_policy[^]]*]", "[]");
    }
    assertEquals(
        withoutSubcommands(expected, row),
        withoutSubcommands(Words.show(CommandCatalogue.info(info)), row));
    List<byte[]> docs = Words.of("command", "docs", row.name());
    assertEquals(
        sinceAndGroup(redis.call(docs)), sinceAndGroup(Words.show(CommandCatalogue.docs(docs))));
  }

  @ParameterizedTest
  @MethodSource("rows")
  void findsItsKeysAndTheirFlags(Command row) throws IOException {
    Random random = new Random(1);
    for (int i = 0; i < 12; i++) {
      List<byte[]> call =
          Words.parse(
              (i < 2 ? "command getkeys " : "command getkeysandflags ")
                  + SampleCalls.of(row, random));
      if (call.size() > 3) {
        assertEquals(
            redis.call(call), Words.show(CommandCatalogue.getKeys(call)), Words.show(call));
      }
    }
  }

  @Test
  void filtersTheList() throws IOException {
    List<String> filters =
        new ArrayList<>(List.of("pattern X*", "pattern *|get*", "aclcat none", "module x"));
    Arrays.stream(AclCategory.values()).forEach(category -> filters.add("aclcat " + category));
    for (String filter : filters) {
      List<byte[]> call = Words.parse("command list filterby " + filter);
      assertEquals(
          namesIn(redis.call(call)), namesIn(Words.show(CommandCatalogue.list(call))), filter);
    }
  }

  private static List<String> namesIn(String reply) {
    return SampleCalls.ROWS.stream()
        .map(Command::name)
        .filter(name -> reply.contains('"' + name + '"'))
        .toList();
  }

  private static String sinceAndGroup(String docs) {
    return docs.replaceFirst(".*?(\"since\", \\S+ \"group\", \"[^\"]*\").*", "$1");
  }

  private static String withoutSubcommands(String description, Command row) {
    int subcommands = description.indexOf("[[\"" + row.name() + "|");
    return subcommands < 0 ? description : description.substring(0, subcommands);
  }
}
