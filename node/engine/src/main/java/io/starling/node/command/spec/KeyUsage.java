package io.starling.node.command.spec;

import io.starling.node.command.reply.Reply;
import java.util.stream.Stream;

/** What a command does with a key. The flags are those of Redis' key specifications. */
public enum KeyUsage {
  /** Reveals only existence, type or size. */
  INSPECT("RO"),
  READ("RO access"),
  READ_AND_CACHE("RW access"),
  READ_AND_UPDATE("RW access update"),
  READ_AND_INSERT("RW access insert"),
  TAKE("RW access delete"),
  UPDATE("RW update"),
  INSERT("RW insert"),
  TRIM("RW delete"),
  OVERWRITE("OW update"),
  CREATE("OW insert"),
  REMOVE("RM delete"),
  /** Depends on the options; see {@link Keys#variableKey}. */
  VARIABLE("RW access update variable_flags"),
  /** A sharded channel, which is routed like a key. */
  NOT_KEY("not_key");

  private final String flags;
  private final boolean reads;
  private final boolean writes;

  KeyUsage(String flags) {
    this.flags = flags;
    this.reads = flags.contains("access");
    this.writes = Stream.of("update", "insert", "delete").anyMatch(flags::contains);
  }

  public boolean reads() {
    return reads;
  }

  public boolean writes() {
    return writes;
  }

  /** The flags as COMMAND INFO and COMMAND GETKEYSANDFLAGS report them. */
  public Reply toReply() {
    return new Reply.Aggregate(
        Reply.Aggregate.Kind.SET,
        Stream.of(flags.split(" ", -1)).<Reply>map(Reply.Status::new).toList());
  }
}
