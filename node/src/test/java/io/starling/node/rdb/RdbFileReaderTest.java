package io.starling.node.rdb;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.importing.RdbSurvey;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RdbFileReaderTest {
  private final List<String> omissions = new ArrayList<>();
  private final RdbSurvey survey = new RdbSurvey(omission -> omissions.add(omission.toString()));

  @Test
  void readsAFileOfValkeyAndStopsAtItsEnd() throws IOException {
    InputStream in = new ByteArrayInputStream(Arrays.copyOf(valkey(), valkey().length + 3));
    assertTrue(RdbFileReader.read(in, survey));
    assertEquals(3, in.available());
    assertEquals(6, survey.keys());
    assertEquals(1, survey.functions());
    assertEquals(
        List.of(
            "key \"fields\" in database 1: a hash with field expiry is not supported",
            "key \"far\" in database 16: a database above 15 is not supported"),
        omissions);
  }

  @Test
  void refusesEveryTruncationAndEveryFlippedBit() throws IOException {
    byte[] file = valkey();
    for (int at = 0; at < file.length; at++) {
      assertRefused(Arrays.copyOf(file, at), "cut at " + at);
      for (int bit = 0; bit < Byte.SIZE; bit++) {
        byte[] damaged = file.clone();
        damaged[at] ^= (byte) (1 << bit);
        assertRefused(damaged, "bit " + bit + " of byte " + at);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "07 016b 8145e25238df912c03 0205 0300000000 050161 00, module type ReJSON-RL",
    "f7 8145e25238df912c03 0202 00, global data",
    "18 016b 0100000000000000 01 05 0166 0176, field expiry",
    "19 016b 0100000000000000 03aabbcc, field expiry",
    "02 016b 00, empty collection"
  })
  void namesWhatItCannotTakeAndGoesOn(String record, String reason) throws IOException {
    assertSkipped(reason, out -> out.bytes(hex(record)));
  }

  @ParameterizedTest
  @CsvSource({
    "00, 65537, 0176, the key needs 65537",
    "02 016b 02, 8388593, 0176, an element needs 8388609",
    "01 016b 02, 8388609, 0176, an element needs 8388609"
  })
  void skipsWhatIsOneByteTooLong(String before, int length, String after, String reason)
      throws IOException {
    assertSkipped(
        reason,
        out -> {
          out.bytes(hex(before));
          out.string(new byte[length]);
          out.bytes(hex(after));
        });
  }

  private void assertSkipped(String reason, Consumer<RdbOutput> record) throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    file.writeBytes("REDIS0012".getBytes(UTF_8));
    record.accept(new RdbOutput(file));
    file.writeBytes(hex("00 0161 0162 ff 0000000000000000"));
    assertFalse(RdbFileReader.read(new ByteArrayInputStream(file.toByteArray()), survey));
    assertEquals(1, survey.keys());
    assertEquals(1, omissions.size());
    assertTrue(omissions.getFirst().contains(reason), omissions::toString);
  }

  private void assertRefused(byte[] file, String damage) {
    assertThrows(
        RdbException.class,
        () -> RdbFileReader.read(new ByteArrayInputStream(file), survey),
        damage);
  }

  private static byte[] hex(String text) {
    return HexFormat.of().parseHex(text.replace(" ", ""));
  }

  /** Saved by Valkey 9.1. */
  private static byte[] valkey() throws IOException {
    try (InputStream in = RdbFileReaderTest.class.getResourceAsStream("/rdb/valkey-9.rdb")) {
      return in.readAllBytes();
    }
  }
}
