package io.starling.node.client;

import static io.starling.node.client.connection.Arguments.error;
import static io.starling.node.client.connection.ConnectionCommand.answering;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.node.client.connection.Arguments;
import io.starling.node.client.connection.Connection;
import io.starling.node.client.connection.ConnectionCommand;
import io.starling.node.client.server.ArgumentDocs;
import io.starling.node.client.stats.CommandCounters;
import io.starling.node.client.stats.CommandStatistics;
import io.starling.node.client.stats.LatencySpikes;
import io.starling.node.client.stats.LatencySpikes.History;
import io.starling.node.client.stats.LatencyText;
import io.starling.node.command.Command;
import io.starling.node.command.CommandErrors;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** SLOWLOG, LATENCY, MONITOR, and the HELP of every container. */
final class DiagnosticCommands {
  private static final int FIRST = 2;
  private static final int SLOWLOG_COUNT_DEFAULT = 10;
  private static final int ECHOED_BYTES_MAX = 128;

  private final CommandStatistics statistics;

  DiagnosticCommands(CommandStatistics statistics) {
    this.statistics = statistics;
  }

  Map<String, ConnectionCommand> all() {
    Map<String, ConnectionCommand> all = new TreeMap<>(statisticsCommands());
    CommandTable.all().stream()
        .filter(Command::isContainer)
        .map(container -> entry(container.name() + "|help", DiagnosticCommands::help))
        .forEach(help -> all.put(help.getKey(), help.getValue()));
    return all;
  }

  private Map<String, ConnectionCommand> statisticsCommands() {
    return Map.ofEntries(
        Map.entry("monitor", answering(DiagnosticCommands::monitor)),
        entry("slowlog|get", this::slowCommands),
        entry("slowlog|len", arguments -> Reply.number(statistics.slowLog().size())),
        entry("slowlog|reset", arguments -> clearSlowLog()),
        entry("latency|latest", arguments -> latest()),
        entry("latency|history", this::history),
        entry(
            "latency|reset",
            arguments -> Reply.number(statistics.spikes().reset(names(arguments)))),
        entry("latency|histogram", this::histograms),
        Map.entry("latency|doctor", ConnectionCommand.inOrder(this::doctor)),
        Map.entry("latency|graph", ConnectionCommand.inOrder(this::graph)));
  }

  private static Map.Entry<String, ConnectionCommand> entry(
      String name, Function<List<byte[]>, Reply> command) {
    return Map.entry(
        name,
        ConnectionCommand.inOrder(answering((connection, arguments) -> command.apply(arguments))));
  }

  private static Reply monitor(Connection connection, List<byte[]> arguments) {
    connection.startMonitor();
    return Reply.OK;
  }

  private Reply slowCommands(List<byte[]> arguments) {
    if (arguments.size() > FIRST + 1) {
      return error(
          "unknown subcommand or wrong number of arguments for '%s'. Try SLOWLOG HELP."
              .formatted(Arguments.text(arguments.get(1))));
    }
    long count =
        arguments.size() == FIRST
            ? SLOWLOG_COUNT_DEFAULT
            : Arguments.integer(arguments.get(FIRST)).orElse(Long.MIN_VALUE);
    return count < -1
        ? error("count should be greater than or equal to -1")
        : new Reply.Array(statistics.slowLog().latest(count == -1 ? Long.MAX_VALUE : count));
  }

  private Reply clearSlowLog() {
    statistics.slowLog().clear();
    return Reply.OK;
  }

  private Reply latest() {
    List<Reply> rows = new ArrayList<>();
    for (Map.Entry<String, History> event : statistics.spikes().all().entrySet()) {
      LatencySpikes.Sample last = event.getValue().samples().getLast();
      rows.add(
          array(
              Reply.Bulk.of(event.getKey()),
              Reply.number(last.epochSecond()),
              Reply.number(last.millis()),
              Reply.number(event.getValue().worstMillis())));
    }
    return new Reply.Array(rows);
  }

  private Reply history(List<byte[]> arguments) {
    History history = statistics.spikes().all().get(Arguments.text(arguments.get(FIRST)));
    if (history == null) {
      return array();
    }
    return new Reply.Array(
        history.samples().stream()
            .map(sample -> array(Reply.number(sample.epochSecond()), Reply.number(sample.millis())))
            .toList());
  }

  private void doctor(Connection connection, List<byte[]> arguments, ReplyReceiver reply) {
    long threshold = connection.settings().latency().spikeMillis();
    answerText(
        reply,
        LatencyText.doctor(statistics.spikes().all(), threshold, Instant.now().getEpochSecond()));
  }

  private void graph(Connection connection, List<byte[]> arguments, ReplyReceiver reply) {
    String event = CommandErrors.echo(arguments.get(FIRST), ECHOED_BYTES_MAX);
    History history = statistics.spikes().all().get(event);
    if (history == null) {
      reply.receive(error("No samples available for event '" + event + "'"));
    } else {
      answerText(reply, LatencyText.graph(event, history, Instant.now().getEpochSecond()));
    }
  }

  /** The name of a container such as CONFIG selects all its subcommands. */
  private Reply histograms(List<byte[]> arguments) {
    Set<String> wanted = new HashSet<>(names(arguments));
    List<Reply> pairs = new ArrayList<>();
    for (Map.Entry<Command, CommandCounters> used : statistics.commands().entrySet()) {
      String name = used.getKey().name();
      NavigableMap<Long, Long> histogram = used.getValue().histogram();
      boolean selected =
          wanted.isEmpty() || wanted.contains(name) || wanted.contains(name.split("\\|", 2)[0]);
      if (selected && !histogram.isEmpty()) {
        pairs.add(Reply.Bulk.of(name));
        pairs.add(inPowersOfTwo(histogram));
      }
    }
    return new Reply.Pairs(pairs);
  }

  private static Reply inPowersOfTwo(NavigableMap<Long, Long> histogram) {
    Map<Long, Long> coarse = new TreeMap<>();
    histogram.forEach((bound, count) -> coarse.put(Long.highestOneBit(2 * bound - 1), count));
    List<Reply> buckets = new ArrayList<>();
    coarse.forEach(
        (bound, count) -> Collections.addAll(buckets, Reply.number(bound), Reply.number(count)));
    return new Reply.Pairs(
        List.of(
            Reply.Bulk.of("calls"),
            Reply.number(histogram.lastEntry().getValue()),
            Reply.Bulk.of("histogram_usec"),
            new Reply.Pairs(buckets)));
  }

  private static Reply help(List<byte[]> arguments) {
    Command container = Objects.requireNonNull(CommandTable.find(arguments.getFirst()));
    List<Reply> lines = new ArrayList<>();
    lines.add(
        new Reply.Status(
            container.name().toUpperCase(Locale.ROOT)
                + " <subcommand> [<arg> ...]. Subcommands are:"));
    for (Command command : container.subcommands()) {
      String name = command.ownName().toUpperCase(Locale.ROOT);
      lines.add(
          new Reply.Status(
              (name + " " + ArgumentDocs.withoutTypes(command.description().syntax())).strip()));
      lines.add(new Reply.Status("    " + command.description().summary()));
    }
    return new Reply.Array(lines);
  }

  private static List<String> names(List<byte[]> arguments) {
    return arguments.stream().skip(FIRST).map(Arguments::word).toList();
  }

  private static Reply array(Reply... items) {
    return new Reply.Array(List.of(items));
  }

  private static void answerText(ReplyReceiver reply, String text) {
    reply.receive(new Reply.Scalar(Reply.Scalar.Kind.VERBATIM, ("txt:" + text).getBytes(UTF_8)));
  }
}
