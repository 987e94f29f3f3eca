package io.starling.node.transaction.evaluation;

import io.starling.node.command.paged.PageExtent;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.proto.TransactionProto.Invocation;
import io.starling.node.transaction.proto.TransactionProto.Lock;
import io.starling.node.transaction.proto.TransactionProto.Locked;
import io.starling.node.transaction.proto.TransactionProto.Page;
import io.starling.storage.entry.Key;
import io.starling.storage.keyspace.StoredKeys;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The pages that a transaction has read from one segment, and those that it will fetch before its
 * next evaluation. An evaluation finds only the first page that each command lacks. The others are
 * guesses: from a trial of the command at the segment, or from reading ahead.
 */
final class PageReads {
  private static final int REQUEST_PAGES_MAX = 4_096;
  private static final long TRIAL_BYTES_MAX = 4 << 20;

  /** An absent page is an empty Optional. */
  private final Map<Key, Optional<byte[]>> pages = new LinkedHashMap<>();

  private final Set<Key> missing = new LinkedHashSet<>();
  private final Set<Key> guessed = new LinkedHashSet<>();
  private final List<Invocation> trials = new ArrayList<>();
  private final Set<Long> trialFiles = new TreeSet<>();

  /** The trials that the segment has run for the latest evaluation that asked for any. */
  private final Set<Invocation> tried = new LinkedHashSet<>();

  private boolean trialsAreNew;
  private long trialBytes;
  private long bytes;
  private int rounds;

  boolean isIncomplete() {
    return !missing.isEmpty() || !guessed.isEmpty() || !trials.isEmpty();
  }

  long bytes() {
    return bytes;
  }

  /** The number of replies that brought pages. */
  int rounds() {
    return rounds;
  }

  /** Returns false, and notes the need, if the page has not been read yet. */
  boolean need(long file, int number) {
    Key page = StoredKeys.page(file, number);
    boolean known = pages.containsKey(page);
    if (!known) {
      missing.add(page);
    }
    return known;
  }

  byte @Nullable [] get(long file, int number) {
    return pages.getOrDefault(StoredKeys.page(file, number), Optional.empty()).orElse(null);
  }

  /** Lets the segment find out which pages of a file a command reads. */
  void addTrial(Invocation command, long file) {
    trialsAreNew = true;
    trialBytes += command.getSerializedSize();
    if (trialBytes < TRIAL_BYTES_MAX) {
      trials.add(command);
      trialFiles.add(file);
    }
  }

  boolean wasTried(Invocation command) {
    return tried.contains(command);
  }

  /** Guesses the pages after a missing one, until this many are to be fetched. */
  void readAhead(PageExtent file, int after, long wanted) {
    for (int i = 0; i < file.lastPage() && missing.size() + guessed.size() < wanted; i++) {
      guess(StoredKeys.page(file.file(), 1 + (after + i) % file.lastPage()));
    }
  }

  private void guess(Key page) {
    if (!pages.containsKey(page) && !missing.contains(page)) {
      guessed.add(page);
    }
  }

  void dropGuesses() {
    guessed.clear();
    dropTrials();
  }

  private void dropTrials() {
    trials.clear();
    trialFiles.clear();
    trialBytes = 0;
  }

  void addTo(Lock.Builder lock) {
    lock.addAllTrials(trials).addAllTrialFiles(trialFiles);
    Stream.concat(missing.stream(), guessed.stream())
        .limit(REQUEST_PAGES_MAX)
        .forEach(page -> lock.addPages(Steps.pageName(page)));
  }

  void add(Locked reply) {
    for (Page page : reply.getPagesList()) {
      Key key = StoredKeys.page(page.getFile(), page.getNumber());
      missing.remove(key);
      guessed.remove(key);
      if (!pages.containsKey(key)) {
        pages.put(
            key,
            page.hasContent() ? Optional.of(page.getContent().toByteArray()) : Optional.empty());
        bytes += page.getSerializedSize();
      }
    }
    reply
        .getOmittedPagesList()
        .forEach(page -> guess(StoredKeys.page(page.getFile(), page.getNumber())));
    rounds += reply.getPagesCount() > 0 ? 1 : 0;
    removeTrials(Math.min(reply.getTrialsDone(), trials.size()));
  }

  /** A segment of release 2a0d317b reports none, so only an evaluation can tell what is left. */
  private void removeTrials(int done) {
    if (trialsAreNew) {
      trialsAreNew = false;
      tried.clear();
    }
    tried.addAll(trials.subList(0, done));
    trials.subList(0, done).clear();
    if (done == 0 || trials.isEmpty()) {
      dropTrials();
    }
  }
}
