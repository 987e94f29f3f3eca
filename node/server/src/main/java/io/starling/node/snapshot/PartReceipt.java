package io.starling.node.snapshot;

import io.starling.node.command.reply.Reply;
import io.starling.storage.id.NodeId;
import java.util.stream.Stream;

/** A primary's reply to the command that begins a part. */
record PartReceipt(NodeId source, int part, long keys, long wallMillis, boolean fieldsExpire) {
  Reply toReply() {
    return new Reply.Array(
        Stream.of(
                source.high(), source.low(), (long) part, keys, wallMillis, fieldsExpire ? 1L : 0L)
            .map(Reply::number)
            .toList());
  }

  static PartReceipt of(Reply reply) {
    long[] fields =
        ((Reply.Array) reply)
            .items().stream().mapToLong(item -> ((Reply.Number) item).value()).toArray();
    // Release 0.2.0 sends five numbers.
    return new PartReceipt(
        new NodeId(fields[0], fields[1]),
        (int) fields[2],
        fields[3],
        fields[4],
        fields.length > 5 && fields[5] != 0);
  }
}
