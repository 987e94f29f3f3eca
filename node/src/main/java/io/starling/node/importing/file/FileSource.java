package io.starling.node.importing.file;

import io.starling.node.importing.Omission;
import io.starling.node.importing.TargetLimits;
import io.starling.node.rdb.RdbKey;
import io.starling.node.rdb.RdbVisitor;
import io.starling.node.rdb.ValuePart;
import io.starling.storage.segment.StoreFailedException;
import io.starling.storage.segment.StoreFullException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The data that a server would have after loading some files. Call {@link #inspect}, then {@link
 * #replay} if there are commands, and then {@link #read} any number of times.
 */
public final class FileSource implements AutoCloseable {
  private final FileChoice choice;
  private final Consumer<String> warnings;
  private final List<SourceFile> files = new ArrayList<>();
  private final TouchedKeys touched = new TouchedKeys();
  private volatile Supplier<String> progress = () -> "starting";
  private @Nullable Replay replay;
  private TargetLimits limits = TargetLimits.LATEST;
  private boolean hasCommands;

  private FileSource(FileChoice choice, Consumer<String> warnings) {
    this.choice = choice;
    this.warnings = warnings;
  }

  /**
   * Opens all files at once, since a running server deletes them after a rewrite.
   *
   * @param path an RDB file, an append-only file, an append-only directory or its manifest
   */
  public static FileSource open(Path path, Consumer<String> warnings) throws IOException {
    FileSource source = new FileSource(FileChoice.of(path, warnings), warnings);
    try {
      for (Path file : source.choice.files()) {
        source.files.add(SourceFile.open(file));
      }
    } catch (IOException e) {
      source.close();
      throw e;
    }
    return source;
  }

  /**
   * Checks the structure of all files, and shows the snapshot as it is before any command.
   *
   * @param target also applies to the later passes
   */
  public void inspect(TargetLimits target, RdbVisitor snapshot) throws IOException {
    limits = target;
    for (int i = 0; i < files.size(); i++) {
      SourceFile file = files.get(i);
      progress = file::progress;
      file.inspect(
          choice.roleOf(i),
          limits,
          snapshot,
          (database, command) -> {
            hasCommands = true;
            touched.add(command);
          },
          warnings);
    }
  }

  public boolean hasCommands() {
    return hasCommands;
  }

  /**
   * Applies the commands to a private copy of the keys that they name, and returns their number.
   *
   * @param scratch gets a temporary directory for that copy
   * @param omissions receives the commands that cannot be applied, unless {@link #read} reports
   *     their keys instead
   */
  public long replay(Path scratch, Consumer<Omission> omissions) throws IOException {
    try {
      Replay running = new Replay(ScratchKeyspace.create(scratch, limits), omissions, warnings);
      replay = running;
      readSnapshot(running.base(), touched::contains, running::addLibrary, what -> {});
      for (SourceFile file : files) {
        progress = file::progress;
        file.readCommands(running::apply);
      }
      return running.writes();
    } catch (StoreFullException | StoreFailedException | UncheckedIOException e) {
      throw new IOException(
          "cannot replay the commands in "
              + scratch
              + ": "
              + e.getMessage()
              + ". Choose another --spool-dir",
          e);
    }
  }

  /** Shows the resulting keys and function libraries. */
  public void read(RdbVisitor visitor) throws IOException {
    Replay replayed = replay;
    if (replayed == null) {
      progress = files.getFirst()::progress;
      files.getFirst().readSnapshot(visitor);
      return;
    }
    try {
      replayed.libraries().forEach(visitor::function);
      readSnapshot(visitor, key -> !touched.contains(key), code -> {}, visitor::unsupportedData);
      progress = () -> "replayed keys";
      replayed.visitKeys(visitor);
    } catch (UncheckedIOException e) {
      throw Objects.requireNonNull(e.getCause());
    }
  }

  private void readSnapshot(
      RdbVisitor keys,
      Predicate<RdbKey> wanted,
      Consumer<byte[]> libraries,
      Consumer<String> unsupported)
      throws IOException {
    progress = files.getFirst()::progress;
    files.getFirst().readSnapshot(new Router(keys, wanted, libraries, unsupported));
  }

  /** How far the current pass is. For any thread. */
  public String progress() {
    return progress.get();
  }

  @Override
  public void close() throws IOException {
    for (SourceFile file : files) {
      file.close();
    }
    if (replay != null) {
      replay.close();
    }
  }

  /** Gives the wanted keys to a visitor. */
  private static final class Router implements RdbVisitor {
    private static final RdbVisitor NOBODY = new RdbVisitor() {};

    private final RdbVisitor keys;
    private final Predicate<RdbKey> wanted;
    private final Consumer<byte[]> libraries;
    private final Consumer<String> unsupported;
    private RdbVisitor current = NOBODY;

    Router(
        RdbVisitor keys,
        Predicate<RdbKey> wanted,
        Consumer<byte[]> libraries,
        Consumer<String> unsupported) {
      this.keys = keys;
      this.wanted = wanted;
      this.libraries = libraries;
      this.unsupported = unsupported;
    }

    private RdbVisitor visitorOf(RdbKey key) {
      return wanted.test(key) ? keys : NOBODY;
    }

    @Override
    public int elementBytesMax() {
      return keys.elementBytesMax();
    }

    @Override
    public boolean readsLongElements() {
      return keys.readsLongElements();
    }

    @Override
    public void function(byte[] code) {
      libraries.accept(code);
    }

    @Override
    public void begin(RdbKey key) {
      current = visitorOf(key);
      current.begin(key);
    }

    @Override
    public void part(ValuePart part) {
      current.part(part);
    }

    @Override
    public void warning(RdbKey key, String text) {
      current.warning(key, text);
    }

    @Override
    public void end() {
      current.end();
    }

    @Override
    public void unsupported(RdbKey key, String reason) {
      visitorOf(key).unsupported(key, reason);
    }

    @Override
    public void unsupportedData(String what) {
      unsupported.accept(what);
    }
  }
}
