package io.starling.node.acl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.starling.node.catalog.MemoryCatalog;
import io.starling.node.command.Command;
import io.starling.node.command.RedisProcess;
import io.starling.node.command.Words;
import io.starling.node.command.spec.AclCategory;
import io.starling.node.command.spec.SampleCalls;
import io.starling.node.command.table.CommandTable;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Random rules and calls get the same decisions as from ACL DRYRUN of a real redis-server. */
class AclAgainstRedisTest {
  private static final List<String> RULES =
      List.of(
          """
          ~a* ~?1 %R~a* %W~b* %R~b? %w~a[12] %RW~c %R~* allkeys resetkeys &a* &b1 &c allchannels
          resetchannels +@all +@all allcommands nocommands +select|a1 +get|A2 -get|a1 +config|x
          +config|get|x -debug +debug|x +@none %X~a on off nopass #12 reset clearselectors
          """
              .strip()
              .split("\\s+", -1));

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

  private final AccessControl access =
      AccessControl.following(new MemoryCatalog(), Passwords.ANY, InstantSource.system(), () -> 1);

  @Test
  void decidesAsRedisDoes() throws IOException {
    for (int seed = 0; seed < 100; seed++) {
      Random random = new Random(seed);
      List<Command> rows =
          random
              .ints(8, 0, SampleCalls.ROWS.size())
              .mapToObj(SampleCalls.ROWS::get)
              .collect(Collectors.toCollection(ArrayList::new));
      rows.add(CommandTable.find(Words.bytes("select")));
      String user = "seed" + seed;
      set(user, "on");
      for (int step = 0; step < 20; step++) {
        String rules =
            Stream.generate(() -> rule(rows, random))
                .limit(1 + random.nextInt(3))
                .collect(Collectors.joining(" "));
        set(user, random.nextInt(5) == 0 ? "(" + rules + ")" : rules);
        for (Command row : rows) {
          compare(user, row, random);
        }
      }
    }
  }

  @Test
  void needsTheSameKeyAndChannelPermissionsForEveryCommand() throws IOException {
    set("split", "+@all %R~a* %W~?1 ~b2 &a*");
    Random random = new Random(1);
    for (Command row : SampleCalls.ROWS) {
      for (int i = 0; i < 20; i++) {
        compare("split", row, random);
      }
    }
  }

  @Test
  void acceptsEveryCommandOfRedisInARule() throws IOException {
    assertEquals(
        List.of(),
        Pattern.compile("[a-z_|-]+")
            .matcher(redis.call("COMMAND", "LIST"))
            .results()
            .map(match -> match.group())
            .filter(name -> !CommandNames.exists(name))
            .toList());
  }

  private static String rule(List<Command> rows, Random random) {
    Command row = rows.get(random.nextInt(rows.size()));
    List<AclCategory> categories = List.copyOf(row.categories());
    String sign = random.nextBoolean() ? "+" : "-";
    return switch (random.nextInt(6)) {
      case 0 -> sign + row.name();
      case 1 -> sign + CommandNames.parent(row.name());
      case 2 -> sign + "@" + categories.get(random.nextInt(categories.size()));
      default -> RULES.get(random.nextInt(RULES.size()));
    };
  }

  private void set(String user, String rules) throws IOException {
    assertEquals(
        redis.call(Words.parse("acl setuser " + user + " " + rules)),
        Words.show(access.setUser(user, List.of(rules.split(" ", -1))).join()),
        user + " " + rules);
  }

  private void compare(String user, Command row, Random random) throws IOException {
    if (!row.isContainer()) {
      String call = SampleCalls.of(row, random);
      Denial denial = access.users().check(user, row, Words.parse(call));
      assertEquals(
          redis.call(Words.parse("acl dryrun " + user + " " + call)),
          denial == null ? "+OK" : '"' + denial.textInDryRun() + '"',
          () -> user + access.users().get(user).rules() + " " + call);
    }
  }
}
