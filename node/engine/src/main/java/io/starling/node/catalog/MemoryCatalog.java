package io.starling.node.catalog;

import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** The catalog of a node without peers or a data directory. Updates complete at once. */
public final class MemoryCatalog implements Catalog {
  private final List<Consumer<CatalogSnapshot>> listeners = new ArrayList<>();
  private volatile CatalogSnapshot snapshot = CatalogSnapshot.EMPTY;

  @Override
  public CatalogSnapshot snapshot() {
    return snapshot;
  }

  @Override
  public synchronized void watch(Consumer<CatalogSnapshot> listener) {
    listeners.add(listener);
    listener.accept(snapshot);
  }

  @Override
  public synchronized CompletableFuture<Reply> update(
      Function<CatalogSnapshot, List<CatalogChange>> edit) {
    try {
      publish(snapshot.withinLimits(edit.apply(snapshot)));
      return CompletableFuture.completedFuture(Reply.OK);
    } catch (RefusedException refused) {
      return CompletableFuture.completedFuture(Reply.failure(refused.code(), refused.text()));
    }
  }

  /** Replaces the content, and tells the listeners if it is another snapshot. */
  public synchronized void publish(CatalogSnapshot next) {
    if (!next.equals(snapshot)) {
      snapshot = next;
      listeners.forEach(listener -> listener.accept(next));
    }
  }
}
