package io.starling.node.command.spec;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.argument.Ascii;
import java.util.List;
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
  /** Depends on the options. */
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

  public List<String> flags() {
    return List.of(flags.split(" ", -1));
  }

  public boolean reads() {
    return reads;
  }

  public boolean writes() {
    return writes;
  }

  /**
   * The usage of a command's first key. A command that is not listed needs the most permissions
   * that its flags allow.
   */
  static KeyUsage ofFirstKey(Command command) {
    return switch (command.name()) {
      case "exists", "touch", "watch", "type", "memory|usage" -> INSPECT;
      case "object|encoding", "object|idletime", "object|freq", "object|refcount" -> INSPECT;
      case "hexists", "hlen", "hstrlen", "llen", "scard", "sismember" -> INSPECT;
      case "strlen", "xlen", "zcard" -> INSPECT;
      case "copy", "sort", "georadius", "georadiusbymember" -> READ;
      case "xreadgroup" -> READ;
      case "pfcount" -> READ_AND_CACHE;
      case "pfmerge" -> READ_AND_INSERT;
      case "getdel", "rename", "renamenx", "spop", "smove" -> TAKE;
      case "lpop", "rpop", "lmpop", "lmove", "rpoplpush" -> TAKE;
      case "blpop", "brpop", "blmpop", "blmove", "brpoplpush" -> TAKE;
      case "zpopmax", "zpopmin", "zmpop", "bzpopmax", "bzpopmin", "bzmpop" -> TAKE;
      case "expire", "expireat", "pexpire", "pexpireat", "persist" -> UPDATE;
      case "setrange", "hmset", "hset", "lset", "sinterstore", "zadd", "geoadd" -> UPDATE;
      case "xack", "xadd", "xclaim", "xsetid", "xgroup|setid" -> UPDATE;
      case "linsert", "lpush", "lpushx", "rpush", "rpushx" -> INSERT;
      case "append", "hsetnx", "pfadd", "sadd", "xgroup|create", "xgroup|createconsumer" -> INSERT;
      case "hdel", "lrem", "ltrim", "srem" -> TRIM;
      case "zrem", "zremrangebylex", "zremrangebyrank", "zremrangebyscore" -> TRIM;
      case "xautoclaim", "xdel", "xtrim", "xgroup|destroy", "xgroup|delconsumer" -> TRIM;
      case "mset", "setex", "psetex", "restore", "bitop", "sdiffstore", "sunionstore" -> OVERWRITE;
      case "zdiffstore", "zinterstore", "zunionstore", "zrangestore", "geosearchstore" -> OVERWRITE;
      case "loadkeys", "loadpiece", "loadend" -> OVERWRITE;
      case "setnx", "msetnx" -> CREATE;
      case "del", "unlink" -> REMOVE;
      case "set", "bitfield" -> VARIABLE;
      case "spublish", "ssubscribe", "sunsubscribe" -> NOT_KEY;

      default -> command.is(CommandFlag.READONLY) ? READ : READ_AND_UPDATE;
    };
  }

  static KeyUsage ofOtherKeys(Command command) {
    return switch (command.name()) {
      case "copy", "rename", "restore", "sort", "georadius", "georadiusbymember" -> OVERWRITE;
      case "renamenx" -> CREATE;
      case "lmove", "blmove", "rpoplpush", "brpoplpush", "smove" -> INSERT;
      case "bitop", "pfmerge" -> READ;
      default -> command.name().endsWith("store") ? READ : ofFirstKey(command);
    };
  }

  /**
   * The usage of one key of a call.
   *
   * @param index among the keys that the command's row finds
   */
  public static KeyUsage of(Command command, List<byte[]> arguments, int index) {
    KeyUsage usage = index == 0 ? ofFirstKey(command) : ofOtherKeys(command);
    if (usage != VARIABLE) {
      return usage;
    }
    return command.name().equals("set") ? ofSet(arguments) : ofBitfield(arguments);
  }

  private static KeyUsage ofSet(List<byte[]> arguments) {
    for (int i = 3; i < arguments.size(); i++) {
      if (Ascii.spells(arguments.get(i), "get")) {
        return READ_AND_UPDATE;
      }
    }
    return OVERWRITE;
  }

  private static KeyUsage ofBitfield(List<byte[]> arguments) {
    int at = 2;
    while (at < arguments.size()) {
      if (Ascii.spells(arguments.get(at), "get")) {
        at += 3;
      } else if (Ascii.spells(arguments.get(at), "overflow")) {
        at += 2;
      } else {
        break;
      }
    }
    return at == arguments.size() ? READ : READ_AND_UPDATE;
  }
}
