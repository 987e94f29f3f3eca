package io.starling.node.importing.file;

import io.starling.node.command.ClientContext;
import io.starling.node.command.Command;
import io.starling.node.command.ExecutionScope;
import io.starling.node.command.LimitExceededException;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.dump.StoredValues;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.sort.SortCommands;
import io.starling.node.command.table.NestedCommands;
import io.starling.node.importing.Omission;
import io.starling.node.importing.live.CommandReader;
import io.starling.node.importing.live.Mentions;
import io.starling.node.importing.live.Translation;
import io.starling.node.keyspace.CommandView;
import io.starling.node.rdb.RdbKey;
import io.starling.node.rdb.RdbVisitor;
import io.starling.node.rdb.ValuePart;
import io.starling.storage.entry.EntryHeader;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Applies logged commands as a server does at its start: nothing expires meanwhile, since a later
 * command may extend a deadline that has passed by now. A command that fails makes the keys that it
 * writes {@linkplain RefusalMarks refused}, so no key is imported with a part of its writes.
 */
final class Replay implements AutoCloseable {
  /** These treat a value as a whole, so they do to a mark what they did to its key. */
  private static final Pattern TYPELESS =
      Pattern.compile(
          "del|unlink|m?set|p?setex|restore|rename(nx)?|move|copy|p?expire(at)?|persist");

  private static final byte[] DEL = {'D', 'E', 'L'};

  private final ScratchKeyspace keyspace;
  private final Consumer<Omission> omissions;
  private final Consumer<String> warnings;
  private final RefusalMarks marks;
  private final BaseLoader base;
  private final Libraries libraries = new Libraries();
  private final Mentions mentions = new Mentions();
  private final long startMillis = System.currentTimeMillis();
  private long writes;

  Replay(ScratchKeyspace keyspace, Consumer<Omission> omissions, Consumer<String> warnings) {
    this.keyspace = keyspace;
    this.omissions = omissions;
    this.warnings = warnings;
    this.marks = new RefusalMarks(keyspace);
    this.base = new BaseLoader(keyspace, marks, this::warn);
  }

  /** Takes the keys of the snapshot that the commands need. */
  RdbVisitor base() {
    return base;
  }

  void addLibrary(byte[] code) {
    libraries.add(code);
  }

  List<byte[]> libraries() {
    return libraries.sources();
  }

  long writes() {
    return writes;
  }

  void apply(int database, CommandReader.Parsed command) {
    List<byte[]> words = command.words();
    writes++;
    Translation.warning(words, database).ifPresent(this::warn);
    if (!command.whole()) {
      List<byte[]> keys = TouchedKeys.keysOfOversized(words);
      refuse(database, words, keys, keyspace.limits().tooLarge());
      if (keys.size() > 1) {
        // It may have further keys among the words that were left out.
        refuse(database, words, List.of(), keyspace.limits().tooLarge());
      }
      return;
    }
    for (List<byte[]> translated : Translation.of(words)) {
      String obstacle = Translation.obstacle(translated);
      if (obstacle == null) {
        run(database, translated);
      } else {
        // Which keys an unknown command writes is not known.
        refuse(database, words, List.of(), obstacle);
      }
    }
  }

  private void run(int selected, List<byte[]> words) {
    String name = Translation.name(words);
    int database = name.equals("FLUSHALL") || name.equals("SWAPDB") ? 0 : selected;
    Command row = NestedCommands.EVALUATOR.resolve(words);
    try {
      if (name.equals("FUNCTION")) {
        libraries.apply(words);
      } else if (row == null || row.isContainer() || !row.accepts(words.size())) {
        refuse(database, words, List.of(), "Starling does not know these arguments");
      } else if (database >= ClientContext.DATABASES) {
        refuse(
            database, words, List.of(), "Starling has " + ClientContext.DATABASES + " databases");
      } else {
        evaluate(database, row, words);
      }
    } catch (RefusedException | LimitExceededException refused) {
      List<byte[]> keys =
          row == null || !row.accepts(words.size()) ? List.of() : writtenKeys(row, words);
      refuse(
          keys.isEmpty() ? database : destination(database, words),
          words,
          keys,
          Translation.reason(words, String.valueOf(refused.getMessage())));
      if (name.equals("MOVE") && !keys.isEmpty()) {
        run(database, List.of(DEL, words.get(1)));
      }
    }
  }

  /** The database that a command writes its key to. */
  private static int destination(int selected, List<byte[]> words) {
    String name = Translation.name(words);
    int at = name.equals("MOVE") ? 2 : 0;
    for (int i = 3; name.equals("COPY") && i + 1 < words.size(); i++) {
      at = Ascii.spells(words.get(i), "db") ? i + 1 : at;
    }
    try {
      return at == 0
          ? selected
          : (int) Integers.parse(words.get(at), 0, Integer.MAX_VALUE, "bad database");
    } catch (RefusedException malformed) {
      return selected;
    }
  }

  private void evaluate(int database, Command row, List<byte[]> words) {
    if (marks.any() && row.name().equals("sort") && SortCommands.patternOption(words) != null) {
      throw new RefusedException("its pattern may reach a key that cannot be imported");
    }
    // A mark has no deadline to keep.
    boolean typeless =
        marks.any()
            && TYPELESS.matcher(row.name()).matches()
            && !(row.name().equals("set") && hasWord(words, 3, "keepttl"));
    for (byte[] key : row.keys().keysOf(words)) {
      if (marks.isMarked(database, key) && !typeless) {
        throw new RefusedException(
            "it uses "
                + new RdbKey(database, key, EntryHeader.NEVER)
                + ", which cannot be imported");
      }
    }
    CommandView view =
        keyspace.view(database, readsClock(words) ? startMillis : ScratchKeyspace.HELD_MILLIS);
    // A segment's command is called directly, which spares it the work limit of a client's request.
    Reply reply =
        row.scope() instanceof ExecutionScope.BySegment bySegment
            ? bySegment.command().evaluate(view, words)
            : NestedCommands.EVALUATOR.evaluate(view, row, words);
    if (reply instanceof Reply.Failure failure) {
      throw new RefusedException(failure.code(), failure.text());
    }
    keyspace.commit(view);
  }

  /** Current servers log absolute times and IDs. Other forms count from now, as at their start. */
  private static boolean readsClock(List<byte[]> words) {
    return switch (Translation.name(words)) {
      case "SETEX",
          "PSETEX",
          "EXPIRE",
          "PEXPIRE",
          "HEXPIRE",
          "HPEXPIRE",
          "XREADGROUP",
          "XAUTOCLAIM" ->
          true;
      case "SET" -> hasWord(words, 3, "ex") || hasWord(words, 3, "px");
      case "GETEX" -> hasWord(words, 2, "ex") || hasWord(words, 2, "px");
      case "HSETEX", "HGETEX" -> Translation.word(words, 2).matches("[EP]X");
      case "RESTORE" -> !hasWord(words, 4, "absttl");
      case "XADD" -> Translation.idOfAddition(words).equals("*");
      default -> false;
    };
  }

  private static boolean hasWord(List<byte[]> words, int from, String wanted) {
    return words.stream().skip(from).anyMatch(word -> Ascii.spells(word, wanted));
  }

  private static List<byte[]> writtenKeys(Command row, List<byte[]> words) {
    List<byte[]> keys = row.keys().keysOf(words);
    return IntStream.range(0, keys.size())
        .filter(i -> row.keys().usageOf(words, i).writes())
        .mapToObj(keys::get)
        .toList();
  }

  /** Marks the keys, or else names the command. */
  private void refuse(int database, List<byte[]> words, List<byte[]> keys, String reason) {
    boolean named = keys.isEmpty();
    for (byte[] key : keys) {
      if (ScratchKeyspace.canHold(database, key)) {
        marks.mark(database, key, Translation.name(words) + " cannot be applied: " + reason);
      } else {
        named = true;
      }
    }
    if (named) {
      Omission omission = new Omission(Translation.describe(words, database), reason);
      if (mentions.isFirst(omission.toString())) {
        omissions.accept(omission);
      }
    }
  }

  private void warn(String line) {
    if (mentions.isFirst(line)) {
      warnings.accept(line);
    }
  }

  void visitKeys(RdbVisitor visitor) {
    keyspace.forEachKey((key, head, pages) -> {
      String reason = marks.reasonIn(head);
      if (reason != null) {
        visitor.unsupported(key, reason);
        return;
      }
      visitor.begin(key);
      StoredValues.visit(head, pages, part -> visitor.part(withRealTime(part)));
      visitor.end();
    });
  }

  /** The log does not say when a consumer was seen. As in Redis, that is the time of loading. */
  private ValuePart withRealTime(ValuePart part) {
    return part instanceof ValuePart.GroupMember it
            && it.seenAtMillis() == ScratchKeyspace.HELD_MILLIS
        ? new ValuePart.GroupMember(it.group(), it.name(), startMillis, it.pending())
        : part;
  }

  @Override
  public void close() {
    keyspace.close();
  }
}
