package io.starling.node.transaction.evaluation;

import io.starling.node.command.Command;
import io.starling.node.command.ScriptStatistics;
import io.starling.node.command.reply.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Keeps a script's counts until its evaluation is known to be the last. Durations are not kept. */
final class DeferredStatistics implements ScriptStatistics {
  private final List<Consumer<ScriptStatistics>> events = new ArrayList<>();

  @Override
  public void evaluated(Command command, boolean failed) {
    events.add(
        target -> {
          target.started();
          target.evaluated(command, failed);
        });
  }

  @Override
  public void rejected(Command command) {
    events.add(target -> target.rejected(command));
  }

  @Override
  public void handled(ErrorCode error) {
    events.add(target -> target.handled(error));
  }

  void addTo(ScriptStatistics target) {
    events.forEach(event -> event.accept(target));
  }
}
