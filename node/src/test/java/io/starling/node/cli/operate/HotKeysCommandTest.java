package io.starling.node.cli.operate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.admin.ExpenseReport;
import io.starling.node.admin.ExpenseReport.Expense;
import io.starling.node.admin.HotKeysReport;
import io.starling.node.admin.HotKeysReport.HotKeyReport;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class HotKeysCommandTest {
  private static final HotKeysReport ONE =
      new HotKeysReport(
          "1".repeat(32),
          List.of(
              new HotKeyReport("user:1", 7, 900, 100, 1_000, 0.5),
              new HotKeyReport("user:2", 8, 0, 100, 1_000, 0.01)),
          null);
  private static final HotKeysReport TWO =
      new HotKeysReport(
          "2".repeat(32),
          List.of(
              new HotKeyReport("sale", 9, 12_000, 0, 10, 0.926),
              new HotKeyReport("cart", 9, 400, 0, 200, 0.03)),
          null);

  @Test
  void showsTheHottestOfAllNodesFirst() {
    assertEquals(
        """
        KEY     SEGMENT  NODE      READS/S  WRITES/S  SHARE  TREND
        sale          9  22222222   12.0 k         0    93%  new
        user:1        7  11111111      900       100    50%  steady
        cart          9  22222222      400         0     3%  rising
        """,
        HotKeysCommand.text(List.of(ONE, TWO), 3));
  }

  @Test
  void addsUpAKeyThatSeveralNodesServe() {
    HotKeysReport backup =
        new HotKeysReport(
            "3".repeat(32),
            List.of(
                new HotKeyReport("user:1", 7, 14_000, 0, 13_000, 0.8),
                new HotKeyReport("sale", 9, 1_000, 0, 30_000, 0.1)),
            null);

    assertEquals(
        """
        KEY     SEGMENT  NODE               READS/S  WRITES/S  SHARE  TREND
        user:1        7  33333333,11111111   14.9 k       100    80%  steady
        sale          9  22222222,33333333   13.0 k         0    93%  falling
        cart          9  22222222               400         0     3%  rising
        """,
        HotKeysCommand.text(List.of(ONE, TWO, backup), 3));
  }

  @Test
  void saysSoIfThereIsNone() {
    assertEquals(
        "No key is used more than a few times a second.\n", HotKeysCommand.text(List.of(), 3));
  }

  @Test
  void isReadAsItWasWritten() throws IOException {
    assertEquals(ONE, HotKeysReport.read(ONE.toJson()));
  }

  @Test
  void addsUpWhatIsExpensiveAtSeveralNodes() throws IOException {
    List<Expense> commands = List.of(new Expense("zrange", 30), new Expense("eval", 40));
    ExpenseReport first = new ExpenseReport(commands, List.of(), List.of());
    ExpenseReport second = new ExpenseReport(commands.subList(0, 1), List.of(), List.of());
    List<HotKeysReport> reports =
        List.of(
            new HotKeysReport("1", List.of(), first),
            HotKeysReport.read(new HotKeysReport("2", List.of(), second).toJson()),
            HotKeysReport.read("{\"node\": \"of release 0.4.0\", \"keys\": []}"));

    assertEquals(
        """
        No key is used more than a few times a second.

        EXPENSIVE COMMAND  CPU MS/S
        zrange                60.00
        eval                  40.00
        """,
        HotKeysCommand.text(reports, 3));
  }
}
