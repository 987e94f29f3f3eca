package io.starling.node.command.stream;

import io.starling.node.command.CommandErrors;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.stream.value.ConsumerGroup;
import io.starling.node.command.stream.value.StreamValue;
import io.starling.storage.entry.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the stream or group that a command needs, or refuses with that command's error. */
final class StreamLookups {
  private static final int NAME_BYTES_MAX = 1024;
  private static final int SUBCOMMAND_BYTES_MAX = 128;

  private StreamLookups() {}

  static StreamValue existing(@Nullable StreamValue stream) {
    if (stream == null) {
      throw new RefusedException("no such key");
    }
    return stream;
  }

  /** For {@code command key group ...}. */
  static ConsumerGroup group(SegmentView view, List<byte[]> arguments) {
    return group(
        StreamValue.read(view, Key.of(arguments.get(1))), arguments.get(1), arguments.get(2), "");
  }

  static ConsumerGroup group(
      @Nullable StreamValue stream, byte[] key, byte[] name, String errorSuffix) {
    ConsumerGroup group = stream == null ? null : stream.group(name);
    if (group == null) {
      throw new RefusedException(
          ErrorCode.NOGROUP,
          "No such key " + quoted(key) + " or consumer group " + quoted(name) + errorSuffix);
    }
    return group;
  }

  /** For {@code command subcommand key group ...}. */
  static ConsumerGroup groupOfSubcommand(StreamValue stream, List<byte[]> arguments) {
    ConsumerGroup group = stream.group(arguments.get(3));
    if (group == null) {
      throw new RefusedException(
          ErrorCode.NOGROUP,
          "No such consumer group "
              + quoted(arguments.get(3))
              + " for key name "
              + quoted(arguments.get(2)));
    }
    return group;
  }

  static RefusedException badSubcommand(String container, List<byte[]> arguments) {
    return new RefusedException(
        "unknown subcommand or wrong number of arguments for '%s'. Try %s HELP."
            .formatted(CommandErrors.echo(arguments.get(1), SUBCOMMAND_BYTES_MAX), container));
  }

  static String quoted(byte[] name) {
    return "'" + CommandErrors.echo(name, NAME_BYTES_MAX) + "'";
  }
}
