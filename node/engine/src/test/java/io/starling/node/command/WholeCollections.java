package io.starling.node.command;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Large values of each type, and commands on all of their elements. */
final class WholeCollections {
  /** Those that change an input come last for their type. See {@link #words} for the capitals. */
  static final List<String> COMMANDS =
      List.of(
          """
          hgetall h,hkeys h,hvals h,hmget h MEMBERS,hrandfield h HALF withvalues,hset h SCORED,hdel h MEMBERS,\
          smembers s,sunion s t s,sinter s t,sdiff s t,sdiff t s,sintercard 2 s t,sunionstore d s t,sinterstore d s t,\
          sdiffstore d s t,smismember s MEMBERS,srandmember s HALF,srandmember s -HALF,sort s alpha desc,sadd s MEMBERS,srem t MEMBERS,\
          lrange l 0 -1,lpos l 0 count 0,lpos l 0 rank -2 count HALF,sort l,sort l desc limit 7 HALF,sort l alpha store d,\
          sort l by nosort desc limit 3 HALF,lrem l -TENTH 0,lrem l 0 0,lpush l MEMBERS,rpop l TENTH,lpop l TENTH,ltrim l TENTH -TENTH,ltrim l 5 20,\
          zrange y 0 -1 withscores,zrevrangebyscore y +inf 5,zrandmember y HALF,zunion 3 y z s withscores,zinter 2 y z aggregate max withscores,\
          zdiff 2 y s withscores,zintercard 2 y z,zunionstore d 2 y z weights 2 -1,zinterstore d 2 t y,zdiffstore d 2 z y,zrangestore d z 3 -3,\
          zrangestore d long 0 -1,zunionstore d 2 long y,zadd y gt ch SCORED,zadd z xx ch SCORED,zadd long ch SCORED,zadd new SCORED,zrem z MEMBERS,zrem long MEMBERS,\
          zpopmax y TENTH,zremrangebyrank y 10 HALF,zremrangebyscore long 0 30,\
          geosearch g fromlonlat 5 5 byradius 900 km desc withdist,geosearchstore d g fromlonlat 5 5 bybox 900 900 km,\
          xrange x - +,xrevrange x + - count HALF,xread streams x 0,xreadgroup group r a streams x >,xgroup setid x r TENTH,\
          xreadgroup group r b count HALF streams x >,xreadgroup group r a streams x 0,xautoclaim x r c 0 0 count TENTH justid,\
          xgroup delconsumer x r b,xtrim x maxlen HALF,xadd x maxlen 10 9999999 f v,xgroup destroy x r\
          """
              .split(",", -1));

  private final int size;

  WholeCollections(int size) {
    this.size = size;
  }

  List<List<byte[]>> creation() {
    List<List<byte[]>> commands = new ArrayList<>();
    commands.add(each("hset h", i -> member(i) + " v" + i));
    commands.add(each("sadd s", this::member));
    commands.add(each("sadd t", i -> member(2 * i)));
    commands.add(each("rpush l", i -> "" + (i % 3 == 0 ? 0 : i * 7_919 % size)));
    commands.add(each("zadd y", i -> i * 7_919 % (size / 4) + " " + member(i)));
    commands.add(each("zadd z", i -> i + ".5 " + member(3 * i)));
    commands.add(
        each("zadd long", i -> i % 100 + " " + (i % 8 == 0 ? "x".repeat(60) : "") + member(i)));
    commands.add(
        each(
            "geoadd g",
            i -> i * 7_919L % 99_991 / 1e4 + " " + i * 104_729L % 99_989 / 1e4 + " " + member(i)));
    for (int i = 1; i <= size; i++) {
      commands.add(Words.of("xadd", "x", i + "-1", "f", member(i)));
    }
    commands.add(words("xgroup create x r 0"));
    return commands;
  }

  /** MEMBERS and SCORED stand for many arguments, some of them twice; HALF and TENTH for counts. */
  List<byte[]> words(String command) {
    if (command.endsWith(" MEMBERS")) {
      return each(command.replace(" MEMBERS", ""), i -> member(i * 5 % (2 * size)));
    }
    if (command.endsWith(" SCORED")) {
      return each(command.replace(" SCORED", ""), i -> i % 977 + " " + member(i * 5 % (2 * size)));
    }
    return Words.of(
        command.replace("HALF", "" + size / 2).replace("TENTH", "" + size / 10).split(" ", -1));
  }

  private String member(int number) {
    return "member:" + number;
  }

  private List<byte[]> each(String start, IntFunction<String> arguments) {
    return Words.of(
        IntStream.range(0, size)
            .mapToObj(arguments)
            .collect(Collectors.joining(" ", start + " ", ""))
            .split(" ", -1));
  }
}
