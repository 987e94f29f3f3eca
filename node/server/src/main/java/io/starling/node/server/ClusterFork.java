package io.starling.node.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.gossip.lineage.LineageCodec;
import io.starling.gossip.lineage.LineageRecord;
import io.starling.node.cluster.ClusterMetadata;
import io.starling.node.disk.RecordedSegments;
import io.starling.node.replication.protocol.SegmentRecord;
import io.starling.storage.directory.BootId;
import io.starling.storage.directory.DataDirectory;
import io.starling.storage.directory.DirectoryPermissions;
import io.starling.storage.directory.DurableFiles;
import io.starling.storage.id.ClusterId;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import io.starling.storage.metadata.FileMetadataStore;
import io.starling.storage.metadata.MetadataStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;

/**
 * Moves a copied data directory into a new cluster. The cluster's id follows from the old one and a
 * name, so all copies get the same without talking to each other.
 */
public final class ClusterFork {
  private static final String NAME = "fork-name";

  /** Holds the name of the fork that found the directory without a cluster. */
  private static final String EMPTY_AT_FORK = "empty-at-fork";

  /** What a fork did to a directory. */
  public sealed interface Result {
    /** It belongs to a new cluster now. */
    record Forked(ClusterId cluster) implements Result {}

    /** It was forked under this name before, or was empty then. */
    record Unchanged(ClusterId cluster) implements Result {}

    /** It belongs to no cluster. The one that it joins or founds will count as this fork. */
    record Empty() implements Result {}
  }

  private ClusterFork() {}

  /**
   * Safe to repeat, also after an interruption.
   *
   * @param allowsEmpty whether the directory may be missing or of no cluster
   * @throws StartRefusedException if the directory is in use, unusable or of no cluster
   */
  public static Result fork(Path path, String name, boolean allowsEmpty)
      throws StartRefusedException {
    try {
      Optional<Result> result =
          Files.exists(path.resolve("identity")) ? rewrite(path, name) : Optional.empty();
      if (result.isPresent()) {
        return result.get();
      }
      if (!allowsEmpty) {
        throw new StartRefusedException(
            path
                + (Files.exists(path.resolve("identity"))
                    ? " belongs to no cluster yet"
                    : " is not the data directory of a node"));
      }
      // Without this, the next run would fork the node away from the cluster that it has joined.
      DirectoryPermissions.create(path);
      DurableFiles.write(path.resolve(EMPTY_AT_FORK), name);
      return new Result.Empty();
    } catch (IOException | RuntimeException e) {
      throw StartFailures.refusal(e);
    }
  }

  /** Empty if the directory belongs to no cluster. */
  private static Optional<Result> rewrite(Path path, String name) throws IOException {
    try (DataDirectory directory =
            DataDirectory.open(path, new NodeId(0, 0), BootId.ofThisMachine());
        FileMetadataStore metadata = FileMetadataStore.open(directory.metadata())) {
      byte[] facts = metadata.get(Bootstrap.FACTS);
      if (facts == null) {
        return Optional.empty();
      }
      ClusterMetadata old = ClusterMetadata.decode(ByteBuffer.wrap(facts));
      Path emptyAtFork = path.resolve(EMPTY_AT_FORK);
      if (Arrays.equals(metadata.get(NAME), receipt(old.id(), name))
          || (Files.exists(emptyAtFork) && Files.readString(emptyAtFork).equals(name))) {
        return Optional.of(new Result.Unchanged(old.id()));
      }
      ClusterId id = derive(old.id(), name);
      forgetOriginal(metadata, directory.featureLevel());
      // A sync may store any part of its records, and the new id is what ends a repetition.
      long unused = metadata.put(NAME, receipt(id, name));
      metadata.sync();
      Files.deleteIfExists(emptyAtFork);
      Files.deleteIfExists(path.resolve(DistrustFile.NAME));
      Files.deleteIfExists(ExclusionMarker.CLONED.path(path));
      DurableFiles.forceNames(path);
      ClusterMetadata forked =
          new ClusterMetadata(id, old.layout(), old.lease(), old.replicas(), old.levels());
      unused = metadata.put(Bootstrap.FACTS, forked.encode());
      metadata.sync();
      return Optional.of(new Result.Forked(id));
    }
  }

  /** The copies may be of different moments, so each segment first hears all its members. */
  private static void forgetOriginal(MetadataStore metadata, int featureLevel) {
    boolean recalls = featureLevel >= FeatureLevel.RESILIENT;
    RecordedSegments segments = new RecordedSegments(metadata);
    for (SegmentRecord record : segments.all().values()) {
      segments.put(
          new SegmentRecord(
              recalls ? record.chain().asForgetful() : record.chain(), record.marks().asSuspect()));
    }
    long unused = metadata.put(KnownPeers.RECORD, new byte[0]);
    unused = metadata.put(LineageService.RECORD, LineageCodec.encode(LineageRecord.NONE));
  }

  private static byte[] receipt(ClusterId cluster, String name) {
    return (cluster.high() + " " + cluster.low() + " " + name).getBytes(UTF_8);
  }

  private static ClusterId derive(ClusterId original, String name) {
    UUID id = UUID.nameUUIDFromBytes(receipt(original, name));
    return new ClusterId(id.getMostSignificantBits(), id.getLeastSignificantBits());
  }
}
