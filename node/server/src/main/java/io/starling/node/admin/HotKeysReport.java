package io.starling.node.admin;

import io.starling.node.json.Json;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The keys that are used most at a node.
 *
 * @param node 32 hexadecimal digits
 * @param keys the hottest first
 * @param expensive among the calls of its clients; null from release 0.4.0
 */
public record HotKeysReport(
    String node, List<HotKeyReport> keys, @Nullable ExpenseReport expensive) {

  public HotKeysReport {
    keys = List.copyOf(keys);
  }

  /**
   * A key; all by samples of its commands.
   *
   * @param key as text; a byte that is none as {@code \x} and two digits
   * @param usualPerSecond reads and writes, over the last five minutes
   * @param share part of the commands of its segment, 0 to 1
   */
  public record HotKeyReport(
      String key,
      int segment,
      double readsPerSecond,
      double writesPerSecond,
      double usualPerSecond,
      double share) {}

  /** As JSON. */
  public String toJson() {
    return Json.write(this);
  }

  /**
   * Reads what {@link #toJson} wrote.
   *
   * @throws IOException if the text is no such report
   */
  public static HotKeysReport read(String json) throws IOException {
    return Json.read(HotKeysReport.class, json);
  }
}
