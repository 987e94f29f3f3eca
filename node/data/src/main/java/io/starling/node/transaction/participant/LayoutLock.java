package io.starling.node.transaction.participant;

import com.google.protobuf.ByteString;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.keyspace.CommandView;
import io.starling.node.transaction.LayoutChange;
import io.starling.node.transaction.StepStatus;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.proto.TransactionProto.ExportKeys;
import io.starling.node.transaction.proto.TransactionProto.KeyBatch;
import io.starling.node.transaction.proto.TransactionProto.Member;
import io.starling.node.transaction.proto.TransactionProto.Stage;
import io.starling.node.transaction.proto.TransactionProto.Stages;
import io.starling.storage.entry.Key;
import io.starling.storage.id.NodeId;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.keyspace.DatabaseMap;
import io.starling.storage.keyspace.StoredKeys;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.jpountz.lz4.LZ4Exception;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.xxhash.XXHash64;
import net.jpountz.xxhash.XXHashFactory;
import org.jspecify.annotations.Nullable;

/**
 * A segment's part in one change of the layout: the keys that it gains or loses, and their batches.
 */
final class LayoutLock {
  private static final LZ4Factory LZ4 = LZ4Factory.fastestInstance();
  private static final XXHash64 HASH = XXHashFactory.fastestInstance().hash64();

  private final int segment;
  private final SegmentLayout before;
  private final SegmentLayout next;
  private final boolean relievesSource;
  private final LogIndex log = new LogIndex();
  private @Nullable KeyExport export;
  private boolean hasStagedLog;
  private boolean installed;
  private long digest;
  private long importedBytes;

  LayoutLock(CommandView view, ByteString next) {
    this(view, next, /* relievesSource= */ false);
  }

  /**
   * @param relievesSource whether the source's members may exceed their limits by this transfer
   */
  LayoutLock(CommandView view, ByteString next, boolean relievesSource) {
    this.relievesSource = relievesSource;
    this.segment = view.segment();
    this.before = view.layout();
    this.next = SegmentLayout.decode(next.asReadOnlyByteBuffer());
  }

  /** Whether a stored key is a head that comes or goes, whether or not it exists. */
  boolean covers(Key stored) {
    return changesGeneration()
        && StoredKeys.isHead(stored)
        && StoredKeys.spaceOf(stored) != DatabaseMap.STAGING_SPACE
        && moves(StoredKeys.clientKeyOf(stored));
  }

  boolean changesGeneration() {
    return before.generation(segment) != next.generation(segment);
  }

  /** Whether this primary sends the keys. */
  boolean exports() {
    return export != null;
  }

  /** Whether this primary has staged the whole log, so that the intent locks each of its keys. */
  boolean hasStagedLog() {
    return hasStagedLog;
  }

  boolean isInstalled() {
    return installed;
  }

  LogIndex log() {
    return log;
  }

  /** Notes a part of the log, and returns its stored keys. */
  List<Key> staged(CommandView view, Stage part) {
    hasStagedLog = true;
    return log.add(view, part.getPagesList());
  }

  SegmentLayout next() {
    return next;
  }

  private boolean moves(Key name) {
    return (before.segmentOfKey(name.bytes()) == segment)
        != (next.segmentOfKey(name.bytes()) == segment);
  }

  /** Heads of flushed databases stay, and are swept. */
  void beginExport(CommandView view, Stream<Key> candidates, int stepBytes) {
    DatabaseMap databases = view.storedEntries().databases();
    if (export == null) {
      export =
          new KeyExport(
              candidates.toList(),
              head -> covers(head) && !databases.isRetired(StoredKeys.spaceOf(head)),
              stepBytes);
    }
  }

  /**
   * @param stage takes the pages of this segment's log
   */
  Reply exportBatch(CommandView view, ExportKeys step, Consumer<Stage> stage) {
    if (export == null || !export.begin(step.getBatch())) {
      return StepStatus.LOST.reply();
    }
    KeyExport.Batch batch = export.read(view);
    if (batch.keys() > 0) {
      stage.accept(batch.removals());
    }
    byte[] bytes = batch.forTarget().toByteArray();
    digest = HASH.hash(bytes, 0, bytes.length, digest);
    return new Reply.Bulk(
        KeyBatch.newBuilder()
            .setCompressed(Steps.wrap(LZ4.fastCompressor().compress(bytes)))
            .setLength(bytes.length)
            .setDigest(digest)
            .setKeys(batch.keys())
            .setLast(batch.last())
            .addAllSourceMembers(step.getKeys().getAutomatic() ? membersOf(view) : List.of())
            .build()
            .toByteArray());
  }

  private static List<Member> membersOf(CommandView view) {
    return view.primary().members().stream()
        .map(node -> Member.newBuilder().setHigh(node.high()).setLow(node.low()).build())
        .toList();
  }

  /** All batches count, since the staged keys take more room once they are applied. */
  private void requireHeadroom(CommandView view, KeyBatch batch) {
    importedBytes += batch.getLength() + (long) batch.getKeys() * MovingKeys.ENTRY_BYTES;
    List<NodeId> sourceMembers =
        batch.getSourceMembersList().stream()
            .map(node -> new NodeId(node.getHigh(), node.getLow()))
            .toList();
    if (!view.primary().hasHeadroom(importedBytes, sourceMembers, relievesSource)) {
      throw new RefusedException(ErrorCode.OOM, LayoutChange.NO_ROOM);
    }
    if (batch.getLast()) {
      view.primary().takeHeadroom(importedBytes, sourceMembers);
    }
  }

  Reply importBatch(CommandView view, KeyBatch batch, Consumer<Stage> stage) {
    if (relievesSource || batch.getSourceMembersCount() > 0) {
      requireHeadroom(view, batch);
    }
    byte[] bytes;
    try {
      bytes =
          LZ4.safeDecompressor()
              .decompress(
                  batch.getCompressed().toByteArray(),
                  Math.clamp(batch.getLength(), 0, (int) Limits.REQUEST_BYTES_MAX));
    } catch (LZ4Exception malformed) {
      throw new RefusedException("malformed batch of keys: " + malformed.getMessage());
    }
    digest = HASH.hash(bytes, 0, bytes.length, digest);
    Steps.parse(Stages.parser(), bytes).getStagesList().forEach(stage);
    return Reply.number(digest);
  }

  /** The change has committed. Its keys are added or removed, or else locked by name. */
  void install(CommandView view) {
    installed = true;
    if (view.layout().version() < next.version()) {
      view.storedEntries().putLayout(next);
      Predicate<DatabaseKey> gone = key -> next.segmentOfKey(key.key().bytes()) != segment;
      view.primary().watches().moved(gone);
      view.primary().waits().moved(gone);
    }
  }
}
