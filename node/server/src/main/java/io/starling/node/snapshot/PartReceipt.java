package io.starling.node.snapshot;

import io.starling.node.command.reply.Reply;
import io.starling.storage.id.NodeId;
import java.util.stream.Stream;

/** A primary's reply to the command that begins a part. */
record PartReceipt(NodeId source, int part, long keys, long wallMillis) {
  Reply toReply() {
    return new Reply.Array(
        Stream.of(source.high(), source.low(), (long) part, keys, wallMillis)
            .map(Reply::number)
            .toList());
  }

  static PartReceipt of(Reply reply) {
    long[] fields =
        ((Reply.Array) reply)
            .items().stream().mapToLong(item -> ((Reply.Number) item).value()).toArray();
    return new PartReceipt(new NodeId(fields[0], fields[1]), (int) fields[2], fields[3], fields[4]);
  }
}
