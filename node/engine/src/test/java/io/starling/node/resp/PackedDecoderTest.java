package io.starling.node.resp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.node.command.PackedArguments;
import io.starling.node.command.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/**
 * Taking turns with {@link RequestDecoder}, as on a connection, changes nothing that is decoded.
 */
class PackedDecoderTest {
  private static final RequestLimits LIMITS = RequestLimits.authenticated(1_000, 1 << 20, 1 << 24);
  private static final String DAMAGE = "*$-+0129 \r\nx";

  /** Shared by all connections of a loop. */
  private final PackedDecoder packed = new PackedDecoder();

  private final char[] bounds = new char[1 + 2 * PackedDecoder.ARGUMENTS_MAX];
  private int packedRequests;

  @Property(tries = 400)
  void takesEveryRegularRequestThatHasArrivedWhole(@ForAll long seed) {
    Random random = new Random(seed);
    List<List<byte[]>> requests =
        Stream.generate(() -> request(random)).limit(1 + random.nextInt(40)).toList();
    byte[] input = encode(requests);
    packedRequests = 0;

    List<String> decoded = decode(input, random, input.length, /* packs= */ true);

    assertEquals(requests.stream().map(PackedDecoderTest::text).toList(), decoded);
    assertEquals(requests.stream().filter(PackedDecoderTest::isRegular).count(), packedRequests);
  }

  @Property(tries = 1_500)
  void agreesOnDamagedAndSplitInput(@ForAll long seed) {
    Random random = new Random(seed);
    byte[] input =
        encode(Stream.generate(() -> request(random)).limit(1 + random.nextInt(8)).toList());
    for (int left = random.nextInt(4); left > 0; left--) {
      input = damaged(input, random);
    }

    assertEquals(
        decode(input, random, input.length, /* packs= */ false),
        decode(input, random, 1 + random.nextInt(1 << random.nextInt(16)), /* packs= */ true));
  }

  @Example
  void leavesIrregularAndIncompleteRequestsAlone() {
    String whole = "*2\r\n$3\r\nGET\r\n$0\r\n\r\n";
    assertEquals(whole.length(), parse(whole));
    for (int length = 1; length < whole.length(); length++) {
      assertEquals(PackedDecoder.NONE, parse(whole.substring(0, length)), length + " bytes");
    }
    for (String start :
        List.of("*0\r\n", "*-1\r\n", "*01\r\n", "*\r\n", "*+1\r\n", "*1\n", "$1\r\n", "GET\r\n")) {
      assertEquals(PackedDecoder.NONE, parse(start + "$1\r\na\r\n"), start);
    }
    for (String length : List.of("$01", "$-1", "$", "$1x", "$00001", "*1", ":1")) {
      assertEquals(PackedDecoder.NONE, parse("*1\r\n" + length + "\r\na\r\n"), length);
    }
  }

  @Example
  void isNotUsedWhereLimitsAreTighterThanItsOwn() {
    assertTrue(PackedDecoder.fits(LIMITS));
    assertFalse(PackedDecoder.fits(RequestLimits.UNAUTHENTICATED));
    assertFalse(PackedDecoder.fits(RequestLimits.authenticated(1_000, 8_000, 1 << 24)));
    assertFalse(PackedDecoder.fits(RequestLimits.authenticated(1_000, 1 << 20, 8_192)));
  }

  private int parse(String input) {
    return packed.parse(packed.load(Unpooled.wrappedBuffer(Words.bytes(input))), bounds, 0);
  }

  /** Mostly small, and otherwise near the limits of the packed decoder. */
  private static List<byte[]> request(Random random) {
    int shape = random.nextInt(12);
    if (shape == 0) {
      int framing = "*1\r\n$8177\r\n\r\n".length();
      return List.of(
          bytes(random, PackedDecoder.REQUEST_BYTES_MAX - framing - 1 + random.nextInt(3)));
    }
    int count = shape == 1 ? PackedDecoder.ARGUMENTS_MAX - 1 + random.nextInt(3) : 1 + shape % 4;
    int lengthMax = shape == 2 ? 7_000 : 14;
    return Stream.generate(() -> bytes(random, random.nextInt(lengthMax))).limit(count).toList();
  }

  /** Content that looks like framing. */
  private static byte[] bytes(Random random, int length) {
    byte[] bytes = new byte[length];
    for (int i = 0; i < length; i++) {
      bytes[i] = (byte) DAMAGE.charAt(random.nextInt(DAMAGE.length()));
    }
    return bytes;
  }

  private static boolean isRegular(List<byte[]> request) {
    return request.size() <= PackedDecoder.ARGUMENTS_MAX
        && encode(List.of(request)).length <= PackedDecoder.REQUEST_BYTES_MAX;
  }

  private static byte[] encode(List<List<byte[]>> requests) {
    StringBuilder text = new StringBuilder();
    for (List<byte[]> request : requests) {
      text.append('*').append(request.size()).append("\r\n");
      for (byte[] argument : request) {
        text.append('$').append(argument.length).append("\r\n");
        text.append(Words.text(argument)).append("\r\n");
      }
    }
    return Words.bytes(text.toString());
  }

  /** Inserts or replaces a byte, mostly near the beginning, where large values do not hide it. */
  private static byte[] damaged(byte[] input, Random random) {
    int at = random.nextInt(Math.min(input.length, 1 << random.nextInt(3, 16)));
    StringBuilder text = new StringBuilder(Words.text(input));
    return Words.bytes(
        text.replace(at, at + random.nextInt(2), Words.text(bytes(random, 1))).toString());
  }

  private static String text(List<byte[]> request) {
    return request.stream()
        .map(argument -> argument.length + ":" + Words.text(argument))
        .collect(Collectors.joining());
  }

  /** The requests, and then the error if there is one. */
  private List<String> decode(byte[] input, Random random, int packetBytes, boolean packs) {
    RequestDecoder general = new RequestDecoder();
    List<String> decoded = new ArrayList<>();
    ByteBuf in = Unpooled.buffer();
    try {
      for (int at = 0; at < input.length; at += packetBytes) {
        in.writeBytes(input, at, Math.min(packetBytes, input.length - at));
        for (List<byte[]> request = next(general, in, packs);
            request != null;
            request = next(general, in, packs)) {
          decoded.add(text(request));
        }
        packed.forget();
        if (random.nextBoolean()) {
          in.discardReadBytes();
        }
      }
    } catch (ProtocolException broken) {
      decoded.add("error: " + broken.getMessage());
    }
    return decoded;
  }

  private List<byte[]> next(RequestDecoder general, ByteBuf in, boolean packs)
      throws ProtocolException {
    if (packs && general.isBetweenRequests() && in.isReadable()) {
      int start = packed.load(in);
      int end = packed.parse(start, bounds, 1);
      if (end != PackedDecoder.NONE) {
        in.skipBytes(end - start);
        packedRequests++;
        return new PackedArguments()
            .moveTo(packed.window(), bounds, 1, packed.argumentCount())
            .unpack();
      }
    }
    return general.next(in, LIMITS);
  }
}
