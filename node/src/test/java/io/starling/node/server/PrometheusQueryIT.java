package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.cli.Screen;
import io.starling.node.cli.anomalies.DetectCommand;
import io.starling.node.cli.series.BacktestCommand;
import io.starling.node.cli.series.ForecastCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.jr.ob.JSON;

/**
 * The series commands against a real Prometheus with TLS, basic authentication and a path prefix.
 */
class PrometheusQueryIT {
  private static final long START = Instant.parse("2024-03-01T00:00:00Z").getEpochSecond();
  private static final int MINUTES = 8 * 1440;
  private static final int SPIKE = 11_111;
  private static final String PASSWORD = "correct horse";

  @TempDir private static Path data;
  private static RealPrometheus prometheus;
  private static String authority;

  @BeforeAll
  static void backfill() throws Exception {
    StringBuilder samples = new StringBuilder();
    for (int minute = 0; minute < MINUTES; minute++) {
      samples.append(
          "load{app=\"a\"} " + load(minute) + " " + time(minute).getEpochSecond() + "\n");
    }
    for (int hour = 100; hour < 190; hour++) {
      String value = hour == 110 ? "NaN" : hour == 111 ? "+Inf" : "7";
      if (hour != 120) {
        samples.append("load{app=\"b\"} " + value + " " + time(60 * hour).getEpochSecond() + "\n");
      }
    }
    Files.writeString(data.resolve("samples"), samples + "# EOF\n");
    RealPrometheus.promtool(
        data,
        "",
        "tsdb",
        "create-blocks-from",
        "openmetrics",
        "--max-block-duration=1000h",
        "samples",
        "tsdb");
    TestCertificates certificates = new TestCertificates(data);
    authority = certificates.authority();
    Files.writeString(
        data.resolve("web.yml"),
        """
        tls_server_config: {cert_file: '%s', key_file: '%s'}
        basic_auth_users: {ann: '$2b$04$ToDisL5jPRKtRn64/ZWQ1egSOZCSZ6N1ymmQwqoh9sPxKIXRbfXOS'}
        """
            .formatted(certificates.certificate(), certificates.key()));
    Files.writeString(data.resolve("prometheus.yml"), "");
    Files.writeString(data.resolve("password"), PASSWORD + "\r\n");
    prometheus = new RealPrometheus(data, "--web.config.file=web.yml", "--web.route-prefix=/prom");
    prometheus.awaitReady();
  }

  @AfterAll
  static void stop() {
    if (prometheus != null) {
      prometheus.close();
    }
  }

  private static double load(int minute) {
    return minute == SPIKE ? 9000 : Math.rint(1000 + 500 * Math.sin(2 * Math.PI * minute / 1440));
  }

  private static Instant time(int minute) {
    return Instant.ofEpochSecond(START + 60L * minute);
  }

  /** Runs a command. Options replace the defaults of the same name; an empty value removes one. */
  private static Screen run(int exitCode, Object command, String... options) {
    Map<String, String> arguments = new TreeMap<>();
    Stream.concat(
            Stream.of(
                "--prometheus=https://" + prometheus.address() + "/prom/",
                "--prometheus-ca=" + authority,
                "--prometheus-user=ann",
                "--prometheus-password-file=" + data.resolve("password"),
                "--query=load{app='a'} + 0",
                "--end=" + time(MINUTES - 1)),
            Stream.of(options))
        .forEach(option -> arguments.put(option.split("=", 2)[0], option));
    Screen screen = new Screen();
    assertEquals(
        exitCode,
        screen.run(
            command,
            arguments.values().stream().filter(each -> !each.endsWith("=")).toArray(String[]::new)),
        screen::toString);
    assertFalse(screen.toString().contains(PASSWORD));
    return screen;
  }

  @Test
  void detectReadsEveryPointBeyondTheLimitOfOneRequest() {
    List<String> rows =
        run(0, new DetectCommand(), "--csv").out.toString().lines().skip(1).toList();
    assertEquals(MINUTES, rows.size());
    for (int minute = 0; minute < MINUTES; minute++) {
      assertTrue(
          rows.get(minute).startsWith(time(minute) + "," + load(minute) + ","), rows.get(minute));
    }
    assertTrue(rows.get(SPIKE).endsWith(",true,\"{app=\"\"a\"\"}\""), rows.get(SPIKE));
  }

  @Test
  void forecastAndBacktestMatchTheSameDataInAFile() throws IOException {
    String file =
        Files.write(
                data.resolve("load.csv"),
                IntStream.range(0, MINUTES).mapToObj(i -> time(i) + "," + load(i)).toList())
            .toString();
    Screen forecast = new Screen();
    assertEquals(0, forecast.run(new ForecastCommand(), file, "--every=1h"));
    assertEquals(
        forecast.out.toString(),
        run(0, new ForecastCommand(), "--step=1m", "--every=1h").out.toString());
    Screen backtest = new Screen();
    assertEquals(0, backtest.run(new BacktestCommand(), file, "--every=1h", "--origins=2"));
    assertEquals(
        backtest.out.toString(),
        run(0, new BacktestCommand(), "--step=1m", "--every=1h", "--origins=2").out.toString());
  }

  @Test
  void eachSeriesIsForecastFromTheEndOfTheRangeDespiteGaps() throws IOException {
    Screen screen = run(0, new ForecastCommand(), "--query=load", "--range=2w", "--json");
    List<Object> series = JSON.std.listFrom(screen.out.toString());
    assertEquals(2, series.size());
    Map<?, ?> next = (Map<?, ?>) ((List<?>) ((Map<?, ?>) series.getLast()).get("steps")).getFirst();
    assertEquals(time(MINUTES).toString(), next.get("time"));
    assertEquals(7, ((Number) next.get("mean")).doubleValue(), 0.1);
    assertTrue(screen.err.toString().contains("load{app=\"b\"}: 5 of 92 steps"), screen::toString);
  }

  @Test
  void detectNamesTheSeriesOfEachSample() throws IOException {
    Screen screen = run(0, new DetectCommand(), "--query=load", "--step=1h", "--json");
    assertEquals(
        Map.of("load{app=\"a\"}", 192L, "load{app=\"b\"}", 87L),
        JSON.std.listFrom(screen.out.toString()).stream()
            .collect(
                Collectors.groupingBy(
                    row -> String.valueOf(((Map<?, ?>) row).get("series")),
                    Collectors.counting())));
  }

  @Test
  void failuresNameTheirCause() {
    Map.of(
            "--query=sum(load",
            "unclosed left parenthesis",
            "--query=load[5m]",
            "range vector",
            "--query=missing",
            "no samples",
            "--query=load * NaN",
            "no sample is a finite number",
            "--query=-load",
            "negative",
            "--prometheus-user=bob",
            "HTTP 401",
            "--prometheus-ca=",
            "TLS failed",
            "--prometheus=https://" + prometheus.address(),
            "path prefix")
        .forEach((option, cause) -> {
          Screen screen = run(1, new ForecastCommand(), option);
          assertTrue(screen.err.toString().contains(cause), screen::toString);
        });
  }
}
