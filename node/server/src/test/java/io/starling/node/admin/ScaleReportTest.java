package io.starling.node.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.starling.node.json.Json;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class ScaleReportTest {
  @Test
  void readsTheAdviceOfAReleaseWithoutAFillTime() throws IOException {
    String json =
        """
        {"nodes":3,"wanted":4,"needed":4,"reason":"load","explanation":"current load",
         "resource":"cpu","replicas":3,"leadSeconds":900,"scaleInDelaySeconds":300,
         "maintenance":[],"needs":[]}
        """;
    ScaleReport advice = Json.read(ScaleReport.class, json);
    assertEquals(4, advice.wanted());
    assertNull(advice.fillSeconds());
  }
}
