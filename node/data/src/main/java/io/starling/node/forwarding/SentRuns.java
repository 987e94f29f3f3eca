package io.starling.node.forwarding;

import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The forwarded runs that are not expanded, in the order of their ids. Each request of a run has an
 * id of its own.
 */
final class SentRuns {
  /** Requests of a run that were sent to one node. */
  record Sent(WaitingRun requests, NodeId to, long firstId) {}

  private final int idStep;

  /** Those that are answered stay until {@link #expand}. */
  private final List<Sent> all = new ArrayList<>();

  SentRuns(int idStep) {
    this.idStep = idStep;
  }

  void add(Sent sent) {
    all.add(sent);
  }

  long idOf(Sent sent, int index) {
    return sent.firstId + (long) index * idStep;
  }

  /** The index of the request with an id; negative if that is not of this run. */
  int indexOf(Sent sent, long id) {
    long distance = id - sent.firstId;
    boolean inside = distance >= 0 && distance < (long) sent.requests.run().size() * idStep;
    return inside && (int) distance % idStep == 0 ? (int) distance / idStep : -1;
  }

  /** The run that an id belongs to; null if there is none. */
  @Nullable Sent find(long id) {
    int low = 0;
    int high = all.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (all.get(middle).firstId - id <= 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low > 0 && indexOf(all.get(low - 1), id) >= 0 ? all.get(low - 1) : null;
  }

  /** Removes the answered runs, and those that pass a test. The latter go to a consumer first. */
  void expand(Predicate<WaitingRun> old, Consumer<Sent> expand) {
    all.removeIf(sent -> {
      if (sent.requests.waiting() != 0 && old.test(sent.requests)) {
        expand.accept(sent);
      }
      return sent.requests.waiting() == 0;
    });
  }
}
