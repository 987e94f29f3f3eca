package io.starling.node.wire;

import io.starling.node.routing.Levels.ReadLevel;
import io.starling.node.routing.Levels.WriteLevel;

/**
 * Levels of writes and reads on the wire. What is unknown is an {@link IllegalArgumentException}.
 */
public final class LevelCodec {
  private LevelCodec() {}

  public static WriteLevelProto toProto(WriteLevel level) {
    return switch (level) {
      case QUORUM -> WriteLevelProto.WRITE_LEVEL_QUORUM;
      case ONE -> WriteLevelProto.WRITE_LEVEL_ONE;
      case ALL -> WriteLevelProto.WRITE_LEVEL_ALL;
    };
  }

  public static ReadLevelProto toProto(ReadLevel level) {
    return switch (level) {
      case PRIMARY -> ReadLevelProto.READ_LEVEL_PRIMARY;
      case ONE -> ReadLevelProto.READ_LEVEL_ONE;
    };
  }

  public static WriteLevel fromProto(WriteLevelProto level) {
    return switch (level) {
      case WRITE_LEVEL_QUORUM -> WriteLevel.QUORUM;
      case WRITE_LEVEL_ONE -> WriteLevel.ONE;
      case WRITE_LEVEL_ALL -> WriteLevel.ALL;
      case UNRECOGNIZED -> throw new IllegalArgumentException("unknown write level");
    };
  }

  public static ReadLevel fromProto(ReadLevelProto level) {
    return switch (level) {
      case READ_LEVEL_PRIMARY -> ReadLevel.PRIMARY;
      case READ_LEVEL_ONE -> ReadLevel.ONE;
      case UNRECOGNIZED -> throw new IllegalArgumentException("unknown read level");
    };
  }
}
