package io.starling.node.acl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.catalog.MemoryCatalog;
import io.starling.node.catalog.Section;
import io.starling.node.command.Words;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AccessControlTest {
  private final MemoryCatalog catalog = new MemoryCatalog();
  private long nowMillis;
  private final AccessControl access = withSetting("configured");

  private AccessControl withSetting(String password) {
    return AccessControl.following(
        catalog,
        Passwords.ofSetting(password, null),
        () -> Instant.ofEpochMilli(nowMillis),
        new AtomicLong()::incrementAndGet);
  }

  private String set(String user, String... rules) {
    return Words.show(access.setUser(user, List.of(rules)).join());
  }

  private boolean allows(String user, String call) {
    List<byte[]> words = Words.parse(call);
    return access.users().check(user, CommandTable.find(words.getFirst()), words) == null;
  }

  @Test
  void changingTheSettingRevokesTheOldPasswordOfAnEditedDefaultUser() {
    assertEquals("+OK", set("default", ">extra", "-flushall"));
    AclUsers restarted = withSetting("changed").users();
    assertEquals(
        List.of("extra", "changed"),
        Stream.of("configured", "extra", "changed")
            .filter(password -> restarted.accept("default", Words.bytes(password)))
            .toList());
    assertFalse(Words.text(catalog.snapshot().get(Section.USERS, "default")).contains("extra"));
    assertFalse(allows("default", "flushall"));
  }

  @Test
  void theSettingCannotBeRemovedByARule() {
    for (String rule : List.of("nopass", "resetpass", "<configured")) {
      assertTrue(set("default", rule).startsWith("-ERR the default user keeps"), rule);
    }
    assertEquals(Reply.OK, withSetting(null).setUser("default", List.of("nopass")).join());
    assertFalse(access.users().accept("default", Words.bytes("any")));
    assertEquals("+OK", set("default", "reset"));
    assertFalse(access.users().accept("default", Words.bytes("configured")));
  }

  @Test
  void aRefusedCallChangesNothingAndShowsNoPassword() {
    for (String rule :
        List.of(
            "<sesame",
            "(>sesame)",
            "(+get >sesame",
            "~a\n+@all",
            "+get|a\n+@all",
            "~" + "x".repeat(300_000))) {
      String reply = set("u", "on", rule);
      assertTrue(reply.startsWith("-ERR") && !reply.contains("sesame"), reply);
    }
    assertEquals(List.of("default"), access.users().names());
  }

  @Test
  void storesPatternsOfAnyBytes() {
    assertEquals("+OK", set("u", "(+get ~\u00ff) +select|\u0085))", "%R~*", "%W~*", "~x"));
    assertTrue(allows("u", "get \\xff)"));
    assertTrue(allows("u", "select \\x85)"));
    assertFalse(allows("u", "get x"));
  }

  @Test
  void deniesUnknownAndUnreadableUsersButToleratesLaterCommands() {
    catalog.put(Section.USERS, "unreadable", Words.bytes("1\non\n+@all\n?")).join();
    catalog.put(Section.USERS, "later", Words.bytes("1\non\n+@all\n-future")).join();
    assertFalse(allows("unknown", "ping"));
    assertFalse(allows("unreadable", "ping"));
    assertTrue(allows("later", "ping"));
  }

  @Test
  void theLogGroupsRepeatsForAMinuteAndIsBounded() {
    access.log().resize(2);
    for (long pause : new long[] {0, 60_001, 60_000, 60_001}) {
      nowMillis += pause;
      access.log().add(Denial.WRONG_PASSWORD, "toplevel", "u", "");
    }
    assertEquals(
        List.of(1L, 2L), access.log().latest(10).stream().map(AclLog.Item::count).toList());
  }

  @Test
  void deniesACallWhoseKeysTakeTooLongToMatch() {
    set("u", "+mget", "~*" + "a".repeat(100) + "b");
    String key = " " + "a".repeat(60_000) + "b";
    assertTrue(allows("u", "mget" + key));
    assertFalse(allows("u", "mget" + key.repeat(4)));
  }

  @Test
  void checksTheKeysThatAreReallyWritten() {
    set("u", "+@all", "~own");
    assertFalse(allows("u", "pfmerge other"));
    assertFalse(allows("u", "georadius own 0 0 1 m store own store other"));
  }

  @Test
  void aRetiredPasswordLogsInTheDefaultUserOnlyAndIsNeverStored() {
    set("other", "on", ">own");
    access.rotate(List.of("new"), List.of("configured"));
    set("default", "-flushall");
    assertTrue(access.users().accept("default", Words.bytes("new")));
    assertTrue(access.users().accept("default", Words.bytes("configured")));
    assertFalse(access.users().accept("other", Words.bytes("configured")));

    access.rotate(List.of("new"), List.of());
    assertFalse(access.users().accept("default", Words.bytes("configured")));
    assertFalse(allows("default", "flushall"));
  }
}
