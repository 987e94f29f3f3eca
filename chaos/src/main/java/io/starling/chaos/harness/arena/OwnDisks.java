package io.starling.chaos.harness.arena;

import io.starling.chaos.harness.arena.Staging.Ground;
import io.starling.chaos.harness.process.OwnDisk;
import io.starling.chaos.harness.process.SharedDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The directory of all data, in which nodes have disks of their own. */
public final class OwnDisks implements Ground {
  private static final int MEBIBYTES = 2_048;

  private final List<String> nodes;
  private final TreeMap<String, OwnDisk> disks = new TreeMap<>();
  private @Nullable SharedDirectory place;

  /**
   * @param nodes that have one, by name
   */
  public OwnDisks(List<String> nodes) {
    this.nodes = List.copyOf(nodes);
  }

  /**
   * For each of so many nodes.
   *
   * @param kind what their names begin with
   */
  public static OwnDisks ofAll(String kind, int nodes) {
    return new OwnDisks(IntStream.rangeClosed(1, nodes).mapToObj(node -> kind + node).toList());
  }

  @Override
  public void prepare(Path directory) throws IOException {
    try {
      place = SharedDirectory.of(directory);
      for (String node : nodes) {
        disks.put(node, OwnDisk.mount(directory.resolve(node), MEBIBYTES));
      }
    } catch (IOException refused) {
      restore();
      throw refused;
    }
  }

  @Override
  public void restore() {
    disks.values().forEach(OwnDisk::close);
    if (place != null) {
      place.close();
    }
  }

  /** That of a node, once it is there. */
  public Optional<OwnDisk> disk(String node) {
    return Optional.ofNullable(disks.get(node));
  }
}
