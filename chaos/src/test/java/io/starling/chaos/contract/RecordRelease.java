package io.starling.chaos.contract;

import io.starling.chaos.fuzz.PeerMessageSamples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Records the fixtures of the release whose jar is on the class path; see
 * docs/develop/releasing.md.
 */
public final class RecordRelease {
  static final String ADVERTISE = "--advertise=recorded.invalid";

  /** Types whose constants or components are visible to users, or stored by name. */
  private static final Pattern VISIBLE_NAMES =
      Pattern.compile(
          ".*\\.(admin\\.(\\w+Report|GrowthForecast|SegmentTotals|RecoveryApi)(\\$\\w+)?"
              + "|actions\\..*\\$(Report|Part|Row|NodeRow|Missing|Ahead)"
              + "|ErrorCode|NodeHealth|SegmentState|MoveCause|MovePhase|NodeLifecycle|StepStatus"
              + "|AutoscaleState|LoadProgress\\$Outcome|Reason\\$Kind|JoinRefused\\$Reason|ValueType)");

  /** Long enough for the figures that a node derives from its first seconds of load. */
  private static final Duration WARM_UP = Duration.ofSeconds(2);

  private final Release release;
  private final Path scratch;

  private RecordRelease(Release release, Path scratch) {
    this.release = release;
    this.scratch = scratch;
  }

  /**
   * Takes the fixture directory, which holds the Redis transcripts, and an empty scratch directory.
   */
  public static void main(String[] arguments) throws Exception {
    RecordRelease recorder =
        new RecordRelease(new Release(Path.of(arguments[0])), Path.of(arguments[1]));
    Files.writeString(recorder.scratch.resolve("hosts"), "127.0.0.1 recorded.invalid\n");
    recorder.declarations();
    recorder.singleNode();
    recorder.interfaces();
    recorder.sentinelPorts();
    recorder.drainingCluster();
    PreparedTransaction.record(recorder.release, recorder.scratch);
  }

  private void declarations() throws Exception {
    release.write("command-line", CommandLineFacts.syntax());
    release.write("forecast-api", TypeFacts.forecastApi());
    release.write("peer-schema", TypeFacts.peerSchema());
    release.write("peer-messages", PeerMessageSamples.all());
    release.write(
        "names",
        TypeFacts.serverClasses().stream()
            .filter(type ->
                VISIBLE_NAMES.matcher(type.getName()).matches()
                    && !type.getName().contains(".wire."))
            .map(type -> String.join(" ", TypeFacts.names(type)))
            .filter(names -> !names.isEmpty())
            .sorted()
            .toList());
  }

  private void singleNode() throws Exception {
    try (ContractNode node = new ContractNode(scratch.resolve("single"), "--replicas=1")) {
      node.awaitReady();

      node.call(
          "/api/event-add", "{'name':'sale','from':4102444800000,'to':4102448400000,'factor':3}");
      node.call("/api/pause-moves", "{}"); // Also syncs the event.
      Path segments = node.data.resolve("segments");
      Path staleSegments = copyFiles(segments, scratch.resolve("stale"));
      SampleData.write(node);
      SampleData.changeLayout(node);
      node.await("the pause", () -> AdminFacts.persistentState(node).contains("moves paused true"));
      release.write("node-state", AdminFacts.persistentState(node));
      release.write("keys", RedisFacts.contents(node));
      release.write("redis-stored", RedisFacts.replay(node.port, release.read("redis-stored")));
      if (CommandLineFacts.run("backup CLIENT " + release.backup(), node) != 0) {
        throw new IOException("the backup failed");
      }
      node.kill();
      release.pack("killed", node.data);
      // As after a power cut before any page of a store reached the disk: only the journal has the
      // keys.
      Path currentSegments = Files.move(segments, scratch.resolve("current"));
      addBlankFiles(currentSegments, staleSegments);
      Files.move(staleSegments, segments);
      release.pack("journal-only", node.data);
      Files.move(segments, staleSegments);
      Files.move(currentSegments, segments);
    }
    try (ContractNode node = new ContractNode(scratch.resolve("single"))) {
      node.awaitReady();
      node.stop();
      release.pack("stopped", node.data);
    }
  }

  private static Path copyFiles(Path from, Path to) throws IOException {
    Files.createDirectory(to);
    try (Stream<Path> files = Files.list(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(file.getFileName()));
      }
    }
    return to;
  }

  /** A node syncs the directory before the journal, so the files of a new segment exist. */
  private static void addBlankFiles(Path current, Path stale) throws IOException {
    try (Stream<Path> files = Files.list(current)) {
      for (Path file : files.toList()) {
        Path blank = stale.resolve(file.getFileName());
        if (!Files.exists(blank)) {
          Files.write(blank, new byte[Math.toIntExact(Files.size(file))]);
        }
      }
    }
  }

  private void interfaces() throws Exception {
    try (ContractNode node = new ContractNode(release.unpack("stopped", scratch))) {
      node.awaitReady();
      Thread.sleep(WARM_UP);
      release.write("routes", AdminFacts.routes(node));
      release.write("redis-names", RedisFacts.names(node));
      release.write("exit-codes", CommandLineFacts.exitCodes(node));
      release.write(
          "redis-plain-port", RedisFacts.replay(node.port, release.read("redis-plain-port")));
      release.write(
          "redis-cluster-port",
          RedisFacts.replay(node.clusterPort, release.read("redis-cluster-port")));
      long start = System.nanoTime();
      release.write(
          "peer-kinds",
          ProtocolOnePeer.answeredKinds(
              node,
              release.featureLevel(),
              release.read("peer-messages"),
              kinds -> System.nanoTime() - start > WARM_UP.toNanos()));
    }
  }

  private void sentinelPorts() throws Exception {
    Path directory = Files.createDirectory(scratch.resolve("sentinel"));
    for (var transcript : SentinelFacts.replay(release, directory).entrySet()) {
      release.write(transcript.getKey(), transcript.getValue());
    }
  }

  /** Leaves the third node in the middle of a drain: the node that was to replace it has died. */
  private void drainingCluster() throws Exception {
    try (ContractNode first = new ContractNode(scratch.resolve("member-1"), ADVERTISE);
        ContractNode second =
            new ContractNode(scratch.resolve("member-2"), ADVERTISE, first.asSeed());
        ContractNode third =
            new ContractNode(
                scratch.resolve("draining"), ADVERTISE, "--stop-timeout=2s", first.asSeed())) {
      List<ContractNode> members = List.of(first, second, third);
      third.await("its copies", () -> third.ownStatus().get("copies").equals(8));
      for (ContractNode member : members) {
        member.awaitReady();
        member.call("/api/pause-moves", "{}");
      }
      SampleData.write(first);
      Thread.sleep(WARM_UP);
      release.write("metrics", AdminFacts.metrics(first));
      try (ContractNode replacement =
          new ContractNode(scratch.resolve("replacement"), ADVERTISE, first.asSeed())) {
        third.await("four nodes", () -> ((List<?>) third.status().get("nodes")).size() == 4);
        replacement.kill();
        third.call("/api/drain", "{}");
      }
      third.await("the drain", () -> third.ownStatus().get("health").equals("DRAINING"));
      third.stop();
      first.kill();
      second.kill();
      for (ContractNode member : members) {
        release.pack(member.data.getFileName().toString(), member.data);
      }
    }
  }
}
