package io.starling.node.command.observe;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.argument.RefusedException;
import io.starling.storage.entry.Key;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WatchTableTest {
  private static final DatabaseKey KEY = new DatabaseKey(1, Key.of("k"));

  private long now;
  private final WatchTable table = new WatchTable(1, () -> now);

  private static String watch(WatchTable in) {
    String token = in.open();
    in.extend(token, Map.of(KEY, true));
    return token;
  }

  @Test
  void onlyARenewedRegistrationOutlivesItsLease() {
    String renewed = watch(table);
    String forgotten = watch(table);
    now = WatchTable.LEASE.toNanos();
    table.tick();
    assertTrue(table.extend(renewed, Map.of()));
    now++;
    table.tick();
    assertTrue(table.isIntact(renewed, key -> true));
    assertFalse(table.extend(forgotten, Map.of()));
    assertFalse(table.isIntact(forgotten, key -> true));
  }

  @Test
  void aKeyThatVanishedUnreportedAborts() {
    assertFalse(table.isIntact(watch(table), key -> false));
  }

  @Test
  void aTokenMeansNothingInAnotherEpoch() {
    WatchTable next = new WatchTable(2, () -> now);
    watch(next);
    assertFalse(next.isIntact(watch(table), key -> true));
  }

  @Test
  void aFullTableRefusesTheNewcomerOnly() {
    String first = watch(table);
    DatabaseKey huge = new DatabaseKey(0, Key.of(new byte[(int) WatchTable.BYTES_MAX]));
    assertThrows(RefusedException.class, () -> table.extend(table.open(), Map.of(huge, false)));
    assertTrue(table.isIntact(first, key -> true));
    assertTrue(table.isIntact(watch(table), key -> true));
  }
}
