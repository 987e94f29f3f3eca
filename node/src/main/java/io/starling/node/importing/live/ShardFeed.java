package io.starling.node.importing.live;

import io.starling.node.importing.RdbSurvey;
import io.starling.node.importing.Retry;
import io.starling.node.remote.Pipeline;
import io.starling.node.remote.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The latest snapshot of one shard of the source, and its stream of writes. */
final class ShardFeed implements AutoCloseable {
  private final Source source;
  private final String offsetKey;
  private final ScratchFile snapshot;
  private final ScratchFile spooled;
  private final Spool spool;
  private volatile @Nullable SourceLink link;
  private volatile @Nullable Follower follower;
  private volatile long startOffset;

  ShardFeed(Source source, String offsetKey, Path directory, long spoolBytesMax)
      throws IOException {
    this.source = source;
    this.offsetKey = offsetKey;
    this.snapshot = new ScratchFile(directory);
    this.spooled = new ScratchFile(directory);
    this.spool = new Spool(spooled.channel(), spoolBytesMax);
  }

  String offsetKey() {
    return offsetKey;
  }

  ScratchFile snapshot() {
    return snapshot;
  }

  /** Receives the first snapshot, and begins to spool. The link must be acknowledged regularly. */
  SourceLink start(Consumer<String> notices) throws IOException {
    RespClient client = source.connect();
    try {
      Source.Position start = Source.fullSync(client, snapshot.overwrite());
      startOffset = start.offset();
      SourceLink started = new SourceLink(source, client, start, spool, notices);
      link = started;
      started.start();
      started.acknowledge();
      return started;
    } catch (IOException e) {
      client.close();
      throw e;
    }
  }

  /** The snapshot has been loaded. */
  void follow(
      Pipeline target,
      TargetHold hold,
      RdbSurvey survey,
      Omissions omissions,
      Consumer<String> notices)
      throws IOException {
    CommandStream stream =
        new CommandStream(
            spool,
            startOffset,
            SnapshotHeader.read(snapshot.read()).database(),
            survey.limits(),
            omissions,
            notices);
    if (source.topology().shardCount() > 1) {
      stream.markAsShard();
    }
    if (survey.hasExpiringFields()) {
      stream.expectFieldExpiry();
    }
    follower =
        new Follower(
            Objects.requireNonNull(link),
            spool,
            stream,
            new BatchApplier(target, offsetKey, omissions, notices),
            hold);
    snapshot.channel().truncate(0);
  }

  Follower follower() {
    return Objects.requireNonNull(follower);
  }

  /** Applies all writes that the shard has made so far. */
  void catchUp() throws IOException {
    catchUpTo("read the source's offset", source::position);
  }

  /** Takes another snapshot, and brings the target to its offset. */
  void catchUpWithSnapshot() throws IOException {
    catchUpTo(
        "take a snapshot of the source",
        () -> {
          try (RespClient client = source.connect()) {
            return Source.fullSync(client, snapshot.overwrite());
          }
        });
  }

  private void catchUpTo(String goal, Retry.Step<Source.Position> ask) throws IOException {
    follower()
        .catchUpTo(
            Retry.until(
                goal,
                () -> {
                  Source.Position position = ask.run();
                  if (!follower().canReach(position)) {
                    throw new IOException(
                        "its position is not ahead in the stream that was followed");
                  }
                  return position.offset();
                }));
  }

  /** The size of the writes that are not yet applied. Any thread. */
  long lagBytes() throws IOException {
    Follower applying = follower;
    return Math.max(
        0, source.position().offset() - (applying == null ? startOffset : applying.offset()));
  }

  boolean isSpoolFull() {
    return spool.isFull();
  }

  @Override
  public void close() throws IOException {
    try (snapshot;
        spooled) {
      SourceLink open = link;
      if (open != null) {
        open.close();
      }
    }
  }
}
