package io.starling.node.cli.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OrderLedgerTest {
  private final OrderLedger ledger = new OrderLedger();
  private final Map<String, String> entries = new HashMap<>();

  @Test
  void passesWhenEveryAcknowledgedOrderIsRead() {
    writeThree();
    assertEquals(
        new Check(true, "read back all 3 acknowledged orders; none is lost."),
        ledger.readBack(this::serve));
  }

  @Test
  void aLostWriteFailsTheWholeDemo() {
    writeThree();
    entries.remove("order:3");
    StringWriter out = new StringWriter();
    Narrator narrator = new Narrator(new PrintWriter(out));
    narrator.report(ledger.readBack(this::serve));
    narrator.report(new Check(true, "a later check"));
    assertFalse(narrator.summarise());
    assertTrue(out.toString().contains("FAILED: 1 of 3 acknowledged orders"), out.toString());
  }

  @Test
  void failsOnAnotherOrdersValue() {
    writeThree();
    entries.put("order:1", entries.get("order:2"));
    assertFalse(ledger.readBack(this::serve).passed());
  }

  @Test
  void failsWhenOrdersCannotBeRead() {
    writeThree();
    assertFalse(ledger.readBack(OrderLedgerTest::refuse).passed());
  }

  @Test
  void failsWhenNothingWasAcknowledged() {
    assertFalse(ledger.write(OrderLedgerTest::refuse));
    assertFalse(ledger.readBack(this::serve).passed());
  }

  @Test
  void anUnacknowledgedOrderMayBeAbsent() {
    assertFalse(ledger.write(OrderLedgerTest::refuse));
    writeThree();
    assertTrue(ledger.readBack(this::serve).passed());
  }

  private void writeThree() {
    for (int i = 0; i < 3; i++) {
      assertTrue(ledger.write(this::serve));
    }
  }

  private Optional<String> serve(String... words) {
    if (words[0].equals("SET")) {
      entries.put(words[1], words[2]);
      return Optional.of("OK");
    }
    return Optional.ofNullable(entries.get(words[1]));
  }

  private static Optional<String> refuse(String... words) throws IOException {
    throw new IOException(words[0] + " failed: CLUSTERDOWN");
  }
}
