package io.starling.node.cli.anomalies;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.jr.ob.JSON;
import io.starling.forecast.anomaly.SeriesDetector;
import io.starling.node.cli.TableOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code starling detect}. */
@Command(
    name = "detect",
    header = "Detect anomalies in a recorded series.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "%nFeeds the samples to the detector in order and prints its alarms. The detector"
          + " learns online: it needs a few hundred samples to warm up, and one day to learn a"
          + " daily pattern.",
      "%nFILE is CSV, Prometheus or CloudWatch JSON, or MONITOR output, and may be gzipped:"
          + " see docs/input-files.md. Without times, samples are a minute apart."
    },
    footer = {
      "%nExamples:",
      "    starling detect cpu.csv",
      "    starling detect metrics.csv.gz --column latency --csv > scores.csv",
      "%nExit codes: 0 done, whether there were alarms or not, 1 the file cannot be read, 2 usage error."
    })
public final class DetectCommand implements Callable<Integer> {
  /** One sample as it is printed; the names are those of the JSON. */
  record Scored(String time, double value, double score, boolean alarm) {}

  /** How scores are printed for programs. */
  static final class Format {
    @Option(names = "--json", description = "Print every sample with its score, as JSON.")
    private boolean json;

    @Option(names = "--csv", description = "Print every sample with its score, as CSV.")
    private boolean csv;
  }

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "FILE", description = "The series.")
  private Path file = Path.of("");

  @Option(
      names = "--column",
      paramLabel = "C",
      description = "Name or number (from 1) of the column. Default: the first with values.")
  private @Nullable String column;

  @Mixin private TableOptions input = new TableOptions();

  @ArgGroup private Format format = new Format();

  @Override
  public Integer call() throws IOException {
    RecordedSeries series = RecordedSeries.read(file, input.hints(), column);
    List<Scored> scored = score(series);
    PrintWriter out = spec.commandLine().getOut();
    if (format.json) {
      try (JsonGenerator json = JSON.std.getStreamingFactory().createGenerator(out)) {
        JSON.std.write(
            scored,
            json.disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET).useDefaultPrettyPrinter());
      }
      out.println();
    } else if (format.csv) {
      out.println("time,value,score,alarm");
      scored.forEach(
          each ->
              out.printf(
                  Locale.ROOT, "%s,%s,%.4f,%b%n", each.time, each.value, each.score, each.alarm));
    } else {
      out.print(DetectText.of(series.name(), scored));
    }
    out.flush();
    return 0;
  }

  private static List<Scored> score(RecordedSeries series) {
    SeriesDetector detector = new SeriesDetector();
    return series.samples().stream()
        .map(
            sample -> {
              double score = detector.score(sample.epochSecond(), sample.value());
              return new Scored(
                  sample.time(), sample.value(), score, score >= SeriesDetector.ALARM);
            })
        .toList();
  }
}
