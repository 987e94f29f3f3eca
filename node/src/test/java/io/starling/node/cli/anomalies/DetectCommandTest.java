package io.starling.node.cli.anomalies;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class DetectCommandTest {
  private static final int SPIKE = 900;

  @TempDir private Path folder;
  private Path file;
  private final StringWriter out = new StringWriter();

  /** A saw tooth, with one spike of latency. */
  @BeforeEach
  void write() throws IOException {
    file = folder.resolve("metrics.csv");
    StringBuilder text = new StringBuilder("time,requests,\"latency, ms\"\n");
    LocalDateTime time = LocalDateTime.of(2026, 1, 1, 0, 0);
    for (int i = 0; i < 1000; i++) {
      double latency = i == SPIKE ? 80 : 1 + i % 7;
      text.append("%s,%d,%s%n".formatted(time.plusMinutes(5L * i), i % 5, latency));
    }
    Files.writeString(file, text);
  }

  private int detect(String... options) {
    CommandLine command = new CommandLine(new DetectCommand());
    command.setOut(new PrintWriter(out));
    command.setErr(new PrintWriter(out));
    return command.execute(
        Stream.concat(Stream.of(file.toString()), Stream.of(options)).toArray(String[]::new));
  }

  @Test
  void namesTheTimeOfAnAlarm() {
    assertEquals(0, detect("--column", "latency, ms"));
    assertTrue(out.toString().contains("2026-01-04T03:00"), out.toString());
  }

  @Test
  void scoresASemicolonFileWithTheNewestRowFirstLikeTheCleanOne() throws IOException {
    assertEquals(0, detect("--column", "3", "--json"));
    String clean = out.toString();
    assertTrue(clean.contains("\"alarm\" : true"));
    List<String> lines = new ArrayList<>(Files.readAllLines(file));
    lines.replaceAll(line -> line.replace(',', ';').replace('.', ','));
    Collections.reverse(lines.subList(1, lines.size()));
    Files.write(file, lines);
    assertEquals(0, detect("--column", "3", "--json"));
    assertEquals(clean + clean, out.toString());
  }

  @Test
  void takesTheFirstColumnThatIsNoTime() {
    assertEquals(0, detect());
    assertTrue(out.toString().contains("requests: 0 alarms in 1,000 samples"), out.toString());
  }

  @Test
  void printsEverySampleForPrograms() {
    assertEquals(0, detect("--column", "3", "--csv"));
    List<String> lines = out.toString().lines().toList();
    assertEquals(1001, lines.size());
    assertEquals("time,value,score,alarm", lines.getFirst());
    assertTrue(lines.get(1 + SPIKE).endsWith(",true"), lines.get(1 + SPIKE));
  }

  @Test
  void saysWhichColumnsThereAre() {
    assertEquals(1, detect("--column", "errors"));
    assertTrue(out.toString().contains("'time', 'requests', 'latency, ms'"), out.toString());
  }
}
