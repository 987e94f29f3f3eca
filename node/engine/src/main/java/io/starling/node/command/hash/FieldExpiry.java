package io.starling.node.command.hash;

import static io.starling.storage.entry.EntryHeader.NEVER;

import io.starling.node.command.EventClass;
import io.starling.node.command.ReplyList;
import io.starling.node.command.SegmentCommand;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.Deadlines;
import io.starling.node.command.argument.Deadlines.Form;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.argument.ValueOptions;
import io.starling.node.command.argument.ValueOptions.Option;
import io.starling.node.command.keyspace.ExpiryConditions;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Key;
import java.util.List;
import java.util.function.ToLongFunction;

/** Commands that read or change the deadlines of hash fields. */
final class FieldExpiry {
  // The replies for one field.
  private static final int NO_FIELD = -2;
  private static final int NO_DEADLINE = -1;
  private static final int CONDITION_FAILED = 0;
  private static final int CHANGED = 1;
  private static final int DELETED = 2;

  private FieldExpiry() {}

  /** HEXPIRE and its variants. */
  static SegmentCommand setting(Form form, String command) {
    return (view, arguments) -> {
      FieldArguments given = FieldArguments.parse(arguments, 3, 1);
      ExpiryConditions conditions = ExpiryConditions.parse(given.options(), 0);
      long deadline = Deadlines.ofField(form, arguments.get(2), view.nowMillis(), command);
      HashValue hash = HashValue.write(view, arguments);
      DeadlineChange change = new DeadlineChange(view, hash, deadline);
      Reply reply =
          forEach(
              view,
              hash,
              given.items(),
              field ->
                  conditions.allow(hash.deadlineOf(field), deadline)
                      ? change.apply(field)
                      : CONDITION_FAILED);
      change.save();
      return reply;
    };
  }

  /** HTTL and its variants. */
  static SegmentCommand telling(Form form) {
    return (view, arguments) -> {
      if (Ascii.spells(arguments.get(2), "fields")
          && Integers.parse(arguments.get(3)) != arguments.size() - 4) {
        throw RefusedException.syntaxError();
      }
      List<byte[]> fields = FieldArguments.fieldsOf(arguments);
      HashValue hash = HashValue.read(view, arguments);
      return forEach(
          view,
          hash,
          fields,
          field -> {
            long deadline = hash.deadlineOf(field);
            return deadline == NEVER ? NO_DEADLINE : Deadlines.in(form, deadline, view.nowMillis());
          });
    };
  }

  static Reply hpersist(SegmentView view, List<byte[]> arguments) {
    List<byte[]> fields = FieldArguments.fieldsOf(arguments);
    HashValue hash = HashValue.write(view, arguments);
    DeadlineChange change = new DeadlineChange(view, hash, NEVER);
    Reply reply = forEach(view, hash, fields, change::apply);
    change.save();
    return reply;
  }

  static Reply hgetex(SegmentView view, List<byte[]> arguments) {
    FieldArguments given = FieldArguments.parse(arguments, 2, 1);
    ValueOptions options = ValueOptions.parse(given.options(), 0, ValueOptions.OF_GETEX);
    HashValue hash = HashValue.read(view, arguments);
    DeadlineChange change =
        new DeadlineChange(view, hash, options.fieldDeadline(view.nowMillis(), "hgetex"));
    ReplyList values = new ReplyList(view);
    for (byte[] field : given.items()) {
      byte[] value = hash.get(field);
      values.add(value);
      if (value != null && !given.options().isEmpty()) {
        change.apply(field);
      }
    }
    change.save();
    return values.toArray();
  }

  static Reply hsetex(SegmentView view, List<byte[]> arguments) {
    FieldArguments given = FieldArguments.parse(arguments, 2, 2);
    ValueOptions options = ValueOptions.parse(given.options(), 0, ValueOptions.OF_HSETEX);
    HashValue hash = HashValue.write(view, arguments);
    if (options.has(hash.size() == 0 ? Option.XX : Option.NX)) {
      return Reply.flag(false);
    }
    long deadline = options.fieldDeadline(view.nowMillis(), "hsetex");
    List<byte[]> pairs = given.items();
    for (int i = 0;
        i < pairs.size() && (options.has(Option.FNX) || options.has(Option.FXX));
        i += 2) {
      if (hash.contains(pairs.get(i)) == options.has(Option.FNX)) {
        return Reply.flag(false);
      }
    }
    DeadlineChange change = new DeadlineChange(view, hash, deadline);
    for (int i = 0; i < pairs.size(); i += 2) {
      hash.put(pairs.get(i), pairs.get(i + 1));
      if (!options.has(Option.KEEPTTL) && !change.deletes()) {
        change.apply(pairs.get(i));
      }
    }
    hash.save("hset");
    if (deadline != NEVER) {
      view.notify(EventClass.HASH, "hexpire", Key.of(arguments.get(1)));
    }
    if (change.deletes()) {
      for (int i = 0; i < pairs.size(); i += 2) {
        change.apply(pairs.get(i));
      }
      change.save();
    }
    return Reply.flag(true);
  }

  private static Reply forEach(
      SegmentView view, HashValue hash, List<byte[]> fields, ToLongFunction<byte[]> ifPresent) {
    ReplyList results = new ReplyList(view, fields.size());
    for (byte[] field : fields) {
      results.add(
          Reply.number(hash.contains(field) ? ifPresent.applyAsLong(field) : NO_FIELD), Long.BYTES);
    }
    return results.toArray();
  }

  /** Gives existing fields one deadline, or none. A deadline that has passed deletes them. */
  private static final class DeadlineChange {
    private final SegmentView view;
    private final HashValue hash;
    private final long deadline;
    private boolean changed;

    DeadlineChange(SegmentView view, HashValue hash, long deadline) {
      this.view = view;
      this.hash = hash;
      this.deadline = deadline;
    }

    boolean deletes() {
      return deadline != NEVER && deadline <= view.nowMillis();
    }

    int apply(byte[] field) {
      if (deadline == NEVER && hash.deadlineOf(field) == NEVER) {
        return NO_DEADLINE;
      }
      changed = true;
      if (deletes()) {
        view.countExpiredFields(hash.removeAll(List.of(field)));
        return DELETED;
      }
      hash.setDeadline(field, deadline);
      return CHANGED;
    }

    void save() {
      if (changed && deletes()) {
        hash.save("hexpired");
      } else if (changed) {
        hash.save(deadline == NEVER ? "hpersist" : "hexpire");
      }
    }
  }
}
