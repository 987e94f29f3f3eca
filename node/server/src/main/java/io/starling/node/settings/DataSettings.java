package io.starling.node.settings;

import io.starling.storage.entry.Compression;
import java.nio.file.Path;

/**
 * Where and how this node stores its data.
 *
 * @param directory absolute; made at the first start, with the node's identity in it
 */
public record DataSettings(Path directory, Compression compression) {
  public DataSettings {
    directory = directory.toAbsolutePath().normalize();
  }
}
