package io.starling.node.bench;

import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class RequestWriterTest {
  @Test
  void valuesHaveTheirSizeWhetherOrNotItIsAMultipleOfEight() {
    for (int bytes : new int[] {0, 1, 8, 9, 1001}) {
      assertTrue(
          set(new RequestWriter(bytes, 0))
              .matches("(?s).*k\r\n\\$" + bytes + "\r\n.{" + bytes + "}\r\n"),
          bytes + " bytes");
    }
  }

  @Test
  void eachWriteHasItsOwnValue() {
    RequestWriter writer = new RequestWriter(100, 0);
    assertNotEquals(set(writer), set(writer));
  }

  private static String set(RequestWriter writer) {
    ByteBuf out = Unpooled.buffer();
    writer.write(new Request(false, new byte[] {'k'}), out);
    return out.toString(StandardCharsets.ISO_8859_1);
  }
}
