package io.starling.node.command.blocking;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.node.command.Access;
import io.starling.node.command.observe.WaiterId;
import io.starling.storage.entry.ValueType;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.stream.Stream;

/** The internal requests of one connection's blocking pops. */
public final class Pops {
  private Pops() {}

  public static List<byte[]> attempt(long serial, String command) {
    return request(serial, 0, command).encode(Access.EDIT.nameOf(WaitRequest.ATTEMPT));
  }

  public static List<byte[]> recall(long serial) {
    return request(serial, 1, "BLPOP l 0").encode(WaitRequest.RECALL);
  }

  private static WaitRequest request(long serial, long ticket, String command) {
    return new WaitRequest(
        new WaiterId(new NodeId(1, 1), 0),
        new AttemptId(1, serial),
        ticket,
        ValueType.LIST,
        Stream.of(command.split(" ")).map(word -> word.getBytes(US_ASCII)).toList());
  }
}
