package io.starling.node.rdb;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.importing.RdbSurvey;
import io.starling.node.importing.TargetLimits;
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
  private final RdbSurvey survey =
      new RdbSurvey(
          TargetLimits.OLDER, omission -> omissions.add(omission.toString()), omissions::add);

  @Test
  void readsAFileOfValkeyAndStopsAtItsEnd() throws IOException {
    InputStream in = new ByteArrayInputStream(Arrays.copyOf(valkey(), valkey().length + 3));
    assertTrue(RdbFileReader.read(in, survey));
    assertEquals(3, in.available());
    assertEquals(6, survey.keys());
    assertEquals(1, survey.functions());
    assertEquals(
        List.of(
            "key \"fields\" in database 1: a hash with field expiry, below feature level 3, is not supported",
            "key \"far\" in database 16: a database above 15 is not supported"),
        omissions);
  }

  /** Saved by Redis 8.8.0. The hashes "packed" and "table" had a field's deadline removed. */
  @Test
  void readsAFileOfRedis8() throws IOException {
    try (InputStream in = RdbFileReaderTest.class.getResourceAsStream("/rdb/redis-8.8.rdb")) {
      assertTrue(RdbFileReader.read(in, survey));
    }
    assertEquals(4, survey.keys());
    assertEquals(
        List.of(
            "Warning: key \"once\" in database 0: " + RdbVisitor.IDEMPOTENCY_LOST,
            "key \"array\" in database 0: an array is not supported",
            "key \"expiring\" in database 0: a hash with field expiry, below feature level 3, is not supported",
            "key \"expiring-table\" in database 0: a hash with field expiry, below feature level 3, is not supported"),
        omissions.stream().sorted().toList());
  }

  @ParameterizedTest
  @CsvSource({
    "REDIS0013, 1a 016b 00 00 0000 0000 0000 00 00 4064 4064 00 00 00",
    "REDIS0099, 00 016b 0176",
    "VALKEY081, 16 016b 01 0166 0176 ffffffffffffffff"
  })
  void takesKnownRecordsUnderAnyVersion(String header, String record) throws IOException {
    RdbFileReader.read(file(header, record), survey);
    assertEquals(1, survey.keys());
    assertEquals(List.of(), omissions);
  }

  @ParameterizedTest
  @CsvSource({
    "REDIS0015, 63 016b 00, RDB value type 99 is not supported",
    "VALKEY081, 1b 016b 00, RDB value type 27 is not supported",
    "REDIS0012, 0b 016b 0100, Bad data format: the data ends early"
  })
  void namesTheKeyAtWhichItMustStop(String header, String record, String reason) {
    assertEquals(
        "key \"k\" in database 0: " + reason,
        assertThrows(RdbException.class, () -> RdbFileReader.read(file(header, record), survey))
            .getMessage());
  }

  @Test
  void warnsOfAStringThatGetCannotReturn() throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    file.writeBytes("REDIS0004\0\1k".getBytes(UTF_8));
    new RdbOutput(file).string(new byte[(32 << 20) + 1]);
    file.write(0xff);
    RdbFileReader.read(new ByteArrayInputStream(file.toByteArray()), survey);
    assertEquals(1, survey.keys());
    assertLinesMatch(List.of("Warning: key \"k\" .* GETRANGE"), omissions);
  }

  private static InputStream file(String header, String record) {
    return new ByteArrayInputStream(
        hex(HexFormat.of().formatHex(header.getBytes(UTF_8)) + record + "ff 0000000000000000"));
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
    "f3 01 6b6d6574 0205 00, module metadata of key \"a\"",
    "f6 036c6962 034c5541 00 0178, function library \"lib\"",
    "13 016b 00 01 0000 0000 0000 00 00, key \"k\" in database 0: Bad data format: a stream counts 1",
    "02 016b 00, empty collection"
  })
  void namesWhatItCannotTakeAndGoesOn(String record, String reason) throws IOException {
    assertSkipped(reason, out -> out.bytes(hex(record)));
  }

  @ParameterizedTest
  @CsvSource({
    "00, 65537, 0176, the key needs 65537",
    "02 016b 02, 8388605, 0176, an element needs 8388609",
    "04 016b 01, 8388605, 0176, a field needs 8388609",
    "05 016b 01, 6291457, 0000000000000000, a member needs 6291457",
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
