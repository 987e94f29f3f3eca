package io.starling.node.resp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.node.command.reply.Reply;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ReplyEncoderTest {
  @ParameterizedTest
  @EnumSource(RespVersion.class)
  void writesWhatTheWriterWritesInBoundedPieces(RespVersion version) {
    for (int seed = 0; seed < 300; seed++) {
      Random random = new Random(seed);
      Reply reply = reply(random, 3);
      ByteBuf whole = Unpooled.buffer();
      ReplyWriter.write(reply, version, whole);

      ByteBuf pieces = Unpooled.buffer();
      ReplyEncoder encoder = new ReplyEncoder(reply, version);
      for (boolean complete = false; !complete; ) {
        int bytes = 1 + random.nextInt(500);
        int before = pieces.writerIndex();
        complete = encoder.write(pieces, bytes);
        assertTrue(pieces.writerIndex() - before < bytes + 1_100, "seed " + seed);
      }
      assertEquals(whole, pieces, "seed " + seed);
    }
  }

  private static Reply reply(Random random, int depth) {
    byte[] text = new byte[random.nextInt(4_000)];
    random.nextBytes(text);
    return switch (random.nextInt(depth == 0 ? 5 : 10)) {
      case 0 -> new Reply.Bulk(text);
      case 1 -> new Reply.Scalar(Reply.Scalar.Kind.VERBATIM, text);
      case 2 -> new Reply.Scalar(Reply.Scalar.Kind.DOUBLE, new byte[] {'1'});
      case 3 -> Reply.number(random.nextLong());
      case 4 -> Reply.NIL_ARRAY;
      case 5 -> new Reply.Array(items(random, depth));
      case 6 -> new Reply.Pairs(items(random, depth));
      default ->
          new Reply.Aggregate(
              List.of(Reply.Aggregate.Kind.values()).get(random.nextInt(4)), items(random, depth));
    };
  }

  private static List<Reply> items(Random random, int depth) {
    return Stream.generate(() -> reply(random, depth - 1)).limit(2L * random.nextInt(3)).toList();
  }
}
