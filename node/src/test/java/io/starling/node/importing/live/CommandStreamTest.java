package io.starling.node.importing.live;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import io.starling.node.importing.TargetLimits;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandStreamTest {
  private final List<String> omitted = new ArrayList<>();

  private final List<String> warnings = new ArrayList<>();

  private TargetLimits limits = TargetLimits.OLDER;

  private CommandStream stream(String... commands) {
    StringBuilder wire = new StringBuilder();
    for (String command : commands) {
      String[] words = command.split(" ", -1);
      wire.append("*" + words.length + "\r\n");
      for (String word : words) {
        wire.append("$" + word.length() + "\r\n" + word + "\r\n");
      }
    }
    return new CommandStream(
        new ByteArrayInputStream(wire.toString().getBytes(US_ASCII)),
        0,
        3,
        limits,
        omitted::add,
        warnings::add);
  }

  @ParameterizedTest
  @CsvSource({
    "SET nx get IFEQ pxat GET PXAT 5,SET nx get PXAT 5",
    "MSETEX 2 a 1 b 2 NX PXAT 5,SET a 1 PXAT 5;SET b 2 PXAT 5",
    "XADD s MAXLEN = 5 LIMIT 9 1-1 f v,XADD s MAXLEN = 5 1-1 f v",
    "XADD s 1-1 limit 9,XADD s 1-1 limit 9",
    "XADD s KEEPREF IDMP p i MAXLEN = 5 1-1 idmp v,XADD s MAXLEN = 5 1-1 idmp v",
    "XDELEX s KEEPREF IDS 2 1-1 2-1,XDEL s 1-1 2-1",
    "XACKDEL s g IDS 1 1-1,XACK s g 1-1;XDEL s 1-1",
    "XNACK s g FAIL IDS 1 1-1 RETRYCOUNT 2 FORCE,XCLAIM s g  0 1-1 RETRYCOUNT 2 FORCE TIME 0 JUSTID",
    "HSETEX h FNX FIELDS 1 f v,HSET h f v",
    "HSETEX h FIELDS 1 f v PXAT 5 FNX,HSETEX h PXAT 5 FIELDS 1 f v",
    "HSETEX h KEEPTTL FIELDS 1 f v,HSETEX h KEEPTTL FIELDS 1 f v",
    "HPEXPIREAT h 5 FIELDS 1 f NX,HPEXPIREAT h 5 NX FIELDS 1 f",
    "XACKDEL s g IDS 2 1-1 2-1,XACKDEL s g IDS 2 1-1 2-1",
    "HGETDEL h FIELDS 2 f g,HDEL h f g",
    "FUNCTION LOAD code,FUNCTION LOAD REPLACE code",
    "FUNCTION RESTORE p APPEND,FUNCTION RESTORE p REPLACE"
  })
  void translates(String propagated, String applied) throws IOException {
    assertEquals(
        applied,
        stream(propagated).nextBatch(1).getFirst().commands().stream()
            .map(command ->
                command.stream()
                    .map(word -> new String(word, US_ASCII))
                    .collect(Collectors.joining(" ")))
            .collect(Collectors.joining(";")));
  }

  @Test
  void readsATransactionToItsEnd() throws IOException {
    CommandStream stream =
        stream("MULTI", "INCR a", "SELECT 1", "PUBLISH c m", "DEL b", "EXEC", "INCR c");
    assertEquals(
        List.of("3 false", "1 true"),
        stream.nextBatch(1).stream()
            .map(write -> write.database() + " " + write.joined())
            .toList());
    assertEquals(1, stream.activity());
    assertFalse(stream.nextBatch(stream.offset() + 1).getFirst().joined());
  }

  @Test
  void dropsTheDuplicatesOfAnIdempotentProducerAndWarnsOnce() throws IOException {
    CommandStream stream =
        stream(
            "MULTI",
            "XADD s IDMPAUTO p 1-1 f v",
            "XADD s IDMPAUTO p * f v",
            "XCFGSET s IDMP-DURATION 5",
            "XADD t 1-1 idmp v",
            "EXEC");
    assertEquals(2, stream.nextBatch(1).size());
    assertLinesMatch(List.of("Warning: key \"s\" in database 3: .*IDMP.*"), warnings);
  }

  @Test
  void namesWhatCannotBeTaken() throws IOException {
    assertEquals(
        List.of(),
        stream(
                "MULTI",
                "JSON.SET j . 1",
                "SET big " + "x".repeat((8 << 20) + 1),
                "SELECT 16",
                "INCR a",
                "EXEC")
            .nextBatch(1));
    assertLinesMatch(
        List.of("JSON.SET .*no such write command", "SET .*big.*8 MiB.*", "INCR .*16 databases"),
        omitted);
  }

  @Test
  void aTargetWithLargeRequestsGetsLongArgumentsAndWholeTransactions() throws IOException {
    limits = new TargetLimits(true, 10 << 20, 20 << 20);
    String set = "SET big " + "x".repeat(9 << 20);
    CommandStream stream =
        stream(
            "MULTI",
            set,
            set,
            "INCR a",
            "EXEC",
            set + "x".repeat(2 << 20),
            "MULTI",
            set,
            set,
            set,
            "INCR a",
            "EXEC");
    assertEquals(3, stream.nextBatch(1).size());
    assertEquals(List.of(), warnings);
    assertEquals(List.of(), stream.nextBatch(stream.offset() + 1));
    assertLinesMatch(List.of("SET .*big.*10 MiB.*proto-max-bulk-len.*"), omitted);
    assertEquals(3, stream.nextBatch(stream.offset() + 1).size());
    assertLinesMatch(List.of("Applying a transaction in parts.*"), warnings);
  }
}
