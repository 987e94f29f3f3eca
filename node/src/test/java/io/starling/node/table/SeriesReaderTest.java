package io.starling.node.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.input.InputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SeriesReaderTest {
  private static final Map<Long, Double> CLEAN = Map.of(1794524400L, 1234.0, 1794528000L, 5.5);

  @TempDir private Path folder;
  private final List<String> warnings = new ArrayList<>();
  private TableHints hints = TableHints.none(warnings::add);

  /** Values by second; $1 and $2 stand for the times of {@link #CLEAN}. */
  private Map<Long, Double> read(String content) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("f"),
            content.replace("$1", "2026-11-12 23:00:00").replace("$2", "2026-11-13 00:00:00"));
    Map<Long, Double> samples = new TreeMap<>();
    try (Table table = Table.open(file, hints, Table.BYTES_MAX)) {
      SeriesReader series = new SeriesReader(table, null, null, 1000);
      while (series.advance()) {
        assertNull(samples.put(series.atMillis() / 1000, series.value()));
      }
    }
    return samples;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "time,n\n$1,1234\n$2,5.5",
        "$1,1234\r$2,5.5\r",
        "sep=;\r\n\"Time\";\"n\"\r\n$1;1.234\r\n$2;5,5",
        "time\tn\n$1\t1\u00a0234\n$2\t5,5",
        "time, n\n$1, \"1,234\"\n$2, 5.5",
        "time|n\n$1|1'234\n$2|5.5",
        ",time,n\n0,$1,1234\n1,$2,5.5",
        "id,time,n\n7,$1,1234\n9,$2,5.5",
        ",0\n$1,1234\n$2,5.5",
        "time,n\n,-\n$1,1234\n$2,5.5",
        "Time,200\n$1,1234\n$2,5.5",
        "n,time,\n1234,$1,\n,,\n5.5,$2,",
        "Report\n\ntime,n\n,ms\n$1,1234\n$2,5.5\nTotal,1239.5",
        "Exported,$1\nn,time\n1234,$1\n5.5,$2",
        "time,n\n$1,1234\ntime,n\n$2,5.5",
        "$1   1234\n$2    5.5",
        "date,time,n\n11/12/2026,23:00,1234\n11/13/2026,0:00,5.5",
        "Time,n\n$1,1.234 K\n$2,5.5",
        "Time,n\n$1,1.234K req/s\n$2,5.5 req/s",
        "Time,n\n$1,1.234 s\n$2,5.5 ms",
        "Series;Time;Value\na;$1;1234\na;$2;5.5\nb;$1;9",
        "Id,m1\nStatusCode,Complete\nMessages,\nFull label,a b\nLabel,b\n$1,1234\n$2,5.5"
      })
  void givesTheResultOfTheCleanFile(String content) throws IOException {
    assertEquals(CLEAN, read(content));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'data':{'resultType':'matrix','result':[{'values':[[1794524400,'1234'],[1794528000,'5.5']]}]}}",
        "{'MetricDataResults':[{'Id':'m','Timestamps':['$2','$1'],'Values':[5.5,1234]}]}",
        "{'Datapoints':[{'Timestamp':'$2','Sum':5.5}]} {'Datapoints':[{'Timestamp':'$1','Sum':1234}]}"
      })
  void readsMonitoringJson(String content) throws IOException {
    assertEquals(CLEAN, read(content.replace('\'', '"')));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-11-13T15:00Z",
        "2026-11-13 10:00:00-0500",
        "2026-11-13T16:00+01:00[Europe/Paris]",
        "2026-11-13 16:00:00 +0100 CET",
        "2026/11/13 15:00:00",
        "13.11.2026 15:00",
        "13/11/2026 15:00",
        "11/13/26 3:00\u202fPM",
        "13-Nov-26 15:00",
        "Nov 13, 2026 @ 15:00:00.000",
        "Fri, 13 Nov 2026 15:00:00 GMT",
        "Fri Nov 13 15:00:00 UTC 2026",
        "[13/Nov/2026:15:00:00 +0000]",
        "20261113T150000Z",
        "20261113150000",
        "1794582000",
        "1.794582e12",
        "1794582000000000000",
        "46339.625"
      })
  void readsOneTimeInManySpellings(String time) throws IOException {
    assertEquals(Map.of(1794582000L, 1.0), read("time;n\n" + time + ";1"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "7\n5.5\n6",
        "n\n7\n5,5\n6",
        ",n\n0,7\n1,5.5\n2,6",
        ",0\n0,7\n1,5.5\n2,6",
        "hour,n\n2,6\n0,7\n1,5.5",
        "n,errors\n7,0\n5.5,1\n6,0"
      })
  void countsStepsWhereThereAreNoTimes(String content) throws IOException {
    assertEquals(Map.of(0L, 7.0, 1L, 5.5, 2L, 6.0), read(content));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "time,n~$1,about 5~$2,6 | line 2: 'about 5'",
        "time,n~soon,5~$1,5~$2,6 | line 2: 'soon'",
        "time,n~$1,5~$2,1,234 | line 3: 3 cells",
        "time,n,x~$1,5,a~$2,1,234,a~$2,6,a | line 3: 4 cells",
        "time;n~$1;1.234 | --decimal",
        "time;n~$1;1.5~$2;1,5 | line 3",
        "time,n~1/2/2026,5 | --date-order dmy or mdy",
        "time,n~13/2/2026,5~2/14/2026,5 | line 3",
        "time,n~2026-02-30,5 | is not a time",
        "time,n~$1 CST,5 | is not a time",
        "time,n~$1,5 ms~$2,5 MB | kind of unit",
        "time,n~$1,~$2, | has no values",
        ",time~0,$1~1,$2 | no column of values",
        "time,n | no data rows",
        "{\"data\":[ | cut off",
        "{\"a\":1} | query_range",
        "// saved~{} | remove the comment",
        "<html> | HTML"
      })
  void namesWhatItCannotRead(String content, String cause) {
    String message =
        assertThrows(InputException.class, () -> read(content.replace('~', '\n'))).getMessage();
    assertTrue(message.contains(cause), message);
  }

  @Test
  void hintsSettleWhatIsAmbiguous() throws IOException {
    hints =
        new TableHints(
            "b",
            TableHints.DateOrder.DMY,
            TableHints.DecimalMark.COMMA,
            ZoneId.of("America/New_York"),
            warnings::add);
    assertEquals(Map.of(1794524400L, 1234.0), read("a;b;n\n$2;12/11/2026 18:00;1.234"));
  }

  @Test
  void warnsOfSkippedLinesGapsAndAChoiceOfColumns() throws IOException {
    assertEquals(CLEAN, read("time,n\n$1,1234\n$2,5.5"));
    assertEquals(List.of(), warnings);
    assertEquals(2, read("Title\ntime,a,b\n$1,n/a,1\n$2,2,2").size());
    assertTrue(
        warnings.toString().matches(".*lines \\[1].*using 'a'.*1 of 2 samples.*"),
        warnings.toString());
  }

  @Test
  void damagedFilesAreReadOrRefusedButNeverCrash() throws IOException {
    Random random = new Random(1);
    List<String> pieces =
        List.of(
            "$1",
            "1/2/26",
            "time",
            "Nov",
            "1",
            "1794524400",
            ",",
            ",",
            ";",
            "\n",
            "\n",
            "\"",
            " ",
            ".",
            "-",
            "K",
            "e99",
            "Total",
            "[",
            "{",
            "10:00");
    for (int i = 0; i < 2000; i++) {
      Path file =
          Files.writeString(
              folder.resolve("f"),
              random
                  .ints(random.nextInt(20), 0, pieces.size())
                  .mapToObj(pieces::get)
                  .collect(Collectors.joining())
                  .replace("$1", "2026-11-12"));
      try (Table table = Table.open(file, hints, Table.BYTES_MAX)) {
        SeriesReader series = new SeriesReader(table, null, null, 1000);
        while (series.advance()) {
          assertFalse(series.label().isEmpty());
        }
      } catch (InputException refused) {
        assertTrue(refused.getMessage().startsWith(file.toString()));
      }
    }
  }
}
