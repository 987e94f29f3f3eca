package io.starling.chaos.simulation.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.chaos.application.Application;
import io.starling.chaos.application.ApplicationClient.Fate;
import io.starling.chaos.application.ApplicationClient.Response;
import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.chaos.simulation.client.Responses;
import io.starling.chaos.simulation.cluster.Cluster;
import io.starling.chaos.simulation.cluster.NodeProcess;
import io.starling.chaos.simulation.world.EventQueue;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.Ordering;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A client with one pipeline in flight. It connects to any node, and to another now and then. It
 * has no timeout: a node that lives must answer. If the node dies, the outcome of all unanswered
 * commands is unknown.
 */
public final class SimulatedConnection {

  /** No other kind of client uses or flushes this database, or the next three. */
  public static final int DATABASE = 5;

  /** What a client selects when it connects. */
  public record Options(Ordering ordering, int database) {}

  private static final long WAY_NANOS_MAX = 500_000;
  private static final long GAP_NANOS_MAX = 200_000;
  private static final long RESET_NOTICED_NANOS = 250_000_000;
  private static final int PIPELINES_A_CONNECTION = 20;

  private final Cluster cluster;
  private final EventQueue queue;
  private final Options options;
  private final RandomGenerator random;
  private final LongSupplier ids;
  private @Nullable PortConnection port;
  private @Nullable Pipeline open;
  private @Nullable Runnable onBlocked;

  /**
   * @param ids rising numbers that no other client of the run uses
   */
  public SimulatedConnection(
      Cluster cluster, Options options, RandomGenerator random, LongSupplier ids) {
    this.options = options;
    this.cluster = cluster;
    this.queue = cluster.queue();
    this.random = random;
    this.ids = ids;
  }

  /** Sends one command. Spaces separate its words. */
  public void send(String command, Consumer<Response> then) {
    pipeline(List.of(command), responses -> then.accept(responses.getFirst()));
  }

  /** Sends commands without waiting in between, and calls back with a response for each. */
  public void pipeline(List<String> commands, Consumer<List<Response>> then) {
    start(commands.stream().map(command -> List.of(command.split(" "))).toList(), then);
  }

  /** Sends one command whose words may hold spaces. */
  public void call(List<String> words, Consumer<Response> then) {
    start(List.of(words), responses -> then.accept(responses.getFirst()));
  }

  /** Pipelines a transaction, and calls back with the response to its EXEC. */
  public void transaction(List<String> commands, Consumer<Response> then) {
    pipeline(multi(commands), responses -> then.accept(responses.getLast()));
  }

  /** The commands between MULTI and EXEC. */
  public static List<String> multi(List<String> commands) {
    return Stream.of(List.of("MULTI"), commands, List.of("EXEC")).flatMap(List::stream).toList();
  }

  /**
   * Sends a blocking command.
   *
   * @param whenBlocked runs if the command begins to wait, which real clients see in CLIENT LIST
   * @param then takes the response, and whether {@code whenBlocked} has run
   */
  public void block(String command, Runnable whenBlocked, BiConsumer<Response, Boolean> then) {
    onBlocked = whenBlocked;
    send(
        command,
        response -> {
          boolean blocked = onBlocked == null;
          onBlocked = null;
          then.accept(response, blocked);
        });
  }

  private void blocked() {
    Runnable listener = onBlocked;
    if (listener != null) {
      onBlocked = null;
      queue.after(way(), listener);
    }
  }

  private void start(List<List<String>> commands, Consumer<List<Response>> then) {
    if (open != null) {
      throw new IllegalStateException("a pipeline is in flight: " + open.commands);
    }
    if (port == null || !port.isAlive() || random.nextInt(PIPELINES_A_CONNECTION) == 0) {
      NodeProcess process =
          cluster.machines().get(random.nextInt(cluster.machines().size())).process();
      port =
          process == null
              ? null
              : new PortConnection(new PortNode(cluster, process), options, ids, this::blocked);
    }
    Pipeline pipeline = new Pipeline(commands, then);
    open = pipeline;
    if (port == null) {
      queue.after(way(), () -> pipeline.endWith(Fate.NOT_APPLIED));
    } else {
      pipeline.sendTo(port);
    }
  }

  private long way() {
    return 1 + random.nextLong(WAY_NANOS_MAX);
  }

  private final class Pipeline {
    private final List<List<String>> commands;
    private final Consumer<List<Response>> then;
    private final List<Response> responses = new ArrayList<>();
    private final long sentNanos = queue.nowNanos();

    Pipeline(List<List<String>> commands, Consumer<List<Response>> then) {
      this.commands = commands;
      this.then = then;
    }

    /** Most commands arrive in one packet with the one before. */
    void sendTo(PortConnection node) {
      long back = way();
      long delay = way();
      for (List<String> command : commands) {
        List<byte[]> words = command.stream().map(word -> word.getBytes(UTF_8)).toList();
        queue.after(
            delay, () -> node.receive(words, reply -> queue.after(back, () -> answered(reply))));
        delay += random.nextInt(4) == 0 ? random.nextLong(GAP_NANOS_MAX) : 0;
      }
      watch(node);
    }

    private void watch(PortConnection node) {
      queue.after(
          RESET_NOTICED_NANOS,
          () -> {
            if (open == this && node.isAlive()) {
              watch(node);
            } else {
              endWith(Fate.UNKNOWN);
            }
          });
    }

    private void answered(Reply reply) {
      if (open == this) {
        Response response = Responses.of(reply, sentNanos, queue.nowNanos());
        if (Application.isUnexpected(response)) {
          throw new IllegalStateException(
              commands.get(responses.size()) + " got the unexpected reply " + response.values());
        }
        add(response);
      }
    }

    void endWith(Fate fate) {
      while (open == this) {
        add(new Response(fate, List.of(), sentNanos, queue.nowNanos()));
      }
    }

    private void add(Response response) {
      List<String> command = commands.get(responses.size());
      cluster
          .witness()
          .trace()
          .incident(
              queue.nowNanos(),
              InvariantViolatedException.NO_SEGMENT,
              () ->
                  command.toString().replace('\n', ' ')
                      + " -> "
                      + response.fate()
                      + " "
                      + response.values());
      responses.add(response);
      if (responses.size() == commands.size()) {
        open = null;
        then.accept(responses);
      }
    }
  }
}
