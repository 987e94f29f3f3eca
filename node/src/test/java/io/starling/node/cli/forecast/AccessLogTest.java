package io.starling.node.cli.forecast;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.input.InputException;
import io.starling.node.table.Table;
import io.starling.node.table.TableHints;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AccessLogTest {
  @TempDir private Path folder;

  private Table table(String content) throws IOException {
    return Table.open(
        Files.writeString(folder.resolve("log.csv"), content),
        TableHints.none(warning -> {}),
        AccessLog.BYTES_MAX);
  }

  /** Key and count of each line; all are of one second. */
  private List<String> read(String content) throws IOException {
    List<String> lines = new ArrayList<>();
    try (Table table = table(content)) {
      AccessLog log = new AccessLog(table, null, null);
      assertFalse(log.isTotals());
      for (AccessLog.Line line = log.next(); line != null; line = log.next()) {
        assertEquals(1_700_000_000, line.atMillis() / 1000);
        lines.add(new String(line.key(), StandardCharsets.UTF_8) + "=" + line.count());
      }
    }
    return lines;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1700000000,k,2.5",
        "1700000000.0, k , 2.5",
        "\uFEFF1700000000000,k,2.5\r\n",
        "2023-11-14T22:13:20Z;k;2,5",
        "2023-11-14T23:13:20.000+01:00,k,2.5",
        "timestamp,key,count\n\n1700000000,k,2.5\n",
        "\"count\",\"key\",\"time\"\n\"2.5\",\"k\",\"2023-11-14 22:13:20\"",
        ",time,op,key,count\n0,1700000000,GET,k,2.5"
      })
  void readsOneLineInManySpellings(String content) throws IOException {
    assertEquals(List.of("k=2.5"), read(content));
  }

  @Test
  void keepsAnyCharacterInAKeyAndTakesCountsAsOptional() throws IOException {
    assertEquals(
        List.of("a;1;2|3=1.0", " a,\"b\"=3.0", "total=1.0", "null=1.0"),
        read(
            "1700000000,a;1;2|3\n1700000000,\" a,\"\"b\"\"\",3\n1700000000,total\n1700000000,null"));
    assertEquals(List.of("7=1.0", "8=1.0"), read("time,customer\n1700000000,7\n1700000000,8"));
  }

  @Test
  void countsEveryKeyOfMonitorOutput() throws IOException {
    String at = "\n1700000000.5 [0 [::1]:5] ";
    assertEquals(
        List.of("a=1.0", "é\"=1.0", "h=1.0"),
        read(
            ("OK"
                    + at
                    + "'AUTH' 'x'"
                    + at
                    + "'mset' 'a' '1' '\\xc3\\xa9\\'' '2'"
                    + at
                    + "'HGET' 'h' 'f'"
                    + at
                    + "'PUBLISH' 'c' 'm'"
                    + at
                    + "'GET' 'cut")
                .replace('\'', '"')));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "yesterday,k | is not a time",
        "2023-11-14T99:13:20Z,k | is not a time",
        "1700000000 | too few cells",
        "1700000000,k,many | is not a number",
        "1700000000,k,-1 | is negative",
        "1700000000,k,1,234 | 4 cells",
        "1700000000,\"k | not closed"
      })
  void saysWhichLineItDoesNotUnderstandAndWhy(String line, String why) {
    String message =
        assertThrows(InputException.class, () -> read("1700000000,k\n" + line + "\n")).getMessage();
    assertTrue(message.contains("line 2: ") && message.contains(why), message);
  }

  @Test
  void refusesAnEmptyColumnOfKeys() {
    assertTrue(
        assertThrows(InputException.class, () -> read("time,key,count\n1700000000,,5"))
            .getMessage()
            .contains("holds no keys"));
  }

  @Test
  void spreadsTotalsOverMinutesAndSegments() throws IOException {
    long start = 1_793_577_600_000L;
    LoggedLoad expected = new LoggedLoad(start + 86_400_000);
    for (int minute = 0; minute <= 120; minute++) {
      assertTrue(expected.add(1, start + minute * 60_000L, minute < 60 ? 30 : 60));
    }
    try (Table table = table("Time,requests\n1793577600,3600\n1793581200,7200")) {
      assertTrue(new AccessLog(table, null, null).isTotals());
      LoggedLoad load = new LoggedLoad(start + 86_400_000);
      assertEquals(0, new TotalLoad(table, null, null).addTo(load, 2, 0));
      assertArrayEquals(expected.history(1), load.history(1));
    }
  }

  @Test
  void asksWhetherAMetricIsACountOrARate() throws IOException {
    try (Table table = table("Time,GetTypeCmds\n1793577600,5\n1793577660,7\n1793577720,6")) {
      assertTrue(new AccessLog(table, null, null).isTotals());
      assertTrue(
          assertThrows(InputException.class, () -> new TotalLoad(table, null, null))
              .getMessage()
              .contains("--total rate"));
    }
  }
}
