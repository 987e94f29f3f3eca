package io.starling.node.controlloop;

import io.starling.node.control.balance.DecisionLog;
import io.starling.node.control.balance.DecisionLog.Entry;
import io.starling.node.disk.DataDisk;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Persists the decision log, writing on the file thread. An I/O error is logged and loses only log
 * entries.
 */
final class DecisionPersistence {
  private static final Logger LOG = LoggerFactory.getLogger(DecisionPersistence.class);

  private final DecisionLog log;
  private final DataDisk disk;
  private final DecisionFile file;
  private long kept;
  private long lines = DecisionLog.LENGTH_MAX;

  DecisionPersistence(DecisionLog log, DataDisk disk) {
    this.log = log;
    this.disk = disk;
    this.file = new DecisionFile(disk.decisionsPath());
  }

  /** Takes up what an earlier process has decided. */
  void begin() {
    disk.fileThread()
        .execute(() -> {
          try {
            log.resume(file.load());
          } catch (IOException unreadable) {
            disk.errors().note();
            LOG.warn("Cannot read the decision log: {}", unreadable.toString());
          }
        });
  }

  /** Keeps what is new; the file has at most twice as many lines as are remembered. */
  void run() {
    long added = log.added();
    if (added == kept || disk.freeBytes() == 0) {
      return;
    }
    List<Entry> news = log.since(kept);
    kept = added;
    lines += news.size();
    boolean tooLong = lines > 2L * DecisionLog.LENGTH_MAX;
    if (tooLong) {
      lines = DecisionLog.LENGTH_MAX;
    }
    disk.fileThread()
        .execute(() -> {
          try {
            if (tooLong) {
              file.replace(log.entries());
            } else {
              file.append(news);
            }
          } catch (IOException failure) {
            disk.errors().note();
            LOG.warn("Cannot save the decision log: {}", failure.toString());
          }
        });
  }
}
