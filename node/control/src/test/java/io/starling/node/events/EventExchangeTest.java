package io.starling.node.events;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.calendar.KnownEvent;
import io.starling.forecast.calendar.SeenEffect;
import io.starling.storage.id.NodeId;
import java.util.ArrayDeque;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EventExchangeTest {
  private static final long NOW = 1_800_000_000_000L;
  private static final long HOUR = 3_600_000;
  private static final List<NodeId> NODES =
      IntStream.range(0, 5).mapToObj(i -> new NodeId(0, i)).toList();

  private final TreeMap<NodeId, EventRegistry> books = new TreeMap<>();
  private final TreeMap<NodeId, EventExchange> exchanges = new TreeMap<>();
  private final ArrayDeque<Runnable> onTheWay = new ArrayDeque<>();
  private int sent;

  EventExchangeTest() {
    for (NodeId node : NODES) {
      EventRegistry book = new EventRegistry();
      books.put(node, book);
      exchanges.put(
          node,
          new EventExchange(
              book,
              (to, message) -> {
                sent++;
                onTheWay.add(() -> exchanges.get(to).receive(node, message, NOW));
              }));
    }
  }

  private static PlannedEvent sale(long fromHours, int firstSlot, int lastSlot, long saidAt) {
    KnownEvent event =
        new KnownEvent("sale", NOW + fromHours * HOUR, NOW + (fromHours + 2) * HOUR, 3);
    return new PlannedEvent(event, firstSlot, lastSlot, false, saidAt);
  }

  private void rounds(int count) {
    for (int round = 0; round < count; round++) {
      for (NodeId node : NODES) {
        exchanges.get(node).tick(NODES.stream().filter(each -> !each.equals(node)).toList());
        while (!onTheWay.isEmpty()) {
          onTheWay.remove().run();
        }
      }
    }
  }

  @Test
  void whatTwoNodesWereToldAllKnow() {
    assertTrue(books.get(NODES.get(0)).merge(List.of(sale(1, 0, 99, NOW)), NOW));
    assertTrue(books.get(NODES.get(3)).merge(List.of(sale(5, 0, 99, NOW)), NOW));
    rounds(4);
    books.values().forEach(book -> assertEquals(2, book.of(50, 60, NOW).size()));
    sent = 0;
    rounds(1);
    assertEquals(NODES.size(), sent, "books that are equal are only compared");
  }

  @Test
  void whatWasTakenBackStaysSo() {
    books.get(NODES.get(0)).merge(List.of(sale(1, 0, 99, NOW)), NOW);
    rounds(4);
    assertEquals(1, books.get(NODES.get(2)).takeBack("sale", NOW + 1));
    rounds(4);
    books.values().forEach(book -> assertEquals(List.of(), book.of(50, 60, NOW)));
    assertFalse(books.get(NODES.get(1)).merge(List.of(sale(1, 0, 99, NOW)), NOW));
  }

  @Test
  void nodesThatWereToldOtherwiseAtTheSameMomentAgree() {
    books.get(NODES.get(0)).merge(List.of(sale(1, 0, 99, NOW)), NOW);
    books.get(NODES.get(1)).merge(List.of(sale(1, 0, 199, NOW)), NOW);
    rounds(4);
    books.values().forEach(book -> assertEquals(1, book.of(150, 160, NOW).size()));
  }

  @Test
  void fullBooksAgreeWhatToKeep() {
    for (int hour = 0; hour < 2 * EventRegistry.EVENTS_MAX; hour++) {
      books.get(NODES.get(hour % 2)).merge(List.of(sale(hour, 0, 9, NOW)), NOW);
    }
    rounds(4);
    List<PlannedEvent> kept = books.get(NODES.get(0)).all();
    assertEquals(EventRegistry.EVENTS_MAX, kept.size());
    books.values().forEach(book -> assertEquals(kept, book.all()));
  }

  @Test
  void whatOneNodeHasSeenOfAnEventAllRememberAYearLater() {
    PlannedEvent sale =
        new PlannedEvent(
            new KnownEvent("sale", NOW - 2 * HOUR, NOW, KnownEvent.UNKNOWN), 0, 99, false, NOW);
    books.get(NODES.get(0)).merge(List.of(sale), NOW);
    rounds(4);
    assertTrue(books.get(NODES.get(1)).noteSeen("sale", new SeenEffect(3, NOW)));
    assertFalse(books.get(NODES.get(1)).noteSeen("sale", new SeenEffect(4, NOW)));
    assertTrue(books.get(NODES.get(2)).noteSeen("sale", new SeenEffect(2, NOW)));
    rounds(4);
    long year = 365 * 24 * HOUR;
    for (EventRegistry book : books.values()) {
      KnownEvent next = new KnownEvent("sale", NOW + year, NOW + year + HOUR, KnownEvent.UNKNOWN);
      book.merge(List.of(new PlannedEvent(next, 0, 99, false, NOW + year)), NOW + year);
      assertEquals(3, book.of(50, 60, NOW + year).getLast().remembered());
    }
  }

  @Test
  void concernsOnlyTheSlotsThatWereNamed() {
    EventRegistry book = books.get(NODES.get(0));
    book.merge(List.of(sale(1, 100, 199, NOW)), NOW);
    assertEquals(List.of(), book.of(0, 99, NOW));
    assertEquals(1, book.of(64, 127, NOW).size());
    assertEquals(List.of(), book.of(200, 300, NOW));
  }

  @Test
  void hasNoMoreThanItSays() {
    EventRegistry book = books.get(NODES.get(0));
    for (int hour = 0; hour <= EventRegistry.EVENTS_MAX; hour++) {
      boolean _ = book.merge(List.of(sale(hour, 0, 9, NOW)), NOW);
    }
    assertTrue(book.isFull(NOW));
    assertEquals(EventRegistry.EVENTS_MAX, book.all().size());
  }

  @Test
  void thoseThatWereTakenBackMakeRoom() {
    EventRegistry book = books.get(NODES.get(0));
    for (int hour = 1; hour <= EventRegistry.EVENTS_MAX; hour++) {
      boolean _ = book.merge(List.of(sale(hour, 0, 9, NOW)), NOW);
    }
    assertTrue(book.isFull(NOW));
    assertEquals(EventRegistry.EVENTS_MAX, book.takeBack("sale", NOW));
    assertFalse(book.isFull(NOW));
    PlannedEvent next = sale(0, 0, 9, NOW + 1);
    assertTrue(book.merge(List.of(next), NOW + 1));
    assertTrue(book.all().contains(next), "though it is the earliest of all");
  }

  @Test
  void aBroadcastNeedsNoRound() {
    books.get(NODES.get(0)).merge(List.of(sale(1, 0, 99, NOW)), NOW);
    exchanges.get(NODES.get(0)).broadcast(NODES.subList(1, NODES.size()));
    onTheWay.forEach(Runnable::run);
    books.values().forEach(book -> assertEquals(1, book.all().size()));
  }
}
