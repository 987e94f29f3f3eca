package io.starling.node.command.reply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.node.command.argument.Doubles;
import io.starling.node.resp.ReplyWriter;
import io.starling.node.resp.RespVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ReplyBufferTest {
  private static final int COUNT = 40_000;

  @ParameterizedTest
  @EnumSource(RespVersion.class)
  void packedItemsAreWrittenLikePlainOnesAndWithinTheirSize(RespVersion version) {
    Random random = new Random(1);
    List<Reply> plain = new ArrayList<>();
    ReplyBuffer buffer = new ReplyBuffer();
    for (int i = 0; i < COUNT; i++) {
      plain.add(anyReply(random));
      buffer.add(plain.getLast());
    }
    for (Reply.Aggregate.Kind kind : Reply.Aggregate.Kind.values()) {
      Reply packed = new Reply.Aggregate(kind, buffer.toList().reversed());
      ByteBuf expected = written(new Reply.Aggregate(kind, plain.reversed()), version);
      assertEquals(expected, written(packed, version));
      assertTrue(ReplySize.of(packed) >= expected.readableBytes());
    }
  }

  @Test
  void shortItemsTakeAboutTheirSizeOnTheWire() {
    ReplyBuffer buffer = new ReplyBuffer();
    for (int i = 0; i < COUNT; i++) {
      buffer.add(Reply.Bulk.of("member:" + i));
    }
    Reply reply = new Reply.Array(buffer.toList());
    int length = written(reply, RespVersion.RESP2).readableBytes();
    assertTrue(ReplySize.of(reply) < 1.2 * length);
    assertTrue(buffer.heapBytes() < 1.6 * length);
    assertNotSame(buffer.toList().getFirst(), buffer.toList().getFirst());
  }

  private static Reply anyReply(Random random) {
    byte[] bytes = new byte[random.nextInt(random.nextInt(500) == 0 ? 70_000 : 20)];
    random.nextBytes(bytes);
    return switch (random.nextInt(12)) {
      case 0 -> Reply.NIL;
      case 1 -> Reply.NIL_ARRAY;
      case 2 -> Reply.OK;
      case 3 -> new Reply.Status("string");
      case 4 -> Reply.number(random.nextLong() >> random.nextInt(64));
      case 5 -> Doubles.reply(random.nextDouble());
      case 6 -> Reply.failure(ErrorCode.ERR, "no");
      case 7 -> Reply.array(anyReply(random), anyReply(random));
      case 8 -> new Reply.Pairs(List.of(anyReply(random), anyReply(random)));
      default -> new Reply.Bulk(bytes);
    };
  }

  private static ByteBuf written(Reply reply, RespVersion version) {
    ByteBuf out = Unpooled.buffer();
    ReplyWriter.write(reply, version, out);
    return out;
  }
}
