package io.starling.node.cli.run;

import io.starling.node.text.TextTable;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** What somebody who has just started a cluster wants to know. */
final class DevText {
  private DevText() {}

  static String of(DevPlan plan, Path data, ToLongFunction<DevNode> pid, Optional<String> tlsFlag) {
    TextTable table =
        new TextTable("<NODE", ">PID", ">PORT", ">CLUSTER PORT", ">ADMIN PORT", "<LOG");
    for (DevNode node : plan.nodes()) {
      table.row(
          node.title(),
          String.valueOf(pid.applyAsLong(node)),
          String.valueOf(node.port()),
          String.valueOf(node.clusterPort()),
          String.valueOf(node.admin().port()),
          node.log().toString());
    }
    DevNode first = plan.nodes().getFirst();
    DevNode last = plan.nodes().getLast();
    return """
    Ready. Data in %s

    %s
    Open the console:       %s
    Connect to any node:    redis-cli -p %d
    Use a cluster client:   redis-cli -c -p %d
    Show cluster status:    starling status --admin %s
    Test a node failure:    kill -9 %d
    Ctrl-C stops all nodes. Run the same command to restart with the same data.
    """
        .formatted(
            data.toAbsolutePath().normalize(),
            table,
            plan.consoleUrl(tlsFlag.isPresent()),
            first.port(),
            first.clusterPort(),
            first.admin() + tlsFlag.map(flag -> " " + flag).orElse(""),
            pid.applyAsLong(last));
  }
}
