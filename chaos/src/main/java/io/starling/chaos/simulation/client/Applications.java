package io.starling.chaos.simulation.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.chaos.application.Application;
import io.starling.chaos.application.ApplicationClient;
import io.starling.chaos.application.Bank;
import io.starling.chaos.application.Claims;
import io.starling.chaos.application.FencedLock;
import io.starling.chaos.application.JobQueue;
import io.starling.chaos.application.ListAppend;
import io.starling.chaos.application.PageChurn;
import io.starling.chaos.application.Swaps;
import io.starling.chaos.application.Transfers;
import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.chaos.simulation.cluster.Cluster;
import io.starling.chaos.simulation.cluster.Incidents;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The clients that run application workloads, within a segment (I17 to I20) and across segments
 * (I21, I22).
 */
public final class Applications {
  private static final int ONE_RUN_IN = 4;
  private static final int CLIENTS = 2;
  private static final int SPANNING_CLIENTS = 3;
  private static final int ONE_STALLED_STEP_IN = 100;

  /** Longer than an unprepared lock lasts. */
  private static final long STALL_NANOS_MAX = 1_500_000_000;

  /** Above the numbers of {@link Clients}. */
  private static final int FIRST_CLIENT = 12;

  private record Running(
      Invariant invariant, Application application, int clients, boolean spansSegments) {}

  private final Cluster cluster;
  private final SplittableRandom random;
  private final List<Running> running = new ArrayList<>();
  private int nextClient = FIRST_CLIENT;
  private int active;
  private long operations;
  private boolean stopped;
  private boolean layoutMayChange;

  /** Whether half of the clients use the plain port. The others address primaries and drivers. */
  private boolean connects;

  public Applications(Cluster cluster, SplittableRandom random) {
    this.cluster = cluster;
    this.random = random;
  }

  /** Adds a random subset of the workloads, perhaps none. */
  public void draw() {
    connects = true;
    perhaps(Invariant.I20, tag -> new PageChurn(tag, 8));
    perhapsSpanning(Invariant.I20, prefix -> new PageChurn(prefix, 8));
    // The other checkers would take an eviction for a loss.
    if (!cluster.character().memory().evicts()) {
      perhaps(Invariant.I17, tag -> new JobQueue(tag, random.nextInt(4, 30)));
      perhaps(Invariant.I18, FencedLock::new);
      perhaps(Invariant.I19, tag -> new Transfers(tag, 16));
      perhapsSpanning(Invariant.I21, prefix -> new ListAppend(prefix, 12));
      perhapsSpanning(Invariant.I22, prefix -> new Bank(prefix, 8));
      perhapsSpanning(Invariant.I22, Swaps::new);
      if (layoutMayChange) {
        perhapsSpanning(Invariant.I21, Claims::new);
      }
    }
    SplittableRandom stalls = random.split();
    cluster
        .stepFaults()
        .start((sender, segment, step) ->
            stalls.nextInt(ONE_STALLED_STEP_IN) == 0 ? stalls.nextLong(STALL_NANOS_MAX) : 0);
  }

  private void perhaps(Invariant invariant, Function<String, Application> application) {
    if (random.nextInt(ONE_RUN_IN) == 0) {
      running.add(
          new Running(
              invariant, application.apply("{app" + random.nextInt(1000) + "}"), CLIENTS, false));
    }
  }

  private void perhapsSpanning(Invariant invariant, Function<String, Application> application) {
    if (cluster.character().layout().segmentCount() > 1 && random.nextInt(ONE_RUN_IN) == 0) {
      addSpanning(invariant, SPANNING_CLIENTS, application);
    }
  }

  /** Adds a workload, which is given a prefix without a hash tag. */
  public void addSpanning(
      Invariant invariant, int clients, Function<String, Application> application) {
    String prefix = "app" + running.size() + "-" + random.nextInt(1000) + ":";
    running.add(new Running(invariant, application.apply(prefix), clients, true));
  }

  /** To be called before the start: no request may then rely on which keys share a segment. */
  public void expectTransfers() {
    layoutMayChange = true;
  }

  public boolean spanSegments() {
    return running.stream().anyMatch(Running::spansSegments);
  }

  public void start() {
    for (Running each : running) {

      Deque<ApplicationClient> idle =
          new ArrayDeque<>(Stream.generate(this::newClient).limit(each.clients()).toList());
      new Bursts(cluster.queue(), random.split(), () -> stopped)
          .start(once -> step(each.application(), idle, once));
    }
  }

  private ApplicationClient newClient() {
    SplittableRandom own = random.split();
    if (connects && own.nextBoolean()) {
      return new ConnectedApplicationClient(cluster, own);
    }
    return new SimulatedApplicationClient(
        new SimulatedClient(nextClient++, cluster, own), cluster, own, layoutMayChange);
  }

  private void step(Application application, Deque<ApplicationClient> idle, SplittableRandom once) {
    operations += idle.isEmpty() ? 0 : 1;
    if (cluster.incidents().happens(Incidents.Source.QUESTION) && !idle.isEmpty()) {
      ApplicationClient client = idle.remove();
      active++;
      application.step(
          client,
          once,
          () -> {
            idle.add(client);
            ended();
          });
    }
  }

  private void ended() {
    active--;
    for (Running each : running) {
      List<String> violations = each.application().violations();
      if (!violations.isEmpty()) {
        int segment =
            each.spansSegments()
                ? InvariantViolatedException.NO_SEGMENT
                : cluster
                    .character()
                    .layout()
                    .segmentOfKey(each.application().tag().getBytes(UTF_8));
        throw new InvariantViolatedException(each.invariant(), segment, violations.getFirst());
      }
    }
  }

  public void stop() {
    stopped = true;
    cluster.stepFaults().stop();
  }

  public boolean isIdle() {
    return active == 0;
  }

  public long operations() {
    return operations;
  }

  /** Reads the final states, until each read succeeds, and checks the histories; call when idle. */
  public void audit() {
    active = running.size();
    running.forEach(each -> audit(each.application(), newClient()));
  }

  private void audit(Application application, ApplicationClient client) {
    application.audit(
        client,
        succeeded -> {
          if (succeeded) {
            ended();
          } else {
            audit(application, client);
          }
        });
  }
}
