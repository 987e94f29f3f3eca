package io.starling.node.wire;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import io.starling.node.command.observe.ChangeNotice;
import io.starling.node.command.observe.ChangeNotice.Kind;
import io.starling.node.wire.TrackingProto.ChangeNotices;
import io.starling.storage.entry.Key;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** A batch of {@link ChangeNotice}s on the wire. */
public final class NoticeCodec {
  private NoticeCodec() {}

  public static byte[] encode(List<ChangeNotice> notices) {
    ChangeNotices.Builder batch = ChangeNotices.newBuilder();
    for (ChangeNotice notice : notices) {
      ChangeNotices.Notice.Builder proto =
          ChangeNotices.Notice.newBuilder()
              .setSegment(notice.segment())
              .setEpoch(notice.epoch())
              .setSequence(notice.sequence())
              .setTracker(notice.tracker())
              .setKind(
                  switch (notice.kind()) {
                    case CHANGED -> ChangeNotices.Kind.CHANGED;
                    case READ -> ChangeNotices.Kind.READ;
                    case FLUSHED -> ChangeNotices.Kind.FLUSHED;
                    case INTERRUPTED -> ChangeNotices.Kind.INTERRUPTED;
                  });
      notice.keys().forEach(key -> proto.addKeys(UnsafeByteOperations.unsafeWrap(key.bytes())));
      batch.addNotices(proto);
    }
    return batch.build().toByteArray();
  }

  /**
   * @throws IllegalArgumentException if the bytes are malformed
   */
  public static List<ChangeNotice> decode(ByteBuffer bytes) {
    try {
      return ChangeNotices.parseFrom(bytes).getNoticesList().stream()
          .map(NoticeCodec::fromProto)
          .toList();
    } catch (InvalidProtocolBufferException malformed) {
      throw new IllegalArgumentException("malformed change notices", malformed);
    }
  }

  private static ChangeNotice fromProto(ChangeNotices.Notice proto) {
    List<Key> keys = new ArrayList<>(proto.getKeysCount());
    proto.getKeysList().forEach(key -> keys.add(Key.of(key.toByteArray())));
    Kind kind =
        switch (proto.getKind()) {
          case CHANGED -> Kind.CHANGED;
          case READ -> Kind.READ;
          case FLUSHED -> Kind.FLUSHED;
          case INTERRUPTED, UNRECOGNIZED -> Kind.INTERRUPTED;
        };
    return new ChangeNotice(
        WriteCodec.segment(proto.getSegment()),
        proto.getEpoch(),
        proto.getSequence(),
        kind,
        proto.getTracker(),
        keys);
  }
}
