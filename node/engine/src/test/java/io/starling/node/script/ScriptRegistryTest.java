package io.starling.node.script;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.catalog.Catalog;
import io.starling.node.catalog.CatalogChange;
import io.starling.node.catalog.CatalogSnapshot;
import io.starling.node.catalog.MemoryCatalog;
import io.starling.node.command.Words;
import io.starling.node.command.reply.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class ScriptRegistryTest implements Catalog {
  private static final byte[] SOURCE = Words.bytes("return 1");

  private final MemoryCatalog content = new MemoryCatalog();
  private final List<Runnable> confirmations = new ArrayList<>();
  private final ScriptRegistry here = new ScriptRegistry(this, new SplittableRandom(1));
  private final ScriptRegistry elsewhere = new ScriptRegistry(this, new SplittableRandom(2));

  @Override
  public CatalogSnapshot snapshot() {
    return content.snapshot();
  }

  @Override
  public void watch(Consumer<CatalogSnapshot> listener) {
    content.watch(listener);
  }

  @Override
  public CompletableFuture<Reply> update(Function<CatalogSnapshot, List<CatalogChange>> edit) {
    Reply reply = content.update(edit).join();
    CompletableFuture<Reply> confirmed = new CompletableFuture<>();
    confirmations.add(() -> confirmed.complete(reply));
    return confirmed;
  }

  @Test
  void theSourceIsSentUntilItsOneCatalogWriteIsConfirmed() {
    String digest = here.remember(SOURCE);
    assertEquals(0, confirmations.size());
    assertArrayEquals(SOURCE, here.sourceToSend(digest));
    assertArrayEquals(SOURCE, here.sourceToSend(digest));
    confirmations.getFirst().run();
    assertNull(here.sourceToSend(digest));
    assertEquals(1, confirmations.size());
    assertTrue(elsewhere.exists(digest));
  }

  @Test
  void aScriptKeepsWorkingIfTheCatalogHasNoRoomForIt() {
    for (int i = 0; i < 4; i++) {
      here.load("large" + i, new byte[1 << 20]);
    }
    String digest = here.remember(SOURCE);
    here.sourceToSend(digest);
    confirmations.forEach(Runnable::run);
    assertArrayEquals(SOURCE, here.sourceToSend(digest));
    assertFalse(elsewhere.exists(digest));
  }

  @Test
  void everyFlushReachesTheSourcesOfOtherNodes() {
    for (int i = 0; i < 2; i++) {
      String digest = here.remember(SOURCE);
      elsewhere.flush();
      assertFalse(here.exists(digest));
      assertEquals(0, here.count());
    }
  }

  @Test
  void generatedScriptsDisplaceOnlyUnusedOnes() {
    String unused = here.remember(Words.bytes("return 2"));
    String used = here.remember(SOURCE);
    for (int i = 0; i < 17_000; i++) {
      here.remember(Words.bytes("return -" + i));
      assertTrue(here.exists(used));
    }
    assertFalse(here.exists(unused));
  }
}
