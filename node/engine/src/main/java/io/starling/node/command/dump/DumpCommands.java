package io.starling.node.command.dump;

import static io.starling.node.command.CommandFlags.GROW_SLOW;
import static io.starling.node.command.CommandFlags.READ_SLOW;
import static io.starling.node.command.Row.row;
import static io.starling.node.command.spec.AclCategory.DANGEROUS;
import static io.starling.node.command.spec.AclCategory.KEYSPACE;
import static io.starling.node.command.spec.KeyUsage.OVERWRITE;
import static io.starling.node.command.spec.KeyUsage.READ;
import static io.starling.node.command.spec.Keys.key;
import static io.starling.node.command.spec.ReplyExtent.ALL_ELEMENTS;
import static io.starling.node.command.spec.ReplyExtent.SMALL;
import static io.starling.node.command.spec.Tip.NO_TIPS;
import static io.starling.node.command.spec.Tip.OUTPUT_VARIES;
import static io.starling.node.command.spec.Trait.LARGE_PAYLOAD;

import io.starling.node.command.Command;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.EventClass;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.ArgumentReader;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.paged.PagedValue;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.rdb.DumpPayload;
import io.starling.node.rdb.RdbException;
import io.starling.node.rdb.RdbInput;
import io.starling.node.rdb.RdbOutput;
import io.starling.node.rdb.ValuePart;
import io.starling.node.rdb.ValueReader;
import io.starling.node.rdb.ValueWriter;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** DUMP and RESTORE. */
public final class DumpCommands {
  public static final List<Command> ROWS =
      CommandGroup.GENERIC.of(
          row("dump", 2, READ_SLOW, key(READ), DumpCommands::dump)
              .since("2.6.0", "Returns a value as a payload for RESTORE.")
              .reply(ALL_ELEMENTS, OUTPUT_VARIES)
              .acl(KEYSPACE)
              .syntax("<key>"),
          row("restore", -4, GROW_SLOW, key(OVERWRITE), DumpCommands::restore)
              .since("2.6.0", "Sets a key to the value in a payload of DUMP.")
              .reply(SMALL, NO_TIPS)
              .acl(KEYSPACE, DANGEROUS)
              .traits(LARGE_PAYLOAD)
              .syntax(
                  "<key> <ttl:int> <serialized-value> [REPLACE] [ABSTTL] [IDLETIME"
                      + " <seconds:int>] [FREQ <frequency:int>]"));

  /** To copy bytes into the payload and checksum them. */
  private static final int BYTES_PER_UNIT = 24;

  /** What one array holds. */
  private static final int PAYLOAD_BYTES_MAX = Integer.MAX_VALUE - 8;

  private DumpCommands() {}

  private static Reply dump(SegmentView view, List<byte[]> arguments) {
    Key key = Key.of(arguments.get(1));
    Entry head = view.get(key);
    view.countLookup(head != null);
    if (head == null) {
      return Reply.NIL;
    }
    view.expectWork(
        head.header().isPaged() && head.header().type() != ValueType.STRING
            ? PagedValue.of(view, key, head).size()
            : 0);
    // On an event loop, the work limit stops a payload soon after it has passed the reply limit.
    Consumer<ValuePart> charge = part -> view.charge(1 + part.weight() / BYTES_PER_UNIT);
    Consumer<RdbOutput> body =
        out -> {
          out.unsignedByte(ValueWriter.typeCode(head.header()));
          StoredValues.visit(view, key, head, charge.andThen(new ValueWriter(out, head)));
        };
    int version = DumpPayload.version(head.header().hasExpiringFields());
    if (view.isLarge()) {
      return new Reply.Bulk(
          DumpPayload.writeLarge(version, body, length -> reserve(view, length), view::charge));
    }
    byte[] payload = DumpPayload.write(version, body);
    view.checkReply(payload.length);
    return new Reply.Bulk(payload);
  }

  private static void reserve(SegmentView view, long length) {
    view.checkReply(length);
    if (length > PAYLOAD_BYTES_MAX) {
      throw new RefusedException(
          "the payload would be %d bytes; the limit is %d".formatted(length, PAYLOAD_BYTES_MAX));
    }
    view.hold(length);
  }

  private static Reply restore(SegmentView view, List<byte[]> arguments) {
    RestoreOptions options = RestoreOptions.parse(new ArgumentReader(arguments, 4));
    Key key = Key.of(arguments.get(1));
    boolean existed = view.header(key) != null;
    if (existed && !options.replace()) {
      throw new RefusedException(ErrorCode.BUSYKEY, "Target key name already exists.");
    }
    long deadline = options.expireAtMillis(arguments.get(2), view.nowMillis());
    if (deadline != EntryHeader.NEVER && deadline <= view.nowMillis()) {
      // A bad payload must not delete the old value, and only loading finds every fault.
      validate(view, key, arguments.get(3));
      if (existed) {
        view.delete(key);
        view.notify(EventClass.GENERIC, "del", key);
      }
    } else {
      load(view, key, arguments.get(3), deadline);
      view.notify(EventClass.GENERIC, "restore", key);
    }
    return Reply.OK;
  }

  /** Loads a payload that has expired. The key must be deleted afterwards if it existed. */
  private static void validate(SegmentView view, Key key, byte[] payload) {
    if (view.isLarge()) {
      // A worker cannot roll back any number of pages.
      load(view, key, payload, EntryHeader.NEVER);
      view.delete(key);
      return;
    }
    int savepoint = view.savepoint();
    load(view, key, payload, EntryHeader.NEVER);
    view.rollBackTo(savepoint);
    view.release(savepoint);
  }

  private static void load(SegmentView view, Key key, byte[] payload, long deadline) {
    view.expectWork(payload.length / BYTES_PER_UNIT);
    try {
      RdbInput in = ValueLoader.admitLongElements(view, DumpPayload.open(payload, view::charge));
      ValueLoader loader = new ValueLoader(view, key);
      ValueReader.read(in.unsignedByte(), in, loader);
      in.requireEnd();
      RdbException.require(loader.save(deadline), "a collection is empty");
    } catch (RdbException refused) {
      throw new RefusedException(Objects.requireNonNull(refused.getMessage()));
    }
  }
}
