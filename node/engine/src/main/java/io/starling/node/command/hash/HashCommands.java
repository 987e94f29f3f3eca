package io.starling.node.command.hash;

import static io.starling.node.command.CommandFlags.EDIT_FAST;
import static io.starling.node.command.CommandFlags.GROW_FAST;
import static io.starling.node.command.CommandFlags.READ_FAST;
import static io.starling.node.command.CommandFlags.READ_SLOW;
import static io.starling.node.command.Row.row;
import static io.starling.node.command.spec.KeyUsage.INSERT;
import static io.starling.node.command.spec.KeyUsage.INSPECT;
import static io.starling.node.command.spec.KeyUsage.READ;
import static io.starling.node.command.spec.KeyUsage.READ_AND_UPDATE;
import static io.starling.node.command.spec.KeyUsage.TAKE;
import static io.starling.node.command.spec.KeyUsage.TRIM;
import static io.starling.node.command.spec.KeyUsage.UPDATE;
import static io.starling.node.command.spec.Keys.key;
import static io.starling.node.command.spec.ReplyExtent.ALL_ELEMENTS;
import static io.starling.node.command.spec.ReplyExtent.COUNT_ARGUMENT;
import static io.starling.node.command.spec.ReplyExtent.COUNT_OR_ONE;
import static io.starling.node.command.spec.ReplyExtent.ELEMENT_PER_ARGUMENT;
import static io.starling.node.command.spec.ReplyExtent.ONE_ELEMENT;
import static io.starling.node.command.spec.ReplyExtent.SMALL;
import static io.starling.node.command.spec.Tip.NO_TIPS;
import static io.starling.node.command.spec.Tip.ORDER_VARIES;
import static io.starling.node.command.spec.Tip.OUTPUT_VARIES;

import io.starling.node.command.Command;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.Row;
import io.starling.node.command.argument.Deadlines.Form;
import io.starling.node.command.spec.WriteKind;
import java.util.List;

/** The rows of the command table for hashes. */
public final class HashCommands {
  private static final String FIELDS = "FIELDS <numfields:int> <field> ...";

  public static final List<Command> ROWS =
      CommandGroup.HASH.of(
          row("hset", -4, GROW_FAST, key(UPDATE), HashWrites::hset)
              .since("2.0.0", "Sets fields.")
              .reply(SMALL, NO_TIPS)
              .syntax("<key> (<field> <value>) ..."),
          row("hmset", -4, GROW_FAST, key(UPDATE), HashWrites::hmset)
              .since("2.0.0", "Sets fields and answers OK.")
              .reply(SMALL, NO_TIPS)
              .syntax("<key> (<field> <value>) ..."),
          row("hsetnx", 4, GROW_FAST, key(INSERT), HashWrites::hsetnx)
              .since("2.0.0", "Sets a field if it does not exist.")
              .reply(SMALL, NO_TIPS)
              .syntax("<key> <field> <value>"),
          row("hdel", -3, EDIT_FAST, key(TRIM), HashWrites::hdel)
              .since("2.0.0", "Deletes fields.")
              .reply(SMALL, NO_TIPS)
              .writeKind(WriteKind.RELEASE)
              .syntax("<key> <field> ..."),
          row("hincrby", 4, GROW_FAST, key(READ_AND_UPDATE), HashWrites::hincrby)
              .since("2.0.0", "Adds an integer to a field.")
              .reply(SMALL, NO_TIPS)
              .syntax("<key> <field> <increment:int>"),
          row("hincrbyfloat", 4, GROW_FAST, key(READ_AND_UPDATE), HashWrites::hincrbyfloat)
              .since("2.6.0", "Adds a floating-point number to a field.")
              .reply(SMALL, NO_TIPS)
              .syntax("<key> <field> <increment:float>"),
          row("hget", 3, READ_FAST, key(READ), HashReads::hget)
              .since("2.0.0", "Returns a field's value.")
              .reply(ONE_ELEMENT, NO_TIPS)
              .syntax("<key> <field>"),
          row("hmget", -3, READ_FAST, key(READ), HashReads::hmget)
              .since("2.0.0", "Returns the values of several fields.")
              .reply(ELEMENT_PER_ARGUMENT, NO_TIPS)
              .syntax("<key> <field> ..."),
          row("hexists", 3, READ_FAST, key(INSPECT), HashReads::hexists)
              .since("2.0.0", "Tells whether a field exists.")
              .reply(SMALL, NO_TIPS)
              .syntax("<key> <field>"),
          row("hstrlen", 3, READ_FAST, key(INSPECT), HashReads::hstrlen)
              .since("3.2.0", "Returns the length of a field's value.")
              .reply(SMALL, NO_TIPS)
              .syntax("<key> <field>"),
          row("hlen", 2, READ_FAST, key(INSPECT), HashReads::hlen)
              .since("2.0.0", "Counts the fields.")
              .reply(SMALL, NO_TIPS)
              .syntax("<key>"),
          row("hkeys", 2, READ_SLOW, key(READ), HashReads::hkeys)
              .since("2.0.0", "Returns all fields.")
              .reply(ALL_ELEMENTS, ORDER_VARIES)
              .syntax("<key>"),
          row("hvals", 2, READ_SLOW, key(READ), HashReads::hvals)
              .since("2.0.0", "Returns all values.")
              .reply(ALL_ELEMENTS, ORDER_VARIES)
              .syntax("<key>"),
          row("hgetall", 2, READ_SLOW, key(READ), HashReads::hgetall)
              .since("2.0.0", "Returns all fields with their values.")
              .reply(ALL_ELEMENTS, ORDER_VARIES)
              .syntax("<key>"),
          row("hrandfield", -2, READ_SLOW, key(READ), HashReads::hrandfield)
              .since("6.2.0", "Returns random fields.")
              .reply(COUNT_ARGUMENT, OUTPUT_VARIES)
              .syntax("<key> [<count:int> [WITHVALUES]]"),
          row("hscan", -3, READ_SLOW, key(READ), HashReads::hscan)
              .since("2.8.0", "Iterates over the fields with a cursor.")
              .reply(COUNT_OR_ONE, OUTPUT_VARIES)
              .syntax("<key> <cursor:int> [MATCH <pattern>] [COUNT <count:int>] [NOVALUES]"),
          setting("hexpire", Form.EX, "Makes fields expire after some seconds."),
          setting("hpexpire", Form.PX, "Makes fields expire after some milliseconds."),
          setting("hexpireat", Form.EXAT, "Makes fields expire at a Unix time in seconds."),
          setting("hpexpireat", Form.PXAT, "Makes fields expire at a Unix time in milliseconds."),
          telling("httl", Form.EX, "Returns the seconds that fields have left."),
          telling("hpttl", Form.PX, "Returns the milliseconds that fields have left."),
          telling("hexpiretime", Form.EXAT, "Returns the deadlines of fields in seconds."),
          telling("hpexpiretime", Form.PXAT, "Returns the deadlines of fields in milliseconds."),
          row("hpersist", -5, EDIT_FAST, key(UPDATE), FieldExpiry::hpersist)
              .since("7.4.0", "Removes the deadlines of fields.")
              .reply(SMALL, NO_TIPS)
              .syntax("<key> " + FIELDS),
          row("hgetex", -5, EDIT_FAST, key(READ_AND_UPDATE), FieldExpiry::hgetex)
              .since("8.0.0", "Returns the values of fields and changes their deadlines.")
              .reply(ELEMENT_PER_ARGUMENT, NO_TIPS)
              .syntax(
                  "<key> [EX <seconds:int>|PX <milliseconds:int>|EXAT"
                      + " <unix-time-seconds:int>|PXAT <unix-time-milliseconds:int>|PERSIST] FIELDS"
                      + " <numfields:int> <field> ..."),
          row("hsetex", -6, GROW_FAST, key(UPDATE), FieldExpiry::hsetex)
              .since("8.0.0", "Sets fields with a deadline.")
              .reply(SMALL, NO_TIPS)
              .syntax(
                  "<key> [NX|XX] [FNX|FXX] [EX <seconds:int>|PX <milliseconds:int>|EXAT"
                      + " <unix-time-seconds:int>|PXAT <unix-time-milliseconds:int>|KEEPTTL] FIELDS"
                      + " <numfields:int> (<field> <value>) ..."),
          row("hgetdel", -5, EDIT_FAST, key(TAKE), HashWrites::hgetdel)
              .since("8.0.0", "Returns the values of fields and deletes them.")
              .reply(ELEMENT_PER_ARGUMENT, NO_TIPS)
              .writeKind(WriteKind.RELEASE)
              .syntax("<key> " + FIELDS));

  private HashCommands() {}

  private static Row setting(String name, Form form, String summary) {
    return row(name, -6, EDIT_FAST, key(UPDATE), FieldExpiry.setting(form, name))
        .since("7.4.0", summary)
        .reply(SMALL, NO_TIPS)
        .syntax("<key> <time:int> [NX|XX|GT|LT] " + FIELDS);
  }

  private static Row telling(String name, Form form, String summary) {
    boolean relative = form == Form.EX || form == Form.PX;
    return row(name, -5, READ_FAST, key(READ), FieldExpiry.telling(form))
        .since("7.4.0", summary)
        .reply(SMALL, relative ? OUTPUT_VARIES : NO_TIPS)
        .syntax("<key> " + FIELDS);
  }
}
