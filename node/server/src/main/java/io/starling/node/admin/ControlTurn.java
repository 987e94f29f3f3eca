package io.starling.node.admin;

import io.starling.node.admin.AdminAction.Outcome;
import io.starling.node.admin.AdminAction.Outcome.Refused;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Has actions of operators done in the control thread. */
public record ControlTurn(ExecutorService control) {
  /** Less than those who ask wait for an answer. */
  private static final long SECONDS_MAX = 4;

  public AdminAction of(Function<Map<String, String>, Outcome> action) {
    return parameters -> {
      Future<Outcome> turn = control.submit(() -> action.apply(parameters));
      try {
        return turn.get(SECONDS_MAX, TimeUnit.SECONDS);
      } catch (TimeoutException e) {
        boolean _ = turn.cancel(/* mayInterruptIfRunning= */ false);
        return new Refused("timed out because the node is busy; the action may still be applied");
      } catch (ExecutionException e) {
        return new Refused("the action failed: " + e.getCause());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return new Refused("the node is stopping");
      }
    };
  }
}
