package io.starling.chaos.evaluation.comparison;

import io.starling.node.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Saves each finished run in a file named by the digest of its parameters and the build. A file has
 * three lines: that key, the result as JSON, and a checksum. Several threads and processes may
 * share a directory.
 */
final class ResultStore {
  private static final long FILE_BYTES_MAX = 16 << 20;

  private final Path directory;
  private final String build;
  private final Consumer<String> warnings;

  ResultStore(Path directory, String build, Consumer<String> warnings) {
    this.directory = directory;
    this.build = build;
    this.warnings = warnings;
  }

  /** The saved result of a run; empty if there is none or its file is damaged. */
  <T> Optional<T> find(String parameters, Class<T> type) throws IOException {
    Path file = file(parameters);
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    if (Files.size(file) <= FILE_BYTES_MAX) {
      List<String> lines =
          new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines().toList();
      if (lines.size() > 1 && lines.equals(lines(parameters, lines.get(1)))) {
        return Optional.of(Json.read(type, lines.get(1)));
      }
    }
    warnings.accept("warning: " + file + " is damaged; repeating its run");
    return Optional.empty();
  }

  void save(String parameters, Object result) throws IOException {
    Path partial = directory.resolve(UUID.randomUUID() + ".tmp");
    try {
      Files.write(partial, lines(parameters, Json.write(result)));
      Files.move(partial, file(parameters), StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(partial);
    }
  }

  private List<String> lines(String parameters, String json) {
    return List.of(key(parameters), json, Fingerprints.of(json));
  }

  private Path file(String parameters) {
    return directory.resolve(Fingerprints.of(key(parameters)) + ".run");
  }

  private String key(String parameters) {
    return parameters + " build=" + build;
  }
}
