package io.starling.node.events;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.calendar.KnownEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class RepetitionTest {
  private static final long CHRISTMAS = at("2026-12-24T12:00:00Z");
  private static final long DAY = Duration.ofDays(1).toMillis();

  private final EventRegistry book = new EventRegistry();

  private static long at(String time) {
    return Instant.parse(time).toEpochMilli();
  }

  private void announce(Repetition repetition, long lasts) {
    KnownEvent event = new KnownEvent("party", CHRISTMAS, CHRISTMAS + lasts, 2);
    PlannedEvent planned = new PlannedEvent(event, repetition, 0, 9, false, CHRISTMAS, null);
    assertTrue(book.merge(List.of(planned), CHRISTMAS));
  }

  private List<Long> beginnings(String now) {
    return book.of(0, 9, at(now)).stream().map(KnownEvent::fromMillis).toList();
  }

  @Test
  void aHolidayComesAgainOnTheSameDayOfEachYear() {
    announce(Repetition.YEARLY, 2 * DAY);
    assertEquals(List.of(CHRISTMAS), beginnings("2026-12-01T00:00:00Z"));
    assertEquals(List.of(), beginnings("2027-07-01T00:00:00Z"));
    assertEquals(List.of(at("2028-12-24T12:00:00Z")), beginnings("2028-12-01T00:00:00Z"));
    assertEquals(List.of(at("2030-12-24T12:00:00Z")), beginnings("2031-01-20T00:00:00Z"));
  }

  @Test
  void whatComesEachWeekIsToldForEightWeeksBeforeAndAfter() {
    announce(Repetition.WEEKLY, DAY);
    List<Long> told = beginnings("2027-12-24T00:00:00Z");
    assertEquals(16, told.size());
    for (long begin : told) {
      assertEquals(0, (begin - CHRISTMAS) % (7 * DAY));
    }
  }

  @Test
  void whatComesAgainIsNeverOverAndCanBeTakenBack() {
    announce(Repetition.DAILY, DAY / 24);
    long later = at("2029-03-01T00:00:00Z");
    assertEquals(1, book.takeBack("party", later));
    assertEquals(List.of(), book.of(0, 9, later));
  }

  @Test
  void refusesWhatWouldComeAgainBeforeItIsOver() {
    assertThrows(IllegalArgumentException.class, () -> announce(Repetition.DAILY, 2 * DAY));
  }
}
