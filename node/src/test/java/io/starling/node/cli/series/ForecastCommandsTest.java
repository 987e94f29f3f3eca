package io.starling.node.cli.series;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.cli.CommandFailedException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ForecastCommandsTest {
  private static final int DAYS = 20;

  @TempDir private Path folder;

  @Test
  void foreseesTheNextStepsOfASeriesWithTimes() throws IOException {
    Said said = run(new ForecastCommand(), write("load.csv", timed()), "--horizon", "3");
    assertEquals(0, said.code(), said.err());
    List<String> lines = said.out().lines().toList();
    assertEquals(4, lines.size());
    assertTrue(lines.get(1).contains("+1"), lines.get(1));
    assertTrue(lines.get(1).contains("2026-01-21T00:00:00Z"), lines.get(1));
    assertTrue(lines.get(1).contains("100."), lines.get(1));
  }

  @Test
  void givesThreeRowsForEachSeriesOfACompressedFileWithOneInEachRow() throws IOException {
    Path file = folder.resolve("series.csv.gz");
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
      out.write(
          "\"V1\",\"V2\",\"V3\",\"V4\"\n\"A\",5,5,5\n\"B\",7,7,\n"
              .getBytes(StandardCharsets.UTF_8));
    }
    Said said = run(new ForecastCommand(), file, "--horizon", "2", "--csv");
    assertEquals(0, said.code(), said.err());
    assertEquals(
        List.of("A:mean", "A:lo", "A:hi", "B:mean", "B:lo", "B:hi"),
        said.out().lines().map(line -> line.split(",", 2)[0]).toList());
    assertEquals("A:mean,5.00000,5.00000", said.out().lines().findFirst().orElseThrow());
  }

  @Test
  void readsWhatSpreadsheetsAndDataFramesWrite() throws IOException {
    String rows =
        """
        \uFEFFnode,time,load

        1,2026-01-01 00:00:00+00:00,
        1,2026-01-01 02:00:00+01:00,70
        1,2026-01-01 02:00:00+00:00,70

        """;
    Path file = write("frame.csv", rows);
    Said said = run(new ForecastCommand(), file, "--column", "load", "--horizon", "1");
    assertEquals(0, said.code(), said.err());
    String next = said.out().lines().toList().getLast();
    assertTrue(next.contains("2026-01-01T03:00:00Z") && next.contains("70."), said.out());
  }

  @Test
  void addsUpKeysInWhateverOrderTheyCome() throws IOException {
    String byKey = "time,key,load\n0,a,1\n1,a,1\n2,a,1\n0,b,9\n1,b,9\n2,b,9\n";
    String byTime = "time,key,load\n0,a,1\n0,b,9\n1,a,1\n1,b,9\n2,a,1\n2,b,9\n";
    String[] options = {"--key", "key", "--segments", "1", "--horizon", "1", "--csv"};
    Said one = run(new ForecastCommand(), write("key.csv", byKey), options);
    Said other = run(new ForecastCommand(), write("time.csv", byTime), options);
    assertEquals(0, one.code(), one.err());
    assertEquals(other.out(), one.out());
    assertTrue(one.out().contains(",10."), one.out());
  }

  @Test
  void putsShuffledSamplesWithJitterOnTheirSchedule() throws Exception {
    Random random = new Random(1);
    List<String> rows = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      rows.add((1793577600L + 3600L * i + random.nextInt(-3, 3)) + "," + i);
    }
    Collections.shuffle(rows, random);
    Load load = new LoadOptions().read(write("jitter.csv", String.join("\n", rows))).getFirst();
    assertEquals(1793577600_000L, load.startMillis());
    assertEquals(3600_000, load.stepMillis());
    assertArrayEquals(IntStream.range(0, 100).asDoubleStream().toArray(), load.samples());
  }

  @Test
  void countsMonitorOutputPerSecond() throws Exception {
    Path file =
        write(
            "monitor.txt",
            "1793577600.1 [0 lua] \"MGET\" \"a\" \"b\"\n1793577602.9 [0 lua] \"GET\" \"a\"\n");
    assertArrayEquals(new double[] {2, 0, 1}, new LoadOptions().read(file).getFirst().samples());
  }

  @Test
  void aGapOfOneKeyLeavesTheOthersOfItsSegment() throws Exception {
    LoadOptions options = new LoadOptions();
    options.key = "key";
    options.segments = 1;
    assertArrayEquals(
        new double[] {4, 5},
        options
            .read(write("gap.csv", "hour,key,n\n0,a,4\n0,b,\n1,a,\n1,b,5\n"))
            .getFirst()
            .samples());
  }

  @Test
  void drawsTheForecast() throws IOException {
    Path plot = folder.resolve("plot.svg");
    Said said = run(new ForecastCommand(), write("load.csv", timed()), "--plot", plot.toString());
    assertEquals(0, said.code(), said.err());
    assertTrue(Files.readString(plot).startsWith("<svg"));
  }

  @Test
  void scoresEveryModel() throws IOException {
    Said said =
        run(
            new BacktestCommand(),
            write("load.csv", timed()),
            "--horizon",
            "1,24",
            "--moments",
            "3");
    assertEquals(0, said.code(), said.err());
    assertTrue(said.out().contains("blend"), said.out());
    assertTrue(said.out().contains("last-week"), said.out());
  }

  @Test
  void sumsKeysOfASegmentAndTakesAMissingOneForNone() throws IOException, CommandFailedException {
    StringBuilder text = new StringBuilder("hour,page,requests\n");
    for (int hour = 0; hour < 60; hour++) {
      text.append(hour).append(",a,1\n").append(hour).append(",a,2\n");
    }
    LoadOptions options = new LoadOptions();
    options.key = "page";
    options.column = "requests";
    options.segments = 2;
    List<Load> loads = options.read(write("keys.csv", text.toString()));
    double all = loads.get(0).samples()[7] + loads.get(1).samples()[7];
    assertEquals(3, all);
  }

  @Test
  void saysWhichColumnsThereAre() throws IOException {
    Said said = run(new ForecastCommand(), write("load.csv", timed()), "--column", "cpu");
    assertEquals(1, said.code());
    assertTrue(said.err().contains("no column 'cpu'. It has: 'time', 'load'"), said.err());
  }

  @Test
  void saysThatAFolderHoldsNothingToScore() {
    Said said = run(new BacktestCommand(), folder);
    assertEquals(1, said.code());
    assertTrue(said.err().contains("contains no .csv"), said.err());
  }

  @Test
  void refusesAHorizonThatIsNone() throws IOException {
    Said said = run(new ForecastCommand(), write("load.csv", timed()), "--horizon", "0");
    assertEquals(2, said.code());
  }

  /** Hours of a load that is 100 at midnight and less by day. */
  private static String timed() {
    StringBuilder text = new StringBuilder("time,load\n");
    for (int hour = 0; hour < DAYS * 24; hour++) {
      text.append("2026-01-%02d %02d:00:00,".formatted(1 + hour / 24, hour % 24))
          .append(60 + 40 * Math.cos(hour * Math.PI / 12))
          .append('\n');
    }
    return text.toString();
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text);
  }

  private record Said(int code, String out, String err) {}

  private static Said run(Object command, Path file, String... options) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    CommandLine line =
        new CommandLine(command)
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err))
            .setExecutionExceptionHandler((failure, at, parsed) -> {
              at.getErr().println(failure.getMessage());
              return 1;
            });
    String[] arguments = new String[options.length + 1];
    arguments[0] = file.toString();
    System.arraycopy(options, 0, arguments, 1, options.length);
    int code = line.execute(arguments);
    line.getErr().flush();
    return new Said(code, out.toString(), err.toString());
  }
}
