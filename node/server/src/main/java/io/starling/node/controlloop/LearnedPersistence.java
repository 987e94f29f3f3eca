package io.starling.node.controlloop;

import io.starling.node.control.learned.LearnedValues;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the controller's {@link LearnedValues}, and saves them on the file thread when they change.
 */
final class LearnedPersistence {
  private static final Logger LOG = LoggerFactory.getLogger(LearnedPersistence.class);
  private static final int SECONDS_BETWEEN_WRITES = 5;

  private final LearnedFile file;
  private final Executor fileThread;
  private volatile SortedMap<String, Double> saved;
  private volatile boolean writing;
  private volatile boolean failing;
  private int secondsToWait;

  /** Reads the file on the calling thread. */
  LearnedPersistence(Path path, Executor fileThread) {
    this.file = new LearnedFile(path);
    this.fileThread = fileThread;
    this.saved = loadOrEmpty(file);
  }

  private static SortedMap<String, Double> loadOrEmpty(LearnedFile file) {
    try {
      return file.load();
    } catch (IOException unreadable) {
      LOG.warn("Cannot read {}, using defaults: {}", file.path(), unreadable.toString());
      return new TreeMap<>();
    }
  }

  /** A value of the file; 0 if it has none. */
  double saved(String name) {
    return saved.getOrDefault(name, 0.0);
  }

  void restore(LearnedValues values) {
    SortedMap<String, Double> rejected = values.restore(saved);
    if (!rejected.isEmpty()) {
      LOG.warn("Values in {} are out of range, using their defaults: {}", file.path(), rejected);
    }
  }

  /** Called once a second. At most one write is queued, and a failed one is repeated. */
  void run(LearnedValues values) {
    secondsToWait = Math.max(0, secondsToWait - 1);
    if (secondsToWait > 0 || writing) {
      return;
    }
    SortedMap<String, Double> current = values.snapshot();
    if (!current.equals(saved)) {
      secondsToWait = SECONDS_BETWEEN_WRITES;
      writing = true;
      fileThread.execute(() -> write(current));
    }
  }

  private void write(SortedMap<String, Double> current) {
    try {
      file.replace(current);
      saved = current;
      failing = false;
    } catch (IOException failure) {
      if (!failing) {
        LOG.warn("Cannot save {}: {}", file.path(), failure.toString());
      }
      failing = true;
    } finally {
      writing = false;
    }
  }
}
