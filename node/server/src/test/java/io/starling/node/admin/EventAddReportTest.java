package io.starling.node.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.admin.EventAddReport.Timing;
import io.starling.node.admin.EventAddReport.Warning;
import io.starling.node.control.preparation.Preparation;
import java.util.List;
import org.junit.jupiter.api.Test;

class EventAddReportTest {
  private static final Timing AMPLE = new Timing(86_400, 3_600, false);

  private static EventAddReport report(Timing timing, int needed, double after, double heaviest) {
    Preparation plan =
        new Preparation(3, 1, 1 << 20, true, 40, 60, 4, needed, "cpu", 1.2, after, heaviest);
    return EventAddReport.of("added", plan, timing, 0.75);
  }

  private static List<String> codes(EventAddReport report) {
    return report.warnings().stream().map(Warning::code).toList();
  }

  @Test
  void saysWhatMovesAndHowLongThatTakes() {
    assertEquals(
        """
        added
        Expected moves: 3 primary roles and 1 copy (1.0 MiB), in about 40 s.
        Busiest node during the event: 60% CPU (120% without these moves).\
        """,
        report(AMPLE, 4, 0.6, 0.1).text());
  }

  @Test
  void warnsIfTheMovesCannotBeginInTime() {
    assertEquals(List.of(), codes(report(new Timing(60, 60, false), 4, 0.6, 0.1)));
    assertEquals(List.of("too_little_time"), codes(report(new Timing(59, 60, false), 4, 0.6, 0.1)));
    assertEquals(List.of("too_little_time"), codes(report(new Timing(60, 59, false), 4, 0.6, 0.1)));
    assertEquals(List.of("paused"), codes(report(new Timing(60, 60, true), 4, 0.6, 0.1)));
  }

  @Test
  void saysWhyANodeStaysOverloaded() {
    assertEquals(List.of("too_few_nodes"), codes(report(AMPLE, 5, 0.9, 0.1)));
    assertEquals(List.of("hot_segment"), codes(report(AMPLE, 4, 0.9, 0.9)));
    assertEquals(List.of("uneven"), codes(report(AMPLE, 4, 0.9, 0.1)));
  }
}
