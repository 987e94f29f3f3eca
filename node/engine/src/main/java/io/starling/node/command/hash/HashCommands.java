package io.starling.node.command.hash;

import static io.starling.node.command.CommandGroup.EDIT_FAST;
import static io.starling.node.command.CommandGroup.GROW_FAST;
import static io.starling.node.command.CommandGroup.READ;
import static io.starling.node.command.CommandGroup.READ_FAST;
import static io.starling.node.command.KeyRange.ONE;

import io.starling.node.command.Command;
import io.starling.node.command.CommandGroup;
import java.util.List;

/** The rows of the command table for hashes. */
public final class HashCommands {
  private static final CommandGroup GROUP = new CommandGroup("hash");

  public static final List<Command> ROWS =
      List.of(
          GROUP.row("hset", -4, GROW_FAST, ONE, HashWrites::hset).since("2.0.0", "Sets fields."),
          GROUP
              .row("hmset", -4, GROW_FAST, ONE, HashWrites::hmset)
              .since("2.0.0", "Sets fields and answers OK."),
          GROUP
              .row("hsetnx", 4, GROW_FAST, ONE, HashWrites::hsetnx)
              .since("2.0.0", "Sets a field if it does not exist."),
          GROUP.row("hdel", -3, EDIT_FAST, ONE, HashWrites::hdel).since("2.0.0", "Deletes fields."),
          GROUP
              .row("hincrby", 4, GROW_FAST, ONE, HashWrites::hincrby)
              .since("2.0.0", "Adds an integer to a field."),
          GROUP
              .row("hincrbyfloat", 4, GROW_FAST, ONE, HashWrites::hincrbyfloat)
              .since("2.6.0", "Adds a floating-point number to a field."),
          GROUP
              .row("hget", 3, READ_FAST, ONE, HashReads::hget)
              .since("2.0.0", "Returns a field's value."),
          GROUP
              .row("hmget", -3, READ_FAST, ONE, HashReads::hmget)
              .since("2.0.0", "Returns the values of several fields."),
          GROUP
              .row("hexists", 3, READ_FAST, ONE, HashReads::hexists)
              .since("2.0.0", "Tells whether a field exists."),
          GROUP
              .row("hstrlen", 3, READ_FAST, ONE, HashReads::hstrlen)
              .since("3.2.0", "Returns the length of a field's value."),
          GROUP
              .row("hlen", 2, READ_FAST, ONE, HashReads::hlen)
              .since("2.0.0", "Counts the fields."),
          GROUP.row("hkeys", 2, READ, ONE, HashReads::hkeys).since("2.0.0", "Returns all fields."),
          GROUP.row("hvals", 2, READ, ONE, HashReads::hvals).since("2.0.0", "Returns all values."),
          GROUP
              .row("hgetall", 2, READ, ONE, HashReads::hgetall)
              .since("2.0.0", "Returns all fields with their values."),
          GROUP
              .row("hrandfield", -2, READ, ONE, HashReads::hrandfield)
              .since("6.2.0", "Returns random fields."),
          GROUP
              .row("hscan", -3, READ, ONE, HashReads::hscan)
              .since("2.8.0", "Iterates over the fields with a cursor."));

  private HashCommands() {}
}
