package io.starling.node.controlloop;

import io.starling.gossip.transport.PeerTransport;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.node.controlloop.HistoryFile.Loaded;
import io.starling.node.disk.DataDisk;
import io.starling.node.history.HistoryExchange;
import io.starling.node.history.HistoryPart;
import io.starling.node.history.LoadHistoryStore;
import io.starling.node.wire.HistoryMessageCodec;
import io.starling.node.wire.PeerKind;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Persists the load history and exchanges it with the other replicas of each segment. An I/O error
 * is logged and loses only history.
 */
final class HistoryService {
  private static final Logger LOG = LoggerFactory.getLogger(HistoryService.class);
  private static final long SAVED_EVERY_MILLIS = 60_000;

  private final PeerTransport transport;
  private final InstantSource clock;
  private final KnownConfigurations configurations;
  private final LoadHistoryStore book;
  private final HistoryFile file;
  private final DataDisk disk;
  private final Executor control;
  private final HistoryExchange exchange;
  private long savedAtMillis;
  private boolean loaded;

  HistoryService(
      LoadHistoryStore book,
      DataDisk disk,
      Executor control,
      PeerTransport transport,
      KnownConfigurations configurations,
      InstantSource clock) {
    this.clock = clock;
    this.transport = transport;
    this.configurations = configurations;
    this.book = book;
    this.file = new HistoryFile(disk.historyPath());
    this.disk = disk;
    this.control = control;
    this.exchange =
        new HistoryExchange(
            disk.nodeId(),
            book,
            (to, message) ->
                PeerMessages.send(
                    transport, to, PeerKind.HISTORY, HistoryMessageCodec.encode(message)));
  }

  /** Takes up what an earlier process has kept, and listens to the others; any thread. */
  void begin() {
    PeerMessages.listen(
        transport,
        PeerKind.HISTORY,
        control,
        (from, bytes) -> exchange.receive(from, HistoryMessageCodec.decode(bytes), clock.millis()));
    disk.fileThread()
        .execute(() -> {
          try {
            Loaded found = file.load();
            control.execute(() -> resume(found));
          } catch (IOException unreadable) {
            disk.errors().note();
            LOG.warn("Cannot read the load history; starting with an empty one", unreadable);
            control.execute(() -> resume(new Loaded(List.of(), false)));
          }
        });
  }

  private void resume(Loaded found) {
    long now = clock.millis();
    boolean whole = !found.damaged();
    for (HistoryPart part : found.parts()) {
      whole &= isTaken(part, now);
    }
    if (!whole) {
      LOG.warn("Discarded a damaged part of the load history");
    }
    savedAtMillis = now;
    loaded = true;
  }

  private boolean isTaken(HistoryPart part, long nowMillis) {
    try {
      book.merge(part, nowMillis);
      return true;
    } catch (IllegalArgumentException malformed) {
      return false;
    }
  }

  /** Requests missing history and saves new samples. Called once a second. */
  void run(long now) {
    if (loaded) {
      exchange.tick(configurations.all(), now);
      saveIfDue(now);
    }
  }

  /** A disk that is short of room is left to the writes of clients. */
  private void saveIfDue(long nowMillis) {
    if (Math.abs(nowMillis - savedAtMillis) < SAVED_EVERY_MILLIS || disk.freeBytes() == 0) {
      return;
    }
    boolean all = file.wantsAll();
    List<HistoryPart> parts = all ? book.all() : book.news(savedAtMillis);
    savedAtMillis = nowMillis;
    disk.fileThread()
        .execute(() -> {
          try {
            if (all) {
              file.replace(parts);
            } else {
              file.append(parts);
            }
          } catch (IOException failure) {
            disk.errors().note();
            LOG.warn("Cannot save the load history: {}", failure.toString());
          }
        });
  }
}
