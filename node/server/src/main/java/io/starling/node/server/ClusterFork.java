package io.starling.node.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.gossip.lineage.LineageCodec;
import io.starling.gossip.lineage.LineageRecord;
import io.starling.node.cluster.ClusterMetadata;
import io.starling.node.disk.RecordedSegments;
import io.starling.node.replication.protocol.SegmentRecord;
import io.starling.storage.directory.BootId;
import io.starling.storage.directory.DataDirectory;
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
import java.util.UUID;

/**
 * Moves a copied data directory into a new cluster. The cluster's id follows from the old one and a
 * name, so all copies get the same without talking to each other.
 */
public final class ClusterFork {
  private static final String NAME = "fork-name";

  /**
   * @param changed false if the directory had been forked under this name before
   */
  public record Result(ClusterId cluster, boolean changed) {}

  private ClusterFork() {}

  /**
   * Safe to repeat, also after an interruption.
   *
   * @throws StartRefusedException if the directory is in use, unusable or of no cluster
   */
  public static Result fork(Path path, String name) throws StartRefusedException {
    try {
      return rewrite(path, name);
    } catch (IOException | RuntimeException e) {
      throw StartFailures.refusal(e);
    }
  }

  private static Result rewrite(Path path, String name) throws IOException, StartRefusedException {
    if (!Files.exists(path.resolve("identity"))) {
      throw new StartRefusedException(path + " is not the data directory of a node");
    }
    try (DataDirectory directory =
            DataDirectory.open(path, new NodeId(0, 0), BootId.ofThisMachine());
        FileMetadataStore metadata = FileMetadataStore.open(directory.metadata())) {
      byte[] facts = metadata.get(Bootstrap.FACTS);
      if (facts == null) {
        throw new StartRefusedException(path + " belongs to no cluster yet");
      }
      ClusterMetadata old = ClusterMetadata.decode(ByteBuffer.wrap(facts));
      Result result = new Result(old.id(), false);
      if (!Arrays.equals(metadata.get(NAME), receipt(old.id(), name))) {
        result = new Result(derive(old.id(), name), true);
        forgetOriginal(metadata, directory.featureLevel());
        // A sync may store any part of its records, and the new id is what ends a repetition.
        long unused = metadata.put(NAME, receipt(result.cluster(), name));
        metadata.sync();
        ClusterMetadata forked =
            new ClusterMetadata(
                result.cluster(), old.layout(), old.lease(), old.replicas(), old.levels());
        unused = metadata.put(Bootstrap.FACTS, forked.encode());
        metadata.sync();
      }
      Files.deleteIfExists(ExclusionMarker.CLONED.path(path));
      return result;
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
