package io.starling.node.wire;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import java.nio.ByteBuffer;

/** Parses messages that may hold large values without one more copy of each. */
final class InPlace {
  private InPlace() {}

  /** The message may share memory with the buffer: what is kept of it has to be copied out. */
  static <T> T parse(Parser<T> parser, ByteBuffer bytes) throws InvalidProtocolBufferException {
    if (!bytes.hasArray()) {
      return parser.parseFrom(bytes);
    }
    CodedInputStream in =
        UnsafeByteOperations.unsafeWrap(
                bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining())
            .newCodedInput();
    in.enableAliasing(true);
    T message = parser.parseFrom(in);
    in.checkLastTagWas(0);
    return message;
  }
}
