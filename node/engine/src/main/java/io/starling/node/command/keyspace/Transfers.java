package io.starling.node.command.keyspace;

import io.starling.node.command.EventClass;
import io.starling.node.command.Pages;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.paged.PageExtent;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Commands that give a value another key or database. Only COPY reads its pages. */
final class Transfers {
  private Transfers() {}

  static Reply rename(SegmentView view, List<byte[]> arguments) {
    boolean _ = rename(view, arguments, /* replace= */ true);
    return Reply.OK;
  }

  private static boolean rename(SegmentView view, List<byte[]> arguments, boolean replace) {
    Key from = Key.of(arguments.get(1));
    Key to = Key.of(arguments.get(2));
    Entry head = view.get(from);
    if (head == null) {
      throw new RefusedException("no such key");
    }
    if (from.equals(to) || (!replace && view.header(to) != null)) {
      return false;
    }
    store(view, to, head.header(), head.value());
    view.detach(from);
    view.notify(EventClass.GENERIC, "rename_from", from);
    view.notify(EventClass.GENERIC, "rename_to", to);
    return true;
  }

  static Reply renamenx(SegmentView view, List<byte[]> arguments) {
    return Reply.number(rename(view, arguments, /* replace= */ false) ? 1 : 0);
  }

  static Reply move(SegmentView view, List<byte[]> arguments) {
    Key key = Key.of(arguments.get(1));
    int target = Databases.parseIndex(arguments.get(2));
    if (target == view.context().database()) {
      throw sameObject();
    }
    Entry head = view.get(key);
    if (head == null || Databases.within(view, target, () -> view.header(key) != null)) {
      return Reply.number(0);
    }
    view.detach(key);
    view.notify(EventClass.GENERIC, "move_from", key);
    return Databases.within(
        view,
        target,
        () -> {
          store(view, key, head.header(), head.value());
          view.notify(EventClass.GENERIC, "move_to", key);
          return Reply.number(1);
        });
  }

  static Reply copy(SegmentView view, List<byte[]> arguments) {
    Key from = Key.of(arguments.get(1));
    Key to = Key.of(arguments.get(2));
    CopyOptions options = CopyOptions.parse(arguments, view.context().database());
    if (options.database == view.context().database() && from.equals(to)) {
      throw sameObject();
    }
    Entry head = view.get(from);
    view.countLookup(head != null);
    return Databases.within(
        view,
        options.database,
        () -> {
          if (head == null || (!options.replace && view.header(to) != null)) {
            return Reply.number(0);
          }
          store(
              view,
              to,
              head.header(),
              head.header().isPaged() ? copyPages(view.pages(), head.value()) : head.value());
          view.notify(EventClass.GENERIC, "copy_to", to);
          return Reply.number(1);
        });
  }

  /** Returns the head of the copy. */
  private static byte[] copyPages(Pages pages, byte[] head) {
    PageExtent extent = PageExtent.ofHead(head);
    return PageExtent.withFile(
        head, pages.copy(extent.file(), extent.lastPage(), extent.pageCount()));
  }

  private static void store(SegmentView view, Key key, EntryHeader header, byte[] value) {
    Limits.check(key, value.length);
    view.delete(key);
    view.update(key, value, header.expireAtMillis(), header.valueFlags());
  }

  private static RefusedException sameObject() {
    return new RefusedException("source and destination objects are the same");
  }

  record CopyOptions(int database, boolean replace) {
    static CopyOptions parse(List<byte[]> arguments, int selected) {
      int database = selected;
      boolean replace = false;
      Iterator<byte[]> words = arguments.listIterator(3);
      while (words.hasNext()) {
        byte[] word = words.next();
        if (Ascii.spells(word, "replace")) {
          replace = true;
        } else if (Ascii.spells(word, "db") && words.hasNext()) {
          database = Databases.parseIndex(words.next());
        } else {
          throw RefusedException.syntaxError();
        }
      }
      return new CopyOptions(database, replace);
    }
  }

  static @Nullable String refusalInCluster(List<byte[]> copy) {
    return CopyOptions.parse(copy, 0).database() == 0
        ? null
        : "Copying to another database is not allowed in cluster mode";
  }
}
