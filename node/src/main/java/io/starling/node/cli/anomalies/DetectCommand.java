package io.starling.node.cli.anomalies;

import io.starling.forecast.anomaly.SeriesDetector;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.Span;
import io.starling.node.cli.TableOptions;
import io.starling.node.cli.prometheus.PrometheusOptions;
import io.starling.node.json.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code starling detect}. */
@Command(
    name = "detect",
    header = "Detect anomalies in a file or a Prometheus query.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "%nFeeds the samples to the detector in order and prints its alarms. The detector"
          + " learns online: it needs a few hundred samples to warm up, and one day to learn a"
          + " daily pattern.",
      "%nFILE is CSV, Prometheus or CloudWatch JSON, or MONITOR output, and may be gzipped:"
          + " see docs/reference/input-files.md. Without times, samples are a minute apart."
    },
    footer = {
      "%nExamples:",
      "    starling detect cpu.csv",
      "    starling detect metrics.csv.gz --column latency --csv > scores.csv",
      "    starling detect --prometheus http://localhost:9090 --query 'node_load1'",
      "%nExit codes: 0 done, whether there were alarms or not, 1 the input cannot be read, 2 usage error."
    })
public final class DetectCommand implements Callable<Integer> {
  /** One sample as it is printed; the names are those of the JSON. */
  record Scored(String time, double value, double score, boolean alarm) {}

  /** A scored sample of a query, which may return several series. */
  record ScoredInSeries(String time, double value, double score, boolean alarm, String series) {}

  /** How scores are printed for programs. */
  static final class Format {
    @Option(names = "--json", description = "Print every sample with its score, as JSON.")
    private boolean json;

    @Option(names = "--csv", description = "Print every sample with its score, as CSV.")
    private boolean csv;
  }

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(arity = "0..1", paramLabel = "FILE", description = "The series.")
  private @Nullable Path file;

  @Mixin private PrometheusOptions prometheus = new PrometheusOptions();

  @Option(
      names = "--step",
      paramLabel = "SPAN",
      converter = Span.class,
      description = "Sample interval of the query. Default: 1m.")
  private @Nullable Duration step;

  @Option(
      names = "--column",
      paramLabel = "C",
      description = "Name or number (from 1) of the column. Default: the first with values.")
  private @Nullable String column;

  @Mixin private TableOptions input = new TableOptions();

  @ArgGroup private Format format = new Format();

  @Override
  public Integer call() throws IOException, CommandFailedException {
    boolean query = prometheus.isSource(file);
    List<RecordedSeries> all = query ? readQuery() : List.of(readFile());
    PrintWriter out = spec.commandLine().getOut();
    if (format.json) {
      printJson(all, query, out);
    } else if (format.csv) {
      printCsv(all, query, out);
    } else {
      all.forEach(series -> out.print(DetectText.of(series.name(), score(series))));
    }
    out.flush();
    return 0;
  }

  private List<RecordedSeries> readQuery() throws CommandFailedException {
    return prometheus
        .read(step == null ? Duration.ofMinutes(1) : step, input.hints().warnings())
        .stream()
        .map(RecordedSeries::of)
        .toList();
  }

  private RecordedSeries readFile() throws IOException {
    if (step != null) {
      throw new ParameterException(spec.commandLine(), "--step needs --prometheus");
    }
    return RecordedSeries.read(prometheus.requireFile(file), input.hints(), column);
  }

  private static void printJson(List<RecordedSeries> all, boolean named, PrintWriter out)
      throws IOException {
    List<Object> rows = new ArrayList<>();
    for (RecordedSeries series : all) {
      for (Scored each : score(series)) {
        rows.add(
            named
                ? new ScoredInSeries(each.time, each.value, each.score, each.alarm, series.name())
                : each);
      }
    }
    Json.pretty(rows, out);
    out.println();
  }

  private static void printCsv(List<RecordedSeries> all, boolean named, PrintWriter out) {
    out.println("time,value,score,alarm" + (named ? ",series" : ""));
    for (RecordedSeries series : all) {
      String name = named ? ",\"" + series.name().replace("\"", "\"\"") + '"' : "";
      for (Scored each : score(series)) {
        out.printf(
            Locale.ROOT, "%s,%s,%.4f,%b%s%n", each.time, each.value, each.score, each.alarm, name);
      }
    }
  }

  private static List<Scored> score(RecordedSeries series) {
    SeriesDetector detector = new SeriesDetector();
    return series.samples().stream()
        .map(sample -> {
          double score = detector.score(sample.epochSecond(), sample.value());
          return new Scored(sample.time(), sample.value(), score, score >= SeriesDetector.ALARM);
        })
        .toList();
  }
}
