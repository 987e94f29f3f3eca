package io.starling.node.transaction.participant;

import com.google.protobuf.ByteString;
import io.starling.node.command.observe.ChangeFeed;
import io.starling.node.command.observe.ChangeNotice;
import io.starling.node.command.paged.PageExtent;
import io.starling.node.keyspace.Change;
import io.starling.node.keyspace.CommandView;
import io.starling.node.keyspace.StoredEntries;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.proto.TransactionProto.Changes;
import io.starling.node.transaction.proto.TransactionProto.Changes.DatabaseChange;
import io.starling.node.transaction.proto.TransactionProto.Changes.KeyChange;
import io.starling.node.transaction.proto.TransactionProto.Head;
import io.starling.node.transaction.proto.TransactionProto.KeyName;
import io.starling.node.transaction.proto.TransactionProto.Page;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.keyspace.DatabaseMap;
import io.starling.storage.keyspace.StoredKeys;
import io.starling.storage.keyspace.TransactionId;
import io.starling.storage.keyspace.TransactionRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Stores changes as an intent, and applies them. */
final class Intents {
  /** An intent may be larger than an entry. */
  private static final int PART_BYTES = 4 << 20;

  private Intents() {}

  static void store(StoredEntries entries, TransactionRecord intent, Changes changes) {
    byte[] bytes = changes.toByteArray();
    // The last part is the one that is not full.
    for (int from = 0; from <= bytes.length; from += PART_BYTES) {
      entries.putSystem(
          intent.keyOfPart(from / PART_BYTES),
          Arrays.copyOfRange(bytes, from, Math.min(bytes.length, from + PART_BYTES)));
    }
  }

  /**
   * Invalidates caches before the client gets its reply. That is not too early: reads wait for the
   * intent.
   */
  static void report(ChangeFeed feed, Changes changes) {
    if (feed.hasSubscribers() && changes.getKeysCount() > 0) {
      feed.publish(
          ChangeNotice.Kind.CHANGED,
          changes.getTracker(),
          changes.getKeysList().stream()
              .map(KeyChange::getName)
              .filter(name -> name.getDatabase() != DatabaseMap.STAGING_DATABASE)
              .map(name -> Steps.decode(name).key())
              .toList());
    }
  }

  /** Empty if the intent is absent, or a part of it was lost with the last complete copy. */
  static Changes read(StoredEntries entries, TransactionRecord intent) {
    ByteString bytes = ByteString.EMPTY;
    for (int part = 0; bytes.size() == part * PART_BYTES; part++) {
      Entry entry = entries.get(intent.keyOfPart(part));
      if (entry == null) {
        return Changes.getDefaultInstance();
      }
      bytes = bytes.concat(Steps.wrap(entry.value()));
    }
    return Steps.parse(Changes.parser(), bytes.toByteArray());
  }

  static void remove(StoredEntries entries, TransactionRecord intent) {
    for (int part = 0; entries.header(intent.keyOfPart(part)) != null; part++) {
      entries.remove(intent.keyOfPart(part));
    }
  }

  /**
   * The stored keys that must stay locked until the changes are applied, besides {@link
   * LockHashes}.
   */
  static List<Key> keysOf(CommandView view, TransactionId id, Changes changes) {
    if (changes.getDatabasesCount() > 0
        || (changes.hasLog() && changes.getLog().getLockHashes().isEmpty())) {
      return List.of(LockTable.WHOLE);
    }
    List<Key> keys = new ArrayList<>();
    for (KeyChange change : changes.getKeysList()) {
      keys.add(storedKey(view, change.getName()));
      if (change.getStagedFile() != 0) {
        keys.add(Staging.keyOf(id, change.getStagedFile()));
      }
    }
    if (changes.hasLog()) {
      keys.add(Staging.keyOf(id, Staging.LOG));
    }
    if (!changes.getLayout().isEmpty()) {
      keys.add(StoredKeys.LAYOUT_LOCK);
    }
    return Collections.unmodifiableList(keys);
  }

  static Key storedKey(CommandView view, KeyName name) {
    return view.storedKey(name.getDatabase(), Steps.decode(name).key());
  }

  /** Applies all changes, or the next part of their log. Returns whether none is left. */
  static boolean apply(CommandView view, TransactionId id, Changes changes) {
    view.setContext(view.context().trackedAs(changes.getTracker()));
    Staging staging = new Staging(view, id);
    applyPart(view, staging, changes.hasLog() ? staging.takePart() : changes);
    return !changes.hasLog() || !staging.hasLog();
  }

  static void applyPart(CommandView view, Staging staging, Changes changes) {
    changes.getPagesList().forEach(page -> applyToPage(view, page.getFile(), page));
    Map<Long, PageExtent> unused = replacedFiles(view, changes);
    changes.getKeysList().forEach(change -> applyToKey(view, staging, change, unused));
    for (DatabaseChange change : changes.getDatabasesList()) {
      if (change.hasSwappedWith()) {
        view.swapDatabases(change.getDatabase(), change.getSwappedWith());
      } else {
        view.setContext(view.context().withDatabase(change.getDatabase()));
        view.flushDatabase();
      }
    }
    changes.getKeysAfterFlushList().forEach(change -> applyToKey(view, staging, change, unused));
    unused.values().forEach(view.storedEntries()::free);
  }

  private static Map<Long, PageExtent> replacedFiles(CommandView view, Changes changes) {
    StoredEntries entries = view.storedEntries();
    Map<Long, PageExtent> files = new TreeMap<>();
    for (KeyChange change : changes.getKeysList()) {
      Key stored = storedKey(view, change.getName());
      EntryHeader old = entries.header(stored);
      if (old != null && old.isPaged() && !change.getKeepsFile()) {
        PageExtent pages = PageExtent.ofHead(Objects.requireNonNull(entries.get(stored)).value());
        files.put(pages.file(), pages);
      }
    }
    return files;
  }

  private static void applyToKey(
      CommandView view, Staging staging, KeyChange change, Map<Long, PageExtent> unused) {
    Key stored = storedKey(view, change.getName());
    byte[] value = change.hasHead() ? valueOf(view, staging, change) : null;
    if (value == null) {
      view.storedEntries().remove(stored);
      return;
    }
    Head head = change.getHead();
    if ((head.getValueFlags() & EntryHeader.PAGED) != 0) {
      long file = PageExtent.ofHead(value).file();
      unused.remove(file);
      change.getPagesList().forEach(page -> applyToPage(view, file, page));
    }
    view.storedEntries()
        .put(stored, new Change(value, head.getExpireAtMillis(), head.getValueFlags()));
  }

  /** The new head with its file in this segment; null if its staged file was lost. */
  private static byte @Nullable [] valueOf(CommandView view, Staging staging, KeyChange change) {
    byte[] value = change.getHead().getValue().toByteArray();
    if (change.getStagedFile() != 0) {
      PageExtent staged = staging.detach(change.getStagedFile());
      return staged == null ? null : PageExtent.withFile(value, staged.file());
    }
    return change.getNewFile() ? PageExtent.withFile(value, view.pages().newFile()) : value;
  }

  private static void applyToPage(CommandView view, long file, Page page) {
    if (page.hasContent()) {
      view.pages().write(file, page.getNumber(), page.getContent().toByteArray());
    } else {
      view.pages().delete(file, page.getNumber());
    }
  }
}
