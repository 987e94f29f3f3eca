package io.starling.chaos.application;

import io.starling.chaos.application.ApplicationClient.Fate;
import io.starling.chaos.application.ApplicationClient.Response;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/** A workload on the keys of one hash tag or prefix, and the record of what its clients saw. */
public abstract sealed class Application
    permits JobQueue,
        FencedLock,
        Claims,
        Transfers,
        PageChurn,
        Swaps,
        TwinCounters,
        CopiedCounter,
        Bank,
        ListAppend {
  private static final int VIOLATIONS_MAX = 10;

  /** The errors that faults can cause, or a cluster that is not finalized. */
  private static final Pattern EXPECTED_ERROR =
      Pattern.compile(
          "\\b(UNKNOWN|TRYAGAIN|CLUSTERDOWN|BUSY|NOREPLICAS|OOM|DISKFULL|LOADING|UNBLOCKED)\\b"
              + "|damaged on disk|upgrade finalize");

  final String tag;
  private final List<String> violations = new ArrayList<>();
  private final Map<Fate, Long> counts = new EnumMap<>(Fate.class);

  Application(String tag) {
    this.tag = tag;
  }

  /** Makes one request, and runs {@code done} when it has ended. */
  public abstract void step(ApplicationClient client, RandomGenerator random, Runnable done);

  /**
   * Reads the final state and checks the whole history, if the read succeeds. No step may be in
   * flight.
   */
  public abstract void audit(ApplicationClient client, Consumer<Boolean> succeeded);

  /** A key in a segment that the workload is using, for faults to aim at. */
  public String busyKey() {
    return tag;
  }

  public final String tag() {
    return tag;
  }

  public final synchronized List<String> violations() {
    return List.copyOf(violations);
  }

  public final synchronized long count(Fate fate) {
    return counts.getOrDefault(fate, 0L);
  }

  /** A callback that gives the response to {@code recorder} under this object's lock. */
  final Consumer<Response> recording(Consumer<Response> recorder, Runnable done) {
    return response -> {
      accept(response, recorder);
      done.run();
    };
  }

  final Consumer<Response> auditing(Consumer<Response> checker, Consumer<Boolean> succeeded) {
    return response -> {
      accept(response, response.isApplied() ? checker : failed -> {});
      succeeded.accept(response.isApplied());
    };
  }

  private synchronized void accept(Response response, Consumer<Response> recorder) {
    counts.merge(response.fate(), 1L, Long::sum);
    if (isUnexpected(response)) {
      violated("unexpected reply " + response.values());
    } else {
      recorder.accept(response);
    }
  }

  /** Whether a response holds an error that no fault explains. */
  public static boolean isUnexpected(Response response) {
    return response.values().stream()
        .filter(value -> value.startsWith(Response.ERROR))
        .anyMatch(error -> response.isApplied() || !EXPECTED_ERROR.matcher(error).find());
  }

  final synchronized void violated(String what) {
    if (violations.size() < VIOLATIONS_MAX) {
      violations.add(tag + ": " + what);
    }
  }
}
