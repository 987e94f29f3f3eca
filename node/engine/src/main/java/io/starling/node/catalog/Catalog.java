package io.starling.node.catalog;

import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** A map of (section, name) to bytes that every node holds. No method blocks. */
public interface Catalog {
  /** Costs one volatile read. */
  CatalogSnapshot snapshot();

  /**
   * Calls the listener now, and after each change but before that is acknowledged. Calls never
   * overlap, and come from any thread.
   */
  void watch(Consumer<CatalogSnapshot> listener);

  /**
   * Applies the changes that {@code edit} derives from the current content, all at once. The edits
   * of one node run one at a time, in order, on any thread. An edit may throw a {@link
   * RefusedException}.
   *
   * @return completes on any thread, never exceptionally: with {@link Reply#OK} once the connected
   *     nodes have the changes, or with a {@link Reply.Failure}. Only UNKNOWN means that they may
   *     have been applied.
   */
  CompletableFuture<Reply> update(Function<CatalogSnapshot, List<CatalogChange>> edit);

  default CompletableFuture<Reply> put(Section section, String name, byte[] value) {
    return update(current -> List.of(new CatalogChange.Put(section, name, value)));
  }

  default CompletableFuture<Reply> delete(Section section, String name) {
    return update(current -> List.of(new CatalogChange.Delete(section, name)));
  }

  default CompletableFuture<Reply> clear(Section section) {
    return update(current -> List.of(new CatalogChange.Clear(section)));
  }
}
