package io.starling.node.cli.backup;

import io.starling.node.json.Json;
import io.starling.node.text.Quantity;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The result of a command, as text and as JSON. */
final class Report {

  private final Map<String, Object> fields = new LinkedHashMap<>();
  private final List<String> lines = new ArrayList<>();

  /** Starts with the description of an archive. */
  Report(String verb, Path file, long bytes, Manifest manifest) {
    lines.add(verb + " " + file);
    fields.put("file", file.toString());
    add("format", "format", ArchiveFormat.VERSION);
    add("instant", "instant", Instant.ofEpochMilli(manifest.instantMillis()).toString());
    fields.put("bytes", bytes);
    fields.put("rdbBytes", manifest.rdbBytes());
    row(
        "size",
        "%s (%s uncompressed)"
            .formatted(Quantity.bytes(bytes), Quantity.bytes(manifest.rdbBytes())));
    add("keys", "keys", manifest.keys());
    add("functions", "function libraries", manifest.functions());
    add("scripts", "scripts", manifest.scripts());
    add("users", "users", manifest.users());
  }

  void add(String jsonKey, String label, Object value) {
    fields.put(jsonKey, value);
    row(label, value instanceof Long count ? "%,d".formatted(count) : value.toString());
  }

  void addNames(String jsonKey, String label, List<String> names) {
    fields.put(jsonKey, names);
    if (!names.isEmpty()) {
      row(label, String.join(", ", names));
    }
  }

  private void row(String label, String value) {
    lines.add("  %-20s%s".formatted(label, value));
  }

  void print(PrintWriter out, boolean json) throws IOException {
    out.println(json ? Json.pretty(fields) : String.join("\n", lines));
    out.flush();
  }

  /** The cause of a failure, without class or file names. */
  static String reason(Exception failure) {
    return switch (failure) {
      case NoSuchFileException missing -> "no such file or directory";
      case AccessDeniedException denied -> "permission denied";
      case FileSystemException other when other.getReason() != null -> other.getReason();
      default -> Objects.requireNonNullElse(failure.getMessage(), failure.toString());
    };
  }
}
