package io.starling.node.snapshot;

import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import io.starling.node.snapshot.proto.SnapshotProto.SnapshotMessage;
import java.nio.ByteBuffer;

/** Decodes the messages between an exporting node and its sources. */
public final class SnapshotCodec {
  private SnapshotCodec() {}

  /** Throws {@link IllegalArgumentException} if the message is malformed. */
  public static SnapshotMessage decode(ByteBuffer bytes) {
    try {
      return DiscardUnknownFieldsParser.wrap(SnapshotMessage.parser()).parseFrom(bytes);
    } catch (InvalidProtocolBufferException malformed) {
      throw new IllegalArgumentException("malformed snapshot message", malformed);
    }
  }
}
