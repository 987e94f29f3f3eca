package io.starling.node.command;

import static io.starling.node.command.CommandFlag.BLOCKING;
import static io.starling.node.command.CommandFlag.FAST;
import static io.starling.node.command.CommandFlag.PUBSUB;
import static io.starling.node.command.CommandFlags.ANY_TIME;
import static io.starling.node.command.CommandFlags.EDIT_SLOW;
import static io.starling.node.command.CommandFlags.GROW_FAST;
import static io.starling.node.command.CommandFlags.READ_FAST;
import static io.starling.node.command.CommandFlags.flags;
import static io.starling.node.command.Row.connection;
import static io.starling.node.command.Row.container;
import static io.starling.node.command.Row.local;
import static io.starling.node.command.Row.row;
import static io.starling.node.command.spec.KeyUsage.INSERT;
import static io.starling.node.command.spec.KeyUsage.OVERWRITE;
import static io.starling.node.command.spec.KeyUsage.READ;
import static io.starling.node.command.spec.KeyUsage.TAKE;
import static io.starling.node.command.spec.KeyUsage.UPDATE;
import static io.starling.node.command.spec.Keys.NO_KEYS;
import static io.starling.node.command.spec.Keys.countedKeys;
import static io.starling.node.command.spec.Keys.key;
import static io.starling.node.command.spec.Keys.twoKeys;
import static io.starling.node.command.spec.ReplyExtent.SMALL;
import static io.starling.node.command.spec.Tip.NO_TIPS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.ExecutionScope.Split;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.spec.AclCategory;
import io.starling.node.command.spec.BlockingForm;
import io.starling.node.command.spec.Channels;
import io.starling.node.command.spec.Keys;
import io.starling.node.command.spec.Tip;
import io.starling.node.command.spec.WriteKind;
import java.util.List;
import org.junit.jupiter.api.Test;

class RowTest {
  private static final SegmentCommand NOTHING = (view, arguments) -> Reply.OK;

  @Test
  void derivesCategoriesFlagsAndTipsFromTheOtherFacts() {
    Command command =
        CommandGroup.LIST.of(example(READ_FAST, countedKeys(1, READ)).split(Split.SUM)).getFirst();

    assertEquals(
        List.of(AclCategory.READ, AclCategory.LIST, AclCategory.FAST),
        List.copyOf(command.categories()));
    assertTrue(command.is(CommandFlag.MOVABLEKEYS));
    assertEquals(List.of(Tip.TO_SHARDS_OF_KEYS, Tip.SUM_OF_REPLIES), command.description().tips());
  }

  @Test
  void requiresCategoriesInAGroupThatImpliesNone() {
    assertRefused(
        "must declare its ACL categories with acl() or aclFromFlags()",
        CommandGroup.SERVER,
        example(EDIT_SLOW, key(UPDATE)));
  }

  @Test
  void requiresTheWriteKindOfWhatMayWakeAClient() {
    assertRefused(
        "must declare its writeKind()", CommandGroup.LIST, example(GROW_FAST, key(INSERT)));
    assertRefused(
        "must declare its writeKind()", CommandGroup.PUBSUB, publishing().channels(Channels.FIRST));
    assertEquals(
        WriteKind.PLAIN,
        CommandGroup.HASH.of(example(GROW_FAST, key(INSERT))).getFirst().writeKind());
  }

  @Test
  void requiresTheFormOfABlockingCommandAndOfNoOther() {
    String fault = "must declare blocks() if and only if it has the flag BLOCKING";
    assertRefused(fault, CommandGroup.LIST, example(EDIT_SLOW.and(BLOCKING), key(TAKE)));
    assertRefused(fault, CommandGroup.LIST, example(EDIT_SLOW, key(TAKE)).blocks(BlockingForm.POP));
  }

  @Test
  void requiresTheChannelsThatAclsCheck() {
    assertRefused(
        "must declare channels() if and only if it has the flag PUBSUB",
        CommandGroup.PUBSUB,
        publishing());
  }

  @Test
  void requiresKeysThatAgreeWithTheFlags() {
    assertRefused(
        "runs in a segment and must declare its keys",
        CommandGroup.HASH,
        example(READ_FAST, NO_KEYS));
    assertRefused(
        "must have one of the flags READONLY and WRITE",
        CommandGroup.HASH,
        example(flags(FAST), key(READ)));
    assertRefused(
        "has the flag READONLY but writes a key",
        CommandGroup.HASH,
        example(READ_FAST, twoKeys(READ, OVERWRITE)));
  }

  @Test
  void requiresTheSyntaxThatHelpShows() {
    Row help = local("example|help", 2, ANY_TIME).since("1.0.0", "Helps.").noTips();
    Row get = local("example|get", 3, ANY_TIME).since("1.0.0", "Gets.").noTips();
    Row both = container("example", get, help).since("1.0.0", "An example.");

    assertEquals(
        "command 'example|get' must declare its syntax() for HELP",
        assertThrows(IllegalArgumentException.class, () -> CommandGroup.CONNECTION.of(both))
            .getMessage());
  }

  private static Row example(CommandFlags flags, Keys keys) {
    return row("example", -3, flags, keys, NOTHING)
        .since("1.0.0", "An example.")
        .reply(SMALL, NO_TIPS);
  }

  private static Row publishing() {
    return connection("example", 3, flags(PUBSUB), NO_KEYS).since("1.0.0", "An example.").noTips();
  }

  private static void assertRefused(String fault, CommandGroup group, Row row) {
    assertEquals(
        "command 'example' " + fault,
        assertThrows(IllegalArgumentException.class, () -> group.of(row)).getMessage());
  }
}
