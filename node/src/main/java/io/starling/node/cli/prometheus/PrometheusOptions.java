package io.starling.node.cli.prometheus;

import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.Span;
import io.starling.node.tls.TrustedAuthorities;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options with which a command reads a Prometheus query instead of a file. */
public final class PrometheusOptions {
  private static final Duration RANGE_MAX = Duration.ofDays(36_500);
  private static final List<String> FILE_OPTIONS =
      List.of(
          "--column",
          "--key",
          "--segments",
          "--time-column",
          "--time-zone",
          "--date-order",
          "--decimal");

  @Spec private CommandSpec own = CommandSpec.create();

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  @Option(
      names = "--prometheus",
      paramLabel = "URL",
      description = "Read from this Prometheus server instead of a file. Include any path prefix.")
  private @Nullable String url;

  @Option(
      names = "--query",
      paramLabel = "PROMQL",
      description = "The query. Each series that it returns is processed separately.")
  private String query = "";

  @Option(
      names = "--range",
      paramLabel = "SPAN",
      converter = Span.class,
      description = "How much history to query, at intervals of --step. Default: 14d.")
  private Duration range = Duration.ofDays(14);

  @Option(
      names = "--end",
      paramLabel = "TIME",
      description = "End of the range: 2026-03-01T12:00:00Z or Unix seconds. Default: now.")
  private @Nullable String end;

  @Option(
      names = "--prometheus-token-file",
      paramLabel = "FILE",
      description = "File with a bearer token.")
  private @Nullable Path tokenFile;

  @Option(
      names = "--prometheus-user",
      paramLabel = "NAME",
      description = "User for basic authentication.")
  private @Nullable String user;

  @Option(
      names = "--prometheus-password-file",
      paramLabel = "FILE",
      description = "File with that user's password.")
  private @Nullable Path passwordFile;

  @Option(
      names = "--prometheus-ca",
      paramLabel = "FILE",
      description = "PEM certificates to trust for https. Default: those of the JDK.")
  private @Nullable Path authorities;

  @Option(
      names = "--prometheus-timeout",
      paramLabel = "SPAN",
      converter = Span.class,
      description = "Time limit for reading the whole range. Default: 2m.")
  private Duration timeout = Duration.ofMinutes(2);

  /**
   * Whether Prometheus is the source.
   *
   * @throws ParameterException if options for a file and for a query are mixed
   */
  public boolean isSource(@Nullable Path file) {
    if (file != null && file.toString().matches("(?is)https?:/.*")) {
      throw usage("FILE cannot be a URL; use --prometheus URL --query PROMQL");
    }
    if (url == null) {
      forbid(own.optionsMap().keySet(), " needs --prometheus");
      return false;
    }
    if (file != null) {
      throw usage("FILE cannot be combined with --prometheus");
    }
    forbid(FILE_OPTIONS, " applies to files only, not to --prometheus");
    return true;
  }

  /** The file of a command whose source is not Prometheus; a usage error if there is none. */
  public Path requireFile(@Nullable Path file) {
    if (file == null) {
      throw usage("Missing required parameter: 'FILE', or --prometheus URL --query PROMQL");
    }
    return file;
  }

  /** Runs the query and returns at least one series. */
  public List<QuerySeries> read(Duration step, Consumer<String> warnings)
      throws CommandFailedException {
    if (query.isBlank()) {
      throw usage("--prometheus needs --query");
    }
    long steps = range.dividedBy(step);
    if (steps < 2 || steps > RangeQuery.SAMPLES_MAX || range.compareTo(RANGE_MAX) > 0) {
      throw usage(
          "--range must be 2 to "
              + RangeQuery.SAMPLES_MAX
              + " times --step, and at most 100 years");
    }
    Instant until = end();
    try (PrometheusClient client = new PrometheusClient(base(), credentials(), http(), timeout)) {
      return new RangeQuery(client, until, step, (int) steps).read(query, warnings);
    }
  }

  /** No error quotes the URL, which may hold a password. */
  private URI base() {
    String text = Objects.requireNonNull(url).strip();
    if (text.contains("@")) {
      throw usage(
          "--prometheus: remove the credentials from the URL; use --prometheus-user and --prometheus-password-file");
    }
    String expected = "--prometheus: give a URL without parameters, such as http://localhost:9090";
    try {
      URI base = new URI(text.replaceFirst("(/api/v1(/query(_range)?)?)?/*$", ""));
      if (!text.matches("(?i)https?://[^?#]+") || base.getHost() == null) {
        throw usage(expected);
      }
      return base;
    } catch (URISyntaxException e) {
      throw usage(expected);
    }
  }

  private Instant end() {
    if (end == null) {
      return Instant.now();
    }
    String expected = "--end: give a time such as 2026-03-01T12:00:00Z, or Unix seconds";
    if (end.matches("\\d{9,10}")) {
      return Instant.ofEpochSecond(Long.parseLong(end));
    }
    try {
      return Instant.ofEpochMilli(OffsetDateTime.parse(end).toInstant().toEpochMilli());
    } catch (DateTimeException | ArithmeticException e) {
      throw usage(expected);
    }
  }

  private Credentials credentials() throws CommandFailedException {
    if (user == null && passwordFile == null) {
      return tokenFile == null ? Credentials.NONE : Credentials.bearer(tokenFile);
    }
    if (user == null || passwordFile == null || tokenFile != null) {
      throw usage(
          "give either --prometheus-token-file, or both --prometheus-user and --prometheus-password-file");
    }
    return Credentials.basic(user, passwordFile);
  }

  private HttpClient http() throws CommandFailedException {
    HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
    if (authorities != null) {
      if (!"https".equalsIgnoreCase(base().getScheme())) {
        throw usage("--prometheus-ca needs an https URL");
      }
      try {
        builder.sslContext(TrustedAuthorities.context(authorities));
      } catch (IOException e) {
        throw new CommandFailedException("--prometheus-ca: " + e.getMessage());
      }
    }
    return builder.build();
  }

  private void forbid(Collection<String> options, String reason) {
    for (String option : options) {
      if (command.commandLine().getParseResult().hasMatchedOption(option)) {
        throw usage(option + reason);
      }
    }
  }

  private ParameterException usage(String message) {
    return new ParameterException(command.commandLine(), message);
  }
}
