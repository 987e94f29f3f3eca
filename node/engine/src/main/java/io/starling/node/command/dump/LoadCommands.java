package io.starling.node.command.dump;

import static io.starling.node.command.CommandFlag.DENYOOM;
import static io.starling.node.command.CommandFlag.NOSCRIPT;
import static io.starling.node.command.CommandFlag.NO_MULTI;
import static io.starling.node.command.CommandFlag.WRITE;
import static io.starling.node.command.CommandFlags.flags;
import static io.starling.node.command.Row.row;
import static io.starling.node.command.spec.AclCategory.DANGEROUS;
import static io.starling.node.command.spec.AclCategory.KEYSPACE;
import static io.starling.node.command.spec.KeyUsage.OVERWRITE;
import static io.starling.node.command.spec.Keys.key;
import static io.starling.node.command.spec.Keys.keyRange;
import static io.starling.node.command.spec.ReplyExtent.SMALL;
import static io.starling.node.command.spec.Tip.NO_TIPS;
import static io.starling.node.command.spec.Trait.LARGE_WRITE;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlags;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.EventClass;
import io.starling.node.command.SegmentCommand;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.dump.LoadProgress.Outcome;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.spec.Trait;
import io.starling.node.command.string.StringValue;
import io.starling.node.rdb.PartCodec;
import io.starling.node.rdb.RdbException;
import io.starling.node.rdb.RdbInput;
import io.starling.node.rdb.ValuePart;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The commands behind {@code starling import} and {@code restore}; see docs/design/rdb.md. Each may
 * be repeated.
 */
public final class LoadCommands {
  private static final CommandFlags ADDS = flags(WRITE, DENYOOM, NOSCRIPT, NO_MULTI);

  public static final List<Command> ROWS =
      CommandGroup.GENERIC.of(
          row(
                  "loadkeys",
                  -4,
                  ADDS,
                  keyRange(2, -1, 2, OVERWRITE),
                  refusingDamage(LoadCommands::loadKeys))
              .since("7.0.0", "Stores a batch of imported keys.")
              .reply(SMALL, NO_TIPS)
              .acl(KEYSPACE, DANGEROUS)
              .syntax("(KEEP|REPLACE) (<key> <payload>) ..."),
          row("loadpiece", -7, ADDS, key(OVERWRITE), refusingDamage(LoadCommands::loadPiece))
              .since(
                  "7.0.0",
                  "Adds a piece to an imported value, which stays hidden until its last piece.")
              .reply(SMALL, NO_TIPS)
              .acl(KEYSPACE, DANGEROUS)
              .traits(LARGE_WRITE)
              .syntax("<key> <id> (KEEP|REPLACE) <position:int> (MORE|LAST) <payload> ..."),
          row("loadend", 3, flags(WRITE, NOSCRIPT, NO_MULTI), key(OVERWRITE), LoadCommands::loadEnd)
              .since("7.0.0", "Frees the hidden state of LOADPIECE.")
              .reply(SMALL, NO_TIPS)
              .acl(KEYSPACE, DANGEROUS)
              .traits(Trait.STAYS_AT_PRIMARY)
              .syntax("<key> <id>"));

  private LoadCommands() {}

  /** {@code LOADKEYS KEEP|REPLACE (key payload)...} */
  private static Reply loadKeys(SegmentView view, List<byte[]> arguments) {
    boolean replace = choice(arguments.get(1), "replace", "keep");
    if (arguments.size() % 2 != 0) {
      throw RefusedException.syntaxError();
    }
    List<Outcome> outcomes = new ArrayList<>();
    for (int i = 2; i < arguments.size(); i += 2) {
      outcomes.add(
          loadKey(
              view,
              Key.of(arguments.get(i)),
              open(view, arguments.subList(i + 1, i + 2)),
              replace));
    }
    return counts(outcomes);
  }

  private static Outcome loadKey(SegmentView view, Key key, RdbInput payload, boolean replace) {
    long deadline = payload.count();
    Outcome skipped = reasonToSkip(view, key, deadline, replace);
    if (skipped != null) {
      return skipped;
    }
    store(view, key, payload, deadline);
    view.notify(EventClass.GENERIC, "restore", key);
    return Outcome.LOADED;
  }

  /** A short string is the most common value, and needs none of a loader's lookups. */
  private static void store(SegmentView view, Key key, RdbInput payload, long deadline) {
    ValuePart first = nextPart(payload);
    ValuePart second = nextPart(payload);
    if (payload.remaining() == 0
        && first instanceof ValuePart.Start start
        && start.type() == ValueType.STRING
        && second instanceof ValuePart.StringRange range
        && range.offset() == 0) {
      StringValue.check(view, key, range.bytes());
      StringValue.set(view, key, range.bytes(), deadline);
      return;
    }
    ValueLoader loader = new ValueLoader(view, key);
    LoadProgress progress = new LoadProgress();
    progress.apply(0, first, loader);
    progress.apply(1, second, loader);
    progress.apply(2, payload, loader);
    progress.requireComplete();
    loader.save(deadline);
  }

  private static ValuePart nextPart(RdbInput payload) {
    RdbException.require(payload.remaining() > 0, "a value is empty");
    return PartCodec.read(payload);
  }

  /**
   * {@code LOADPIECE key id KEEP|REPLACE position MORE|LAST payload...}. Its write may be large,
   * since it stores its progress besides an element that may have filled a write of its own.
   */
  private static Reply loadPiece(SegmentView view, List<byte[]> arguments) {
    Key key = Key.of(arguments.get(1));
    Limits.check(key, 0);
    boolean replace = choice(arguments.get(3), "replace", "keep");
    long position = Integers.parseCount(arguments.get(4));
    boolean last = choice(arguments.get(5), "last", "more");
    RdbInput payload = open(view, arguments.subList(6, arguments.size()));
    long deadline = payload.count();

    // Waits for a transfer of the key, which would leave the earlier pieces behind.
    EntryHeader _ = view.header(key);
    StagedValue staged = new StagedValue(view, arguments.get(2));
    if (staged.outcome() == Outcome.OPEN) {
      Outcome skipped = reasonToSkip(view, key, deadline, replace);
      if (skipped != null) {
        staged.close(skipped);
      } else {
        staged.append(position, payload);
      }
    }
    if (last && staged.outcome() == Outcome.OPEN) {
      staged.publish(key, deadline);
      view.notify(EventClass.GENERIC, "restore", key);
    }
    return counts(last ? List.of(staged.outcome()) : List.of());
  }

  /** {@code LOADEND key id} */
  private static Reply loadEnd(SegmentView view, List<byte[]> arguments) {
    new StagedValue(view, arguments.get(2)).discard();
    return Reply.OK;
  }

  private static @Nullable Outcome reasonToSkip(
      SegmentView view, Key key, long deadline, boolean replace) {
    if (isPast(view, deadline)) {
      return Outcome.EXPIRED;
    }
    return !replace && view.header(key) != null ? Outcome.KEPT : null;
  }

  private static boolean isPast(SegmentView view, long deadline) {
    return deadline != EntryHeader.NEVER && deadline <= view.nowMillis();
  }

  private static Reply counts(List<Outcome> outcomes) {
    return new Reply.Array(
        Stream.of(Outcome.LOADED, Outcome.KEPT, Outcome.EXPIRED)
            .map(each -> Reply.number(Collections.frequency(outcomes, each)))
            .toList());
  }

  /** The concatenation of some arguments. */
  private static RdbInput open(SegmentView view, List<byte[]> payload) {
    InputStream in =
        payload.size() == 1
            ? new ByteArrayInputStream(payload.getFirst())
            : new SequenceInputStream(
                Collections.enumeration(payload.stream().map(ByteArrayInputStream::new).toList()));
    long length = 0;
    for (byte[] part : payload) {
      length += part.length;
    }
    return ValueLoader.admitLongElements(view, new RdbInput(in, length, view::charge));
  }

  private static boolean choice(byte[] word, String yes, String no) {
    if (!Ascii.spells(word, yes) && !Ascii.spells(word, no)) {
      throw RefusedException.syntaxError();
    }
    return Ascii.spells(word, yes);
  }

  private static SegmentCommand refusingDamage(SegmentCommand command) {
    return (view, arguments) -> {
      try {
        return command.evaluate(view, arguments);
      } catch (RdbException damaged) {
        throw new RefusedException(Objects.requireNonNull(damaged.getMessage()));
      }
    };
  }
}
