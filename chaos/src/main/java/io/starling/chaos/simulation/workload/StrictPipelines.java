package io.starling.chaos.simulation.workload;

import io.starling.chaos.application.ApplicationClient.Response;
import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.Observation;
import io.starling.chaos.simulation.connection.SimulatedConnection;
import io.starling.node.routing.Ordering;
import java.util.List;
import java.util.SplittableRandom;

/**
 * With strict ordering, one pipeline sets two keys while another reads them in reverse order. Who
 * sees the second also sees the first (I28).
 */
final class StrictPipelines extends ConnectionWorkload {

  StrictPipelines(Setup setup) {
    super(setup);
  }

  @Override
  Ordering ordering() {
    return Ordering.STRICT;
  }

  @Override
  void step(SimulatedConnection writer, SplittableRandom random, Runnable done) {
    String first = newKey();
    String second = newKey();
    List<String> writes = List.of("SET " + first + " 1", "SET " + second + " 1");
    List<String> reads = List.of("GET " + second, "GET " + first, "GET " + second, "GET " + first);
    Race race =
        new Race((written, read) -> {
          for (int i = 0; i < read.size() && written.getFirst().isApplied(); i += 2) {
            check(writes, read.get(i), read.get(i + 1));
          }
          writer.pipeline(List.of("DEL " + first, "DEL " + second), deleted -> done.run());
        });
    writer.pipeline(writes, race::written);
    connect(random).pipeline(reads, race::read);
  }

  private void check(List<String> writes, Response second, Response first) {
    if (hasValue(second) && first.isApplied()) {
      if (!hasValue(first)) {
        throw violation(
            Invariant.I28, "of the pipeline " + writes + ", a reader saw only the second write");
      }
      observed(Observation.STRICT_PIPELINE_READ);
    }
  }
}
