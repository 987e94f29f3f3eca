package io.starling.node.tracking;

import io.starling.storage.entry.Key;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A connection from CLIENT TRACKING ON to OFF, with the invalidations that it has yet to take. */
public final class TrackedClient {
  /** Takes the place of a writer's id after a gap. No client has it. */
  static final long GAP = Long.MIN_VALUE;

  /** More than this is replaced by the invalidation of all keys. */
  private static final long MAIL_BYTES_MAX = 16 << 20;

  private final long id;
  private final Set<TrackedClient> alone = Collections.singleton(this);
  private final NavigableSet<Key> prefixes =
      new TreeSet<>((a, b) -> Arrays.compareUnsigned(a.bytes(), b.bytes()));
  private List<Invalidation> mail = new ArrayList<>();
  private long mailBytes;

  /** Null once it is closed. The table may name it for much longer. */
  private @Nullable Runnable onMail;

  private boolean skipsOwnWrites;
  private boolean runsScripts;
  private boolean mayHoldKeys = true;
  private boolean flushOwed;
  private boolean gapOwed;

  /**
   * @param onMail runs when the first invalidation waits for {@link #takeMail}
   */
  public TrackedClient(long id, Runnable onMail) {
    this.id = id;
    this.onMail = onMail;
  }

  public long id() {
    return id;
  }

  /** Those of the broadcasting mode, in order; none in the default mode. */
  public NavigableSet<Key> prefixes() {
    return prefixes;
  }

  public void skipOwnWrites(boolean skip) {
    skipsOwnWrites = skip;
  }

  /** From now on, the keys that its scripts read are tracked. */
  public void noteScript() {
    runsScripts = true;
    noteRead();
  }

  public List<Invalidation> takeMail() {
    List<Invalidation> taken = mail;
    mail = new ArrayList<>();
    mailBytes = 0;
    return taken;
  }

  /** Shared by the keys that only this client has read. */
  Set<TrackedClient> alone() {
    return alone;
  }

  boolean runsScripts() {
    return runsScripts;
  }

  /** Whether it may cache keys that the table does not list. */
  boolean hasUnlistedKeys() {
    return runsScripts || !prefixes.isEmpty();
  }

  boolean skipsWritesOf(long tracker) {
    return skipsOwnWrites && tracker == id;
  }

  void noteRead() {
    mayHoldKeys = true;
  }

  void invalidate(List<Key> keys, long tracker) {
    if (onMail == null) {
      return;
    }
    if (mail.isEmpty()) {
      onMail.run();
    }
    Invalidation invalidation = new Invalidation(keys, causeOf(tracker));
    mailBytes += invalidation.bytes();
    if (mailBytes > MAIL_BYTES_MAX) {
      mail.clear();
      mailBytes = 0;
      invalidation = Invalidation.ALL;
    }
    mail.add(invalidation);
  }

  private Invalidation.Cause causeOf(long tracker) {
    if (tracker == GAP) {
      return Invalidation.Cause.GAP;
    }
    return tracker == id ? Invalidation.Cause.OWN_WRITE : Invalidation.Cause.CHANGE;
  }

  /** Each segment reports a flush, but the client is told again only if it may have read since. */
  void flush(long tracker) {
    flushOwed = !mayHoldKeys;
    gapOwed = flushOwed && (gapOwed || tracker == GAP);
    if (mayHoldKeys) {
      mayHoldKeys = false;
      invalidate(List.of(), tracker);
    }
  }

  /** In the broadcasting mode, it may have read through any connection. */
  void tick() {
    if (!prefixes.isEmpty()) {
      noteRead();
      if (flushOwed) {
        flush(gapOwed ? GAP : 0);
      }
    }
  }

  void close() {
    onMail = null;
    prefixes.clear();
    mail = new ArrayList<>();
  }
}
