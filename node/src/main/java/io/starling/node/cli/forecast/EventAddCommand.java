package io.starling.node.cli.forecast;

import io.starling.node.admin.EventAddReport;
import io.starling.node.cli.AdminOption;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.JsonOption;
import io.starling.node.cli.SecretOption;
import io.starling.node.controlloop.EventService;
import io.starling.node.events.Repetition;
import io.starling.node.json.Json;
import io.starling.node.keypattern.DimensionValue;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.HashSlot;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** {@code starling event add}: announces something. */
@Command(
    name = "add",
    header = "Add a future or past event.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "%nWrite times as 2026-11-27T08:00Z; without a zone, local time is used. An event"
          + " replaces an existing one with the same name and start time.",
      "%nFor hash slots, it prints what is expected to move and how long that takes. It warns if"
          + " the time or the nodes are too few, and adds the event nevertheless."
    },
    footer = {
      "%nExamples:",
      "    starling event add sale --from 2026-11-27T08:00Z --to 2026-11-27T20:00Z --factor 3",
      "    starling event add launch --from 2026-12-01T09:00Z --to 2026-12-01T12:00Z"
          + " --reads 80000 --writes 20000",
      "    starling event add christmas --from 2026-12-24T12:00Z --to 2026-12-26T23:00Z"
          + " --repeat yearly",
      "    starling event add match --from 2026-12-20T20:30 --to 2026-12-20T22:30 --key team:7",
      "    starling event add sale --from 2026-11-27T08:00Z --to 2026-11-27T20:00Z --factor 3"
          + " --dimension tenant=42",
      "    starling event add kernel --from 2027-01-10T02:00Z --to 2027-01-10T03:00Z"
          + " --node 3f2a9c01",
      "%nExit codes: 0 added, 1 failed, 2 usage error."
    })
final class EventAddCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private AdminOption admin = new AdminOption();

  @Mixin private SecretOption secret = new SecretOption();

  @Mixin private JsonOption json = new JsonOption();

  @Option(
      names = "--from",
      paramLabel = "TIME",
      required = true,
      converter = TimeConverter.class,
      description = "Start time.")
  private Instant from = Instant.EPOCH;

  @Option(
      names = "--to",
      paramLabel = "TIME",
      required = true,
      converter = TimeConverter.class,
      description = "End time.")
  private Instant to = Instant.EPOCH;

  @Option(
      names = "--factor",
      paramLabel = "TIMES",
      description =
          "Load multiplier. Default: 1 with --reads or --writes, otherwise learned from past"
              + " events with this name.")
  private @Nullable Double factor;

  @Option(
      names = "--reads",
      paramLabel = "PER_SECOND",
      description = "Reads that the event adds, spread evenly over its slots.")
  private @Nullable Double reads;

  @Option(
      names = "--writes",
      paramLabel = "PER_SECOND",
      description = "Writes that the event adds, spread evenly over its slots.")
  private @Nullable Double writes;

  @Option(
      names = "--repeat",
      paramLabel = "daily|weekly|yearly",
      description = "Repeat at the same UTC time. Default: no repetition.")
  private Repetition repetition = Repetition.NONE;

  @Option(
      names = "--slots",
      paramLabel = "FIRST-LAST",
      description = "Affected hash slots. Default: all.")
  private String slots = "0-" + (HashSlot.COUNT - 1);

  @Option(
      names = "--key",
      paramLabel = "KEY",
      description = "An affected key; the event applies to its hash slot.")
  private @Nullable String key;

  @Option(
      names = "--dimension",
      paramLabel = "NAME=VALUE",
      description = "The affected value of a key dimension, such as tenant=42.")
  private @Nullable String dimension;

  @Option(
      names = "--node",
      paramLabel = "NODE",
      description = "Maintenance: empty this node in time, and use it again afterwards.")
  private @Nullable String node;

  @Parameters(
      paramLabel = "NAME",
      description = "Event name. Events with the same name are assumed to have the same effect.")
  private String name = "";

  /** Reads a time with a zone, or one of this machine. */
  static final class TimeConverter implements ITypeConverter<Instant> {
    @Override
    public Instant convert(String text) {
      try {
        return switch (DateTimeFormatter.ISO_DATE_TIME.parseBest(
            text, ZonedDateTime::from, LocalDateTime::from)) {
          case ZonedDateTime zoned -> zoned.toInstant();
          case LocalDateTime local -> local.atZone(ZoneId.systemDefault()).toInstant();
          default -> throw new DateTimeException(text);
        };
      } catch (DateTimeException malformed) {
        throw new TypeConversionException("expected a time such as 2026-11-27T08:00Z");
      }
    }
  }

  @Override
  public Integer call() throws CommandFailedException {
    TreeMap<String, String> parameters = new TreeMap<>(Map.of("name", name));
    parameters.put("from", String.valueOf(from.toEpochMilli()));
    parameters.put("to", String.valueOf(to.toEpochMilli()));
    if (factor != null) {
      parameters.put("factor", String.valueOf(factor));
    }
    parameters.put("repeat", repetition.name());
    String action = putTarget(parameters);
    boolean hasRate = putRate(parameters);
    if (json.isSet()) {
      parameters.put("format", "json");
    }
    try {
      // An earlier release would ignore the rate, and add the event without it.
      if (hasRate
          && admin.client().status(/* withSegments= */ false).featureLevel()
              < FeatureLevel.RESTORABLE) {
        throw new CommandFailedException(EventService.RATE_REFUSAL);
      }
      String said = admin.client().act(action, parameters, secret.text());
      spec.commandLine().getOut().println(json.isSet() ? asJson(said) : said.strip());
      return 0;
    } catch (IOException e) {
      throw new CommandFailedException(String.valueOf(e.getMessage()));
    }
  }

  /** The actions for other targets, and earlier releases, answer with a sentence. */
  private static String asJson(String said) {
    return said.startsWith("{")
        ? said.strip()
        : Json.write(new EventAddReport(said.strip(), null, List.of()));
  }

  /** Adds the rate to the parameters, and returns whether there is one. */
  private boolean putRate(Map<String, String> parameters) {
    if (reads == null && writes == null) {
      return false;
    }
    if (node != null || dimension != null) {
      throw new ParameterException(
          spec.commandLine(), "--reads and --writes cannot be combined with --dimension or --node");
    }
    parameters.put("reads", String.valueOf(Objects.requireNonNullElse(reads, 0.0)));
    parameters.put("writes", String.valueOf(Objects.requireNonNullElse(writes, 0.0)));
    return true;
  }

  /** Adds the target to the parameters, and returns the admin action that takes it. */
  private String putTarget(Map<String, String> parameters) {
    if (node == null) {
      return dimension == null ? putSlots(parameters) : putDimension(dimension, parameters);
    }
    for (String option : List.of("--factor", "--slots", "--key", "--dimension")) {
      if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
        throw new ParameterException(
            spec.commandLine(), "--node cannot be combined with " + option);
      }
    }
    parameters.put("node", node);
    return "maintenance-add";
  }

  private String putSlots(Map<String, String> parameters) {
    if (!slots.matches("\\d+(-\\d+)?")) {
      throw new ParameterException(
          spec.commandLine(), "--slots must be a slot or a range, such as 0-8191");
    }
    String[] range = (key == null ? slots : slotOf(key)).split("-", 2);
    parameters.put("first-slot", range[0]);
    parameters.put("last-slot", range[range.length - 1]);
    return "event-add";
  }

  /** Uses a separate action, since an older node would apply the event to all keys. */
  private String putDimension(String text, Map<String, String> parameters) {
    if (key != null || spec.commandLine().getParseResult().hasMatchedOption("--slots")) {
      throw new ParameterException(
          spec.commandLine(), "--dimension cannot be combined with --slots or --key");
    }
    try {
      parameters.put("dimension", DimensionValue.parse(text).toString());
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), "--dimension: " + e.getMessage());
    }
    return "dimension-event-add";
  }

  private static String slotOf(String key) {
    return String.valueOf(HashSlot.of(key.getBytes(StandardCharsets.UTF_8)));
  }
}
