package io.starling.node.server;

import io.starling.node.ping.Distrust;
import io.starling.storage.directory.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The file {@code wrong-clock}, which exists while a node distrusts its clock. An operator may
 * delete it, and earlier releases ignore it.
 */
record DistrustFile(Path dataDirectory) {
  static final String NAME = "wrong-clock";

  private static final int BYTES_MAX = 256;
  private static final Pattern CONTENT =
      Pattern.compile("error-millis=(-?\\d{1,18})\nwall-millis=(-?\\d{1,18})\nquorum=(\\d{1,9})\n");

  /**
   * Null if there is no file.
   *
   * @throws IOException if it is unreadable or damaged
   */
  @Nullable Distrust read() throws IOException {
    Path path = dataDirectory.resolve(NAME);
    if (!Files.exists(path)) {
      return null;
    }
    Matcher fields =
        CONTENT.matcher(
            Files.size(path) > BYTES_MAX
                ? ""
                : Files.readString(path, StandardCharsets.ISO_8859_1));
    if (!fields.matches()) {
      throw new IOException(
          path + " is damaged. Check this machine's clock, and then delete the file.");
    }
    return new Distrust(
        Long.parseLong(fields.group(1)),
        Long.parseLong(fields.group(2)),
        Integer.parseInt(fields.group(3)));
  }

  /** Null deletes the file. Synced when it returns. */
  void write(@Nullable Distrust distrust) throws IOException {
    Path path = dataDirectory.resolve(NAME);
    if (distrust == null) {
      Files.deleteIfExists(path);
      DurableFiles.forceNames(dataDirectory);
    } else {
      DurableFiles.write(
          path,
          "error-millis="
              + distrust.errorMillis()
              + "\nwall-millis="
              + distrust.wallMillis()
              + "\nquorum="
              + distrust.quorum()
              + "\n");
    }
  }
}
