package io.starling.node.transaction.participant;

import io.starling.node.command.LimitExceededException;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import io.starling.node.keyspace.CommandView;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.proto.TransactionProto.Fetch;
import io.starling.node.transaction.proto.TransactionProto.Invocation;
import io.starling.node.transaction.proto.TransactionProto.Lock;
import io.starling.node.transaction.proto.TransactionProto.Locked;
import io.starling.node.transaction.proto.TransactionProto.Page;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.keyspace.StoredKeys;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** Reads the heads, pages and query results that a lock request asks for, as far as they fit. */
final class LockedReads {
  /** One more value of the largest size still fits a message. */
  private static final long REPLY_BYTES_MAX = 2 << 20;

  private static final long FETCHED_BYTES_MAX = 512 << 10;
  private static final int OMITTED_PAGES_MAX = 131_072;
  private static final int ITEM_OVERHEAD_BYTES = 32;
  private static final long TRIAL_UNITS_MAX = Limits.WORK_UNITS_MAX / 20;

  private final CommandView view;
  private final Grant grant;
  private final Locked.Builder reply;
  private final long nowMillis;
  private long bytes;

  LockedReads(CommandView view, Grant grant, Locked.Builder reply) {
    this.view = view;
    this.grant = grant;
    this.reply = reply;
    this.nowMillis = grant.expiry().nowMillis(view);
  }

  void read(Lock lock, List<Key> storedKeys) {
    for (int i = 0; i < lock.getKeysCount() && hasRoom(); i++) {
      addHead(storedKeys.get(i), lock.getKeys(i).getWithValue() ? 0 : lock.getValueBytesMax());
    }
    addPages(lock);
    for (int i = 0;
        i < lock.getQueriesCount() && hasRoom() && (i == 0 || view.workUnits() < TRIAL_UNITS_MAX);
        i++) {
      addResult(lock.getQueries(i));
    }
  }

  private boolean hasRoom() {
    return bytes < REPLY_BYTES_MAX;
  }

  /** Reads the first of the pages. */
  void read(Fetch fetch) {
    for (int i = 0; i < fetch.getPagesCount() && bytes < FETCHED_BYTES_MAX; i++) {
      addPage(StoredKeys.page(fetch.getPages(i).getFile(), fetch.getPages(i).getNumber()));
    }
  }

  /** Leaves out a value above the limit, unless that is 0 or it names pages or field deadlines. */
  private void addHead(Key stored, int valueBytesMax) {
    EntryHeader header = view.storedEntries().header(stored);
    Locked.Lookup.Builder lookup = Locked.Lookup.newBuilder();
    if (header != null && grant.expiry().exists(view, stored, header)) {
      int length = valueBytesMax > 0 ? view.storedEntries().valueLength(stored, header) : 0;
      if (length > valueBytesMax && !header.isPaged() && !header.hasExpiringFields()) {
        lookup.setHead(Steps.head(header, new byte[0]).toBuilder().setOmittedLength(length));
      } else {
        byte[] value = Objects.requireNonNull(view.storedEntries().get(stored)).value();
        lookup.setHead(Steps.head(header, value));
        bytes += value.length + ITEM_OVERHEAD_BYTES;
      }
    }
    reply.addHeads(lookup);
  }

  /** Sends the named pages, and then the new ones that the trials read. The others are named. */
  private void addPages(Lock lock) {
    Set<Key> named = new LinkedHashSet<>();
    Set<Long> files = new TreeSet<>(lock.getTrialFilesList());
    for (Page page : lock.getPagesList()) {
      files.add(page.getFile());
      Key stored = StoredKeys.page(page.getFile(), page.getNumber());
      if (named.add(stored) && hasRoom()) {
        addPage(stored);
      }
    }
    for (Key page : runTrials(lock.getTrialsList())) {
      if (named.contains(page) || !files.contains(StoredKeys.fileOf(page))) {
        continue;
      }
      if (hasRoom() && !grant.wasSent(page)) {
        addPage(page);
      } else if (reply.getOmittedPagesCount() < OMITTED_PAGES_MAX) {
        reply.addOmittedPages(Steps.pageName(page));
      }
    }
  }

  private void addPage(Key page) {
    long file = StoredKeys.fileOf(page);
    int number = StoredKeys.numberOf(page);
    byte[] content = view.pages().read(file, number);
    reply.addPages(Steps.page(file, number, content));
    if (!grant.isLarge()) {
      grant.sent(page);
    }
    bytes += ITEM_OVERHEAD_BYTES + (content == null ? 0 : content.length);
  }

  /** Returns the pages that they read. */
  private Set<Key> runTrials(List<Invocation> trials) {
    Set<Key> pages = new LinkedHashSet<>();
    if (trials.isEmpty()) {
      return pages;
    }
    CommandView trial = view.trial(nowMillis, pages::add);
    int done = 0;
    try {
      while (done < trials.size() && trial.workUnits() < TRIAL_UNITS_MAX) {
        evaluate(trial, trials.get(done++));
      }
    } catch (LimitExceededException incomplete) {
      // The driver asks for what it still lacks.
    }
    view.charge(trial.workUnits());
    reply.setTrialsDone(done);
    return pages;
  }

  private void addResult(Invocation query) {
    // A scan also shows the keys that only the transaction finds expired, so that they are removed.
    CommandView trial = view.trial(Math.min(nowMillis, view.nowMillis()), page -> {});
    Locked.Result.Builder result = Locked.Result.newBuilder();
    boolean hasDeadlines = view.maintenance().hasDeadlines();
    switch (evaluate(trial, query)) {
      case Reply.Number count -> {
        result.setNumber(count.value());
        if (hasDeadlines) {
          grant.expiry().counted();
        }
      }
      case Reply.Array(List<Reply> step) -> {
        result.setNumber(Integers.parse(((Reply.Bulk) step.getFirst()).bytes()));
        for (Reply item : ((Reply.Array) step.getLast()).items()) {
          byte[] key = ((Reply.Bulk) item).bytes();
          if (!hasDeadlines || survives(query.getDatabase(), key)) {
            result.addKeys(Steps.wrap(key));
          }
        }
      }
      case Reply.Failure failure -> throw new RefusedException(failure.code(), failure.text());
      default -> throw RefusedException.syntaxError();
    }
    view.charge(trial.workUnits());
    Locked.Result built = result.build();
    reply.addResults(built);
    bytes += built.getSerializedSize() + ITEM_OVERHEAD_BYTES;
  }

  private boolean survives(int database, byte[] key) {
    return grant.expiry().judgeScanned(view, view.storedKey(database, Key.of(key)));
  }

  static Reply evaluate(CommandView view, Invocation invocation) {
    view.setContext(view.context().withDatabase(invocation.getDatabase()));
    return CommandTable.evaluate(view, Steps.argumentsOf(invocation));
  }
}
