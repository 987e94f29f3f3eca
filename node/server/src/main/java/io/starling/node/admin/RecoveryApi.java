package io.starling.node.admin;

import io.starling.gossip.agreement.Configuration;
import io.starling.node.json.Json;
import io.starling.node.recovery.Reassignment;
import io.starling.node.recovery.Survey;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The admin actions behind {@code starling recover}: their names, parameters and answers. */
public final class RecoveryApi {
  /** Answers with a {@link Survey}; changes nothing. */
  public static final String SURVEY = "recover-survey";

  /** Removes {@code nodes}, full ids separated by commas, if {@code confirm} is true. */
  public static final String REMOVE = "recover-remove";

  /** Carries out {@code orders}, each {@code SEGMENT:EPOCH:PRIMARY}, separated by commas. */
  public static final String REASSIGN = "recover-reassign";

  private RecoveryApi() {}

  /** A {@link Survey} with hexadecimal node ids. */
  public record SurveyJson(
      String node,
      boolean settled,
      List<String> alive,
      List<String> removed,
      int segmentCount,
      List<SegmentJson> segments) {}

  /** A {@link Survey.Segment} with hexadecimal node ids. */
  public record SegmentJson(
      int segment,
      long epoch,
      String primary,
      List<String> members,
      boolean serving,
      boolean lost,
      long keys) {}

  /** The answer to {@link #SURVEY}. */
  public static String writeSurvey(Survey survey) {
    return Json.write(
        new SurveyJson(
            survey.node().toHex(),
            survey.settled(),
            hex(survey.alive()),
            hex(survey.removed()),
            survey.segmentCount(),
            survey.segments().stream().map(RecoveryApi::toJson).toList()));
  }

  /** Reads the answer to {@link #SURVEY}. */
  public static Survey readSurvey(String text) throws IOException {
    SurveyJson json = Json.read(SurveyJson.class, text);
    return new Survey(
        NodeId.parse(json.node()),
        json.settled(),
        ids(json.alive()),
        ids(json.removed()),
        json.segmentCount(),
        json.segments().stream().map(RecoveryApi::fromJson).toList());
  }

  private static SegmentJson toJson(Survey.Segment view) {
    Configuration known = view.configuration();
    return new SegmentJson(
        known.segment(),
        known.epoch(),
        known.primary().toHex(),
        hex(known.members()),
        view.serving(),
        view.lost(),
        view.keys());
  }

  private static Survey.Segment fromJson(SegmentJson json) {
    Configuration known =
        new Configuration(
            json.segment(), json.epoch(), NodeId.parse(json.primary()), ids(json.members()));
    return new Survey.Segment(known, json.serving(), json.lost(), json.keys());
  }

  /** The parameters of {@link #REMOVE}. */
  public static Map<String, String> writeRemoval(Collection<NodeId> nodes) {
    return Map.of("nodes", String.join(",", hex(nodes)), "confirm", "true");
  }

  /**
   * Reads the parameters of {@link #REMOVE}.
   *
   * @throws IllegalArgumentException if they are malformed or not confirmed
   */
  public static List<NodeId> readRemoval(Map<String, String> parameters) {
    if (!"true".equals(parameters.get("confirm"))) {
      throw new IllegalArgumentException("removal is permanent and needs \"confirm\": true");
    }
    return ids(items(parameters, "nodes"));
  }

  /** The parameters of {@link #REASSIGN}. */
  public static Map<String, String> writeOrders(List<Reassignment> orders) {
    return Map.of(
        "orders",
        orders.stream()
            .map(order -> order.segment() + ":" + order.epoch() + ":" + order.primary().toHex())
            .collect(Collectors.joining(",")));
  }

  /**
   * Reads the parameters of {@link #REASSIGN}.
   *
   * @throws IllegalArgumentException if they are malformed
   */
  public static List<Reassignment> readOrders(Map<String, String> parameters) {
    return items(parameters, "orders").stream().map(RecoveryApi::order).toList();
  }

  private static Reassignment order(String text) {
    if (!text.matches("\\d{1,5}:\\d{1,10}:\\p{XDigit}{32}")) {
      throw new IllegalArgumentException("an order must be SEGMENT:EPOCH:PRIMARY");
    }
    String[] parts = text.split(":", -1);
    return new Reassignment(
        Integer.parseInt(parts[0]), Long.parseLong(parts[1]), NodeId.parse(parts[2]));
  }

  private static List<String> items(Map<String, String> parameters, String name) {
    return List.of(parameters.getOrDefault(name, "").split(",", -1));
  }

  private static List<String> hex(Collection<NodeId> nodes) {
    return nodes.stream().map(NodeId::toHex).toList();
  }

  private static List<NodeId> ids(List<String> hex) {
    return hex.stream().map(NodeId::parse).toList();
  }
}
