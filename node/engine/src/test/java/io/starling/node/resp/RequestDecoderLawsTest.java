package io.starling.node.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class RequestDecoderLawsTest {
  private static final RequestLimits LIMITS = RequestLimits.authenticated(1024, 1 << 20, 1L << 30);

  /** Lines that arrive whole are read in another way than those that trickle in. */
  @Property
  void aLineMeansTheSameWholeAndByteByByte(@ForAll("numbers") String number) {
    for (String begin : List.of("*", "*1\r\n$", "*1\r\n:")) {
      String bytes = begin + number + "\r\n" + "$1\r\nx\r\n".repeat(20);
      assertEquals(outcome(bytes.split("")), outcome(bytes));
    }
  }

  @Provide
  Arbitrary<String> numbers() {
    return Arbitraries.oneOf(
        Arbitraries.strings().withChars("019").ofMaxLength(7),
        Arbitraries.strings().withChars("019-/:\r\n\u00b1").ofMaxLength(7));
  }

  private static List<String> outcome(String... packets) {
    RequestDecoder decoder = new RequestDecoder();
    ByteBuf received = Unpooled.buffer();
    List<String> outcome = new ArrayList<>();
    try {
      for (String packet : packets) {
        received.writeBytes(packet.getBytes(ISO_8859_1));
        for (List<byte[]> request = decoder.next(received, LIMITS);
            request != null;
            request = decoder.next(received, LIMITS)) {
          outcome.add(request.stream().map(it -> new String(it, ISO_8859_1)).toList().toString());
        }
      }
      outcome.add("holds " + decoder.heldBytes());
    } catch (ProtocolException broken) {
      outcome.add(String.valueOf(broken.getMessage()));
    }
    return outcome;
  }
}
