package io.starling.node.script;

import io.starling.node.catalog.Catalog;
import io.starling.node.catalog.CatalogChange;
import io.starling.node.catalog.CatalogSnapshot;
import io.starling.node.catalog.Section;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.engine.Digest;
import io.starling.node.command.reply.Reply;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The sources that EVALSHA can name. Any thread.
 *
 * <p>SCRIPT LOAD writes to the catalog. EVAL only leaves its source at this node, which then sends
 * it along with each EVALSHA. The first EVALSHA also copies it to the catalog; once every connected
 * node has it, the digest is enough.
 */
public final class ScriptRegistry {
  /** A catalog entry with a new random value after each SCRIPT FLUSH. */
  static final String GENERATION = "generation";

  private static final long RECENT_BYTES_MAX = 16 << 20;
  private static final int USES_PER_ATTEMPT = 4096;

  private static final class Recent {
    final byte[] source;
    final AtomicLong uses = new AtomicLong();
    volatile boolean shared;

    Recent(byte[] source) {
      this.source = source;
    }
  }

  private final Catalog catalog;
  private final RandomGenerator random;
  private final BoundedCache<Recent> recent = new BoundedCache<>(RECENT_BYTES_MAX);
  private final ScriptUses uses;
  private byte @Nullable [] generation;
  private long flushes;
  private final AtomicLong dropped = new AtomicLong();

  /** Belongs to the catalog's listener. */
  private Map<String, byte[]> latest = Collections.emptyMap();

  ScriptRegistry(Catalog catalog, BooleanSupplier tracksUse, RandomGenerator random) {
    this.uses = new ScriptUses(catalog, tracksUse);
    this.catalog = catalog;
    this.random = random;
    catalog.watch(this::changed);
  }

  /**
   * Keeps the source of an EVAL and returns its digest, which is empty if it is too long to keep.
   */
  public String remember(byte[] source) {
    if (source.length > CatalogChange.VALUE_BYTES_MAX) {
      return "";
    }
    String digest = Digest.of(source);
    synchronized (this) {
      recent.computeIfAbsent(digest, source.length, () -> new Recent(source));
    }
    return digest;
  }

  /** Drops the source of an EVAL that turned out not to compile. */
  public synchronized void forget(String digest) {
    recent.remove(digest);
  }

  public boolean exists(String digest) {
    return source(digest) != null;
  }

  public byte @Nullable [] source(String digest) {
    Recent script = recent(digest);
    return script == null ? stored(digest) : script.source;
  }

  /** Notes an EVALSHA. Returns the source if its primary may lack it; otherwise null. */
  public byte @Nullable [] sourceToSend(String digest) {
    uses.used(digest);
    Recent script = recent(digest);
    if (script == null || (script.shared && stored(digest) != null)) {
      return null;
    }
    if (script.uses.getAndIncrement() % USES_PER_ATTEMPT == 0) {
      script.shared = false;
      catalog
          .update(snapshot -> share(snapshot, digest, script.source))
          .thenAccept(reply -> script.shared = reply.equals(Reply.OK));
    }
    return script.source;
  }

  /** Stores a source that compiles. */
  public CompletableFuture<Reply> load(String digest, byte[] source) {
    return catalog.update(snapshot -> uses.load(snapshot, digest, source, /* hasRun= */ false));
  }

  public CompletableFuture<Reply> flush() {
    return catalog.update(snapshot ->
        List.of(
            new CatalogChange.Clear(Section.SCRIPTS),
            new CatalogChange.Clear(Section.SCRIPT_USES),
            new CatalogChange.Put(
                Section.SCRIPTS, GENERATION, Integers.format(random.nextLong()))));
  }

  /** Whether a script is stored, and not among the next to give way. */
  public boolean willStay(String digest) {
    return stored(digest) != null && uses.hasRunLately(catalog.snapshot(), digest);
  }

  /** Changes with each SCRIPT FLUSH. */
  public synchronized long flushes() {
    return flushes;
  }

  /** The loaded scripts that have given way to others since this node started. */
  public long dropped() {
    return dropped.get();
  }

  public synchronized long count() {
    Map<String, byte[]> stored = catalog.snapshot().section(Section.SCRIPTS);
    return stored.size()
        - (stored.containsKey(GENERATION) ? 1 : 0)
        + recent.keys().stream().filter(digest -> !stored.containsKey(digest)).count();
  }

  byte @Nullable [] stored(String digest) {
    return catalog.snapshot().get(Section.SCRIPTS, digest);
  }

  /** Leaves half of the room to SCRIPT LOAD, which has no other place. */
  private List<CatalogChange> share(CatalogSnapshot snapshot, String digest, byte[] source) {
    boolean fits =
        snapshot.get(Section.SCRIPTS, digest) != null
            || (snapshot.section(Section.SCRIPTS).size() < Section.SCRIPTS.entriesMax() / 2
                && snapshot.bytes(Section.SCRIPTS) + source.length
                    < Section.SCRIPTS.bytesMax() / 2);
    if (!fits || recent(digest) == null) {
      throw new RefusedException("the script does not fit or was flushed");
    }
    return uses.load(snapshot, digest, source, /* hasRun= */ true);
  }

  private synchronized @Nullable Recent recent(String digest) {
    return recent.get(digest);
  }

  /** Counts outside the lock, which event loops take. */
  private void changed(CatalogSnapshot snapshot) {
    Map<String, byte[]> now = snapshot.section(Section.SCRIPTS);
    if (!forgetIfFlushed(now.get(GENERATION))) {
      dropped.addAndGet(latest.keySet().stream().filter(it -> !now.containsKey(it)).count());
    }
    latest = now;
  }

  private synchronized boolean forgetIfFlushed(byte @Nullable [] current) {
    boolean flushed = !Arrays.equals(current, generation);
    if (flushed) {
      generation = current;
      flushes++;
      recent.clear();
    }
    return flushed;
  }

  /** The scripts that all nodes know. */
  public List<byte[]> sharedSources() {
    return catalog.snapshot().section(Section.SCRIPTS).entrySet().stream()
        .filter(each -> !each.getKey().equals(GENERATION))
        .map(Map.Entry::getValue)
        .toList();
  }
}
