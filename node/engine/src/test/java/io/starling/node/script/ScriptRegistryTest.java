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
import io.starling.node.catalog.Section;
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
  private final ScriptRegistry here = new ScriptRegistry(this, () -> true, new SplittableRandom(1));
  private final ScriptRegistry elsewhere =
      new ScriptRegistry(this, () -> true, new SplittableRandom(2));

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

  private void load(ScriptRegistry node, String digest, int bytes) {
    var reply = node.load(digest, new byte[bytes]);
    confirmAll();
    assertEquals(Reply.OK, reply.join());
  }

  private void run(ScriptRegistry node, String digest) {
    assertTrue(node.exists(digest), digest);
    node.sourceToSend(digest);
    confirmAll();
  }

  private void confirmAll() {
    while (!confirmations.isEmpty()) {
      confirmations.removeFirst().run();
    }
  }

  @Test
  void scriptsThatNeverRanGiveWayBeforeOneThatRanLongAgo() {
    load(here, "ran", 100);
    run(elsewhere, "ran");
    for (int i = 0; i < 1_000; i++) {
      load(here, "generated" + i, 20_000);
    }

    assertTrue(here.exists("ran"));
    assertFalse(here.exists("generated0"));
    assertTrue(here.exists("generated998"));
    assertEquals(1_001, here.count() + elsewhere.dropped());
  }

  @Test
  void aScriptThatAnotherNodeKeepsRunningOutlastsThoseThatRanOnce() {
    load(here, "abandoned", 100);
    run(here, "abandoned");
    load(here, "in use", 100);
    for (int i = 0; i < 1_000; i++) {
      load(here, "generated" + i, 20_000);
      run(here, "generated" + Math.max(0, i - 3));
      run(elsewhere, "in use");
    }

    assertFalse(here.exists("abandoned"));
  }

  @Test
  void usesWriteNothingWhileNothingIsLoaded() {
    load(here, "script", 100);
    run(here, "script");

    elsewhere.sourceToSend("script");
    assertEquals(0, confirmations.size());
  }

  @Test
  void belowTheFeatureLevelNothingIsMarked() {
    ScriptRegistry old = new ScriptRegistry(this, () -> false, new SplittableRandom(3));
    load(old, "script", 100);
    run(old, "script");

    assertEquals(0, snapshot().section(Section.SCRIPT_USES).size());
  }
}
