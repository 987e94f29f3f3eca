package io.starling.chaos.simulation.connection;

import io.starling.chaos.simulation.cluster.Cluster;
import io.starling.chaos.simulation.cluster.Machine;
import io.starling.chaos.simulation.cluster.NodeProcess;
import io.starling.chaos.simulation.services.SnapshotPart;
import io.starling.chaos.simulation.services.SnapshotParts;
import io.starling.node.command.dump.SnapshotCommands;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * One SYNC. It makes the server's cut, and then reads one part after another at its source, slowly
 * enough for writes and faults to come between. The reply lists each key of the connection's
 * database with its contents, joined by spaces. A failure is TRYAGAIN.
 */
final class SnapshotExport {

  private static final long STEP_NANOS_MAX = 20_000_000;

  /** Stands for the time after which sources free the parts of a silent exporter. */
  private static final Duration LIFETIME = Duration.ofSeconds(15);

  private final Cluster cluster;
  private final PortNode node;
  private final long id;
  private final RandomGenerator random;
  private final ReplyReceiver client;
  private final List<Reply> keys = new ArrayList<>();
  private List<Reply> receipts = List.of();
  private boolean finished;

  SnapshotExport(PortNode node, long id, ReplyReceiver client) {
    this.cluster = node.cluster();
    this.node = node;
    this.id = id;
    this.random = new SplittableRandom(id);
    this.client = client;
  }

  void start() {
    cluster
        .queue()
        .after(
            LIFETIME.toNanos(),
            () -> {
              closeEverywhere();
              fail("a source has not answered");
            });
    node.runner()
        .atOneInstant(
            SnapshotCommands.begin(id),
            (reply, segments) -> {
              if (reply instanceof Reply.Failure failure) {
                fail(failure.text());
              } else if (finished) {
                closeEverywhere();
              } else {
                receipts = ((Reply.Array) reply).items();
                readLater(0);
              }
            });
  }

  private void readLater(int segment) {
    cluster.queue().after(random.nextLong(STEP_NANOS_MAX), () -> read(segment));
  }

  private void read(int segment) {
    if (segment == receipts.size()) {
      finish(new Reply.Array(keys));
      return;
    }
    NodeProcess source =
        cluster.machines().get(SnapshotParts.machineOf(receipts.get(segment))).process();
    SnapshotPart part =
        source == null ? null : source.services().snapshots().find(id, receipts.get(segment));
    if (source == null || part == null) {
      fail("a source has stopped");
    } else if (node.process().isAlive()) {
      source.inLoop(() -> step(segment, part));
    }
  }

  private void step(int segment, SnapshotPart part) {
    if (part.advance()) {
      readLater(segment);
    } else if (part.failure() != null) {
      fail(part.failure());
    } else {
      for (SnapshotPart.Value value : part.values()) {
        if (value.database() == SimulatedConnection.DATABASE) {
          keys.add(Reply.Bulk.of(value.key() + " " + String.join(" ", value.contents())));
        }
      }
      part.close();
      readLater(segment + 1);
    }
  }

  private void fail(String reason) {
    finish(Reply.failure(ErrorCode.TRYAGAIN, reason));
  }

  private void finish(Reply reply) {
    if (!finished && node.process().isAlive()) {
      finished = true;
      closeEverywhere();
      node.execute(() -> client.receive(reply));
    }
  }

  private void closeEverywhere() {
    for (Machine machine : cluster.machines()) {
      NodeProcess source = machine.process();
      if (source != null) {
        source.inLoop(() -> source.services().snapshots().close(id));
      }
    }
  }
}
