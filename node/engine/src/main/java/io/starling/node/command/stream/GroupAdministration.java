package io.starling.node.command.stream;

import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.ArgumentReader;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.stream.value.ConsumerGroup;
import io.starling.node.command.stream.value.GroupConsumer;
import io.starling.node.command.stream.value.GroupPosition;
import io.starling.node.command.stream.value.StreamId;
import io.starling.node.command.stream.value.StreamValue;
import io.starling.storage.entry.Key;
import java.util.List;

/** The subcommands of XGROUP: {@code XGROUP subcommand key group ...}. */
final class GroupAdministration {
  private static final int CREATE_ARGUMENTS_MAX = 8;
  private static final int SETID_ARGUMENTS_MAX = 7;

  private record Options(boolean makesStream, long entriesRead) {}

  private GroupAdministration() {}

  static Reply create(SegmentView view, List<byte[]> arguments) {
    Options options = options(arguments, true);
    StreamValue stream =
        options.makesStream()
            ? StreamValue.openOrEmpty(view, Key.of(arguments.get(2)))
            : stream(view, arguments);
    if (arguments.size() > CREATE_ARGUMENTS_MAX) {
      throw StreamLookups.badSubcommand("XGROUP", arguments);
    }
    byte[] text = arguments.get(4);
    StreamId id = Ascii.spells(text, "$") ? stream.lastGeneratedId() : IdArguments.exact(text);
    if (stream.group(arguments.get(3)) != null) {
      throw new RefusedException(ErrorCode.BUSYGROUP, "Consumer Group name already exists");
    }
    stream.createGroup(arguments.get(3), new GroupPosition(id, options.entriesRead()));
    stream.save("xgroup-create");
    return Reply.OK;
  }

  static Reply setId(SegmentView view, List<byte[]> arguments) {
    Options options = options(arguments, false);
    ConsumerGroup group = group(view, arguments);
    if (arguments.size() > SETID_ARGUMENTS_MAX) {
      throw StreamLookups.badSubcommand("XGROUP", arguments);
    }
    byte[] text = arguments.get(4);
    StreamId id =
        Ascii.spells(text, "$")
            ? group.stream().lastGeneratedId()
            : IdArguments.exactOrExtreme(text);
    group.moveTo(new GroupPosition(id, options.entriesRead()));
    group.stream().save("xgroup-setid");
    return Reply.OK;
  }

  static Reply destroy(SegmentView view, List<byte[]> arguments) {
    ConsumerGroup group = stream(view, arguments).group(arguments.get(3));
    if (group != null) {
      group.destroy();
      group.stream().save("xgroup-destroy");
    }
    return Reply.flag(group != null);
  }

  static Reply createConsumer(SegmentView view, List<byte[]> arguments) {
    ConsumerGroup group = group(view, arguments);
    boolean isNew = group.consumer(arguments.get(4)) == null;
    if (isNew) {
      group.touchConsumer(arguments.get(4), view.nowMillis(), /* active= */ false);
      group.stream().save();
    }
    return Reply.flag(isNew);
  }

  static Reply deleteConsumer(SegmentView view, List<byte[]> arguments) {
    ConsumerGroup group = group(view, arguments);
    GroupConsumer consumer = group.consumer(arguments.get(4));
    if (consumer == null) {
      return Reply.number(0);
    }
    int pending = group.deleteConsumer(consumer);
    group.stream().save("xgroup-delconsumer");
    return Reply.number(pending);
  }

  private static Options options(List<byte[]> arguments, boolean creates) {
    boolean makesStream = false;
    long entriesRead = GroupPosition.UNKNOWN;
    for (ArgumentReader reader = new ArgumentReader(arguments, 5); reader.hasNext(); ) {
      if (creates && reader.take("mkstream")) {
        makesStream = true;
      } else if (reader.take("entriesread", 1)) {
        entriesRead = Integers.parse(reader.next());
        if (entriesRead < GroupPosition.UNKNOWN) {
          throw new RefusedException("value for ENTRIESREAD must be positive or -1");
        }
      } else {
        throw StreamLookups.badSubcommand("XGROUP", arguments);
      }
    }
    return new Options(makesStream, entriesRead);
  }

  private static ConsumerGroup group(SegmentView view, List<byte[]> arguments) {
    return StreamLookups.groupOfSubcommand(stream(view, arguments), arguments);
  }

  private static StreamValue stream(SegmentView view, List<byte[]> arguments) {
    StreamValue stream = StreamValue.open(view, Key.of(arguments.get(2)));
    if (stream == null) {
      throw new RefusedException(
          "The XGROUP subcommand requires the key to exist. Note that for CREATE you may want to"
              + " use the MKSTREAM option to create an empty stream automatically.");
    }
    return stream;
  }
}
