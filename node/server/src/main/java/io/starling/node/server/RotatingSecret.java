package io.starling.node.server;

import io.starling.node.input.InputException;
import io.starling.node.settings.Secret;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A secret or password that follows its file. The value before a change stays valid for a while,
 * because other nodes and clients get the new one at other times. Any thread may read it.
 */
final class RotatingSecret {

  private static final Logger LOG = LoggerFactory.getLogger(RotatingSecret.class);

  /** Longer than Kubernetes or a configuration manager takes to update all machines. */
  static final Duration OVERLAP = Duration.ofHours(1);

  private static final int RETIRED_MAX = 4;

  private record Retired(String text, long sinceNanos) {}

  private final String what;
  private final @Nullable Path file;
  private final int lengthMin;
  private final List<Retired> retired = new ArrayList<>();
  private List<String> current;
  private @Nullable Secret seen;
  private String lastFailure = "";

  /**
   * @param what its name in the log
   * @param text null if there is none
   * @param legacy see {@link Secret#legacy}
   */
  RotatingSecret(
      String what,
      @Nullable String text,
      @Nullable String legacy,
      @Nullable Path file,
      int lengthMin) {
    this.what = what;
    // A pipe can be read only once.
    this.file = file != null && Files.isRegularFile(file) ? file : null;
    this.lengthMin = lengthMin;
    this.current = Stream.of(text, legacy).flatMap(Stream::ofNullable).toList();
  }

  boolean followsFile() {
    return file != null;
  }

  /** The readings of the present value; empty if there is none. */
  synchronized List<String> current() {
    return current;
  }

  /** The earlier values that are still valid, the latest first. */
  synchronized List<String> retired() {
    return retired.stream().map(Retired::text).toList();
  }

  synchronized List<String> accepted() {
    return Stream.concat(current.stream(), retired().stream()).toList();
  }

  /**
   * Reads the file, and returns whether the accepted values have changed. A new value must be read
   * twice in a row, since a file that is being written may hold only its first characters.
   */
  boolean reload(long nowNanos) {
    Secret read = read();
    synchronized (this) {
      boolean expired = retired.removeIf(old -> nowNanos - old.sinceNanos() >= OVERLAP.toNanos());
      if (expired) {
        LOG.info("The previous {} is no longer accepted", what);
      }
      boolean changed = read != null && read.equals(seen) && !current.contains(read.text());
      seen = read;
      if (read != null && changed) {
        adopt(read.text(), nowNanos);
      }
      return expired || changed;
    }
  }

  private void adopt(String text, long nowNanos) {
    retired.removeIf(old -> old.text().equals(text));
    retired.addAll(0, current.stream().map(old -> new Retired(old, nowNanos)).toList());
    retired.subList(Math.min(RETIRED_MAX, retired.size()), retired.size()).clear();
    current = List.of(text);
    LOG.info(
        "Reloaded the {} from {}; the previous one is accepted for {} minutes, or until a restart",
        what,
        file,
        OVERLAP.toMinutes());
  }

  private @Nullable Secret read() {
    if (file == null) {
      return null;
    }
    String failure;
    try {
      Secret read = Secret.read(file);
      List<String> loaded = current();
      Optional<String> objection =
          read.objectionToReplacing(loaded.isEmpty() ? "" : loaded.getFirst(), lengthMin);
      if (objection.isEmpty()) {
        lastFailure = "";
        return read;
      }
      if (read.doubt() == null && read.legacy() != null && loaded.contains(read.legacy())) {
        return null;
      }
      failure = objection.get();
    } catch (InputException e) {
      failure = String.valueOf(e.getMessage());
    }
    // Every edit gets its own warning.
    String occurrence = file.toFile().lastModified() + " " + failure;
    if (!occurrence.equals(lastFailure)) {
      LOG.warn(
          "Cannot reload {}, keeping the loaded {}: {}. Correct the file before the next start.",
          file,
          what,
          failure);
    }
    lastFailure = occurrence;
    return null;
  }
}
