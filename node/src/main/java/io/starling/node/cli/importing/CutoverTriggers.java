package io.starling.node.cli.importing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.node.importing.live.Cutover;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Starts the cut-over of a live import by a file, by an idle source, or without these by a line of
 * input.
 */
final class CutoverTriggers implements Cutover {
  private static final Duration SETTLE = Duration.ofSeconds(1);
  private static final String HELP =
      "Type 'compare' to check the copy, or stop the source's writers and type 'cutover'.";

  private final @Nullable Path file;
  private final @Nullable Duration idle;
  private final Consumer<String> notices;
  private final AtomicBoolean comparison = new AtomicBoolean();
  private volatile boolean requested;
  private volatile boolean inputEnded;

  CutoverTriggers(@Nullable Path file, @Nullable Duration idle, Consumer<String> notices) {
    this.file = file;
    this.idle = idle;
    this.notices = notices;
  }

  void listen(InputStream input) {
    if (file == null && idle == null) {
      notices.accept(HELP);
      Thread.ofPlatform()
          .daemon()
          .name("import-input")
          .start(() -> read(new BufferedReader(new InputStreamReader(input, UTF_8))));
    }
  }

  private void read(BufferedReader lines) {
    try {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        switch (line.strip()) {
          case "compare" -> comparison.set(true);
          case "cutover" -> request();
          default -> notices.accept(HELP);
        }
      }
    } catch (IOException e) {
      notices.accept("Cannot read the input: " + e.getMessage());
    }
    inputEnded = true;
  }

  private void request() {
    requested = true;
    notices.accept("The cut-over begins when the source has had no write for a second");
  }

  @Override
  public Optional<Duration> afterIdle() throws IOException {
    if (inputEnded && !requested) {
      throw new IOException(
          "the input ended before 'cutover'; in a script, use --cutover-file or --cutover-when-idle");
    }
    if (!requested && file != null && Files.exists(file)) {
      request();
    }
    return requested ? Optional.of(SETTLE) : Optional.ofNullable(idle);
  }

  @Override
  public boolean takeComparisonRequest() {
    return comparison.getAndSet(false);
  }
}
