package io.starling.node.controlloop;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.starling.gossip.transport.MessageKind;
import io.starling.gossip.transport.PeerTransport;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.node.controlloop.HistoryFile.Loaded;
import io.starling.node.disk.DataDisk;
import io.starling.node.history.HistoryExchange;
import io.starling.node.history.HistoryPart;
import io.starling.node.history.LoadHistoryStore;
import io.starling.node.history.NodeReading;
import io.starling.node.wire.HistoryMessageCodec;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps on disk what this node remembers of load and of itself, and talks about load with the other
 * members of its segments. A failure costs a line in the log, and what was not kept.
 *
 * <p>Thread rule: the control thread.
 */
public final class HistoryService {
  private static final Logger LOG = LoggerFactory.getLogger(HistoryService.class);
  private static final int KIND = MessageKind.FIRST_FREE + 5;
  private static final long SAVED_EVERY_MILLIS = 60_000;

  private final PeerTransport transport;
  private final KnownConfigurations configurations;
  private final LoadHistoryStore book;
  private final HistoryFile file;
  private final DataDisk disk;
  private final Executor control;
  private final HistoryExchange exchange;
  private long savedAtMillis;
  private boolean loaded;

  public HistoryService(
      LoadHistoryStore book,
      DataDisk disk,
      Executor control,
      PeerTransport transport,
      KnownConfigurations configurations) {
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
            (to, message) -> {
              byte[] bytes = HistoryMessageCodec.encode(message);
              boolean unused = transport.send(to, KIND, (ByteBuf out) -> out.writeBytes(bytes));
            });
  }

  /** Takes up what an earlier process has kept, and listens to the others; any thread. */
  public void begin() {
    transport.onMessage(
        KIND,
        (kind, from, payload) -> {
          byte[] bytes = ByteBufUtil.getBytes(payload);
          control.execute(() -> receive(from, bytes));
        });
    disk.fileThread()
        .execute(
            () -> {
              try {
                Loaded found = file.load();
                control.execute(() -> resume(found));
              } catch (IOException unreadable) {
                disk.errors().note();
                LOG.warn("the history of load begins anew", unreadable);
                control.execute(() -> resume(new Loaded(List.of(), false)));
              }
            });
  }

  private void resume(Loaded found) {
    long now = System.currentTimeMillis();
    boolean whole = !found.damaged();
    for (HistoryPart part : found.parts()) {
      whole &= isTaken(part, now);
    }
    if (!whole) {
      LOG.warn("the history of load is damaged: a part of it begins anew");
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

  private void receive(NodeId from, byte[] bytes) {
    try {
      exchange.receive(from, HistoryMessageCodec.decode(bytes), System.currentTimeMillis());
    } catch (IllegalArgumentException malformed) {
      LOG.warn("dropped a message of {}: {}", from, malformed.getMessage());
    }
  }

  /** Takes note of how the node is, asks the others, and saves what is new; once a second. */
  public void run(NodeReading reading) {
    long now = reading.atMillis();
    book.observed(reading);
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
        .execute(
            () -> {
              try {
                if (all) {
                  file.replace(parts);
                } else {
                  file.append(parts);
                }
              } catch (IOException failure) {
                disk.errors().note();
                LOG.warn("the history of load was not saved: {}", failure.toString());
              }
            });
  }
}
