package io.starling.node.admin;

import io.starling.node.json.Json;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The response of {@code /api/scale}.
 *
 * @param nodes the live nodes
 * @param wanted the size to scale to now
 * @param needed the same without hysteresis
 * @param reason what decides {@code wanted}, as a code for programs
 * @param explanation the same for people
 * @param resource the scarcest one
 * @param leadSeconds how far the advice looks ahead: the configured lead time plus the fill time
 * @param fillSeconds the part of it for filling a node; null from release 2a0d317b
 * @param maintenance ids of the live nodes for which {@code wanted} includes a replacement
 * @param full null unless the cluster is expected to fill
 * @param needs the outlook, the present first
 */
public record ScaleReport(
    int nodes,
    int wanted,
    int needed,
    String reason,
    String explanation,
    String resource,
    int replicas,
    long leadSeconds,
    @Nullable Long fillSeconds,
    long scaleInDelaySeconds,
    List<String> maintenance,
    @Nullable FullReport full,
    List<NeedReport> needs) {
  public ScaleReport {
    maintenance = List.copyOf(maintenance);
    needs = List.copyOf(needs);
  }

  /**
   * What is needed at a moment.
   *
   * @param seconds from now
   * @param expected nodes for what is expected
   * @param enough nodes for what will hardly be exceeded
   * @param scarcest the resource that they would run out of first
   */
  public record NeedReport(int seconds, int expected, int enough, String scarcest) {}

  /** When the memory or the disks of all nodes together will be full at the expected growth. */
  public record FullReport(String resource, long seconds) {}

  /** As JSON. */
  public String toJson() {
    return Json.write(this);
  }

  /** Asks a node. Empty if it does not answer, has no advice yet, or runs release 8ebb6821. */
  public static Optional<ScaleReport> fetch(AdminClient node) {
    try {
      String json = node.get("/api/scale");
      return Json.readAny(json) instanceof Map<?, ?> fields && fields.containsKey("reason")
          ? Optional.of(Json.read(ScaleReport.class, json))
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
