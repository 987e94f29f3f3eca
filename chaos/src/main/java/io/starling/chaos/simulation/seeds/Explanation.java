package io.starling.chaos.simulation.seeds;

import io.starling.chaos.simulation.RunReport;
import io.starling.chaos.simulation.RunSetup;
import io.starling.chaos.simulation.Simulation;
import io.starling.chaos.simulation.check.Trace.Detail;
import io.starling.chaos.simulation.seeds.Minimiser.Minimum;
import java.io.PrintWriter;

/**
 * Tells how a seed came to fail, or how it went.
 *
 * @param minimise leaves out first what is not needed for it
 * @param trace tells what was done to the cluster, and what nodes made of it
 * @param steps tells every message as well
 */
record Explanation(boolean minimise, boolean trace, boolean steps, PrintWriter out) {
  void explain(RunSetup told) {
    RunSetup setup = told;
    RunReport first = minimise ? Simulation.run(told) : null;
    if (first != null && first.failure() != null) {
      Minimum minimum = new Minimiser(told, first).minimise();
      setup = minimum.setup();
      out.printf(
          "seed %d still fails with %,d of its %,d injected events (minimised in %,d runs)%n",
          setup.seed(), minimum.incidents(), minimum.incidentsBefore(), minimum.runs());
    }
    if (trace || steps) {
      RunReport report = Simulation.run(setup.traced(steps ? Detail.MESSAGES : Detail.EVENTS));
      RunReport.Failure failure = report.failure();
      if (failure == null) {
        out.printf("seed %d (passed):%n", setup.seed());
        report.trace().forEach(out::println);
      } else {
        out.printf("seed %d, before %s:%n", setup.seed(), failure.invariant());
        report.trace().forEach(out::println);
        out.printf("%s%n", failure.what());
      }
    }
    out.flush();
  }
}
