package io.starling.chaos.simulation.connection;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.starling.chaos.application.Application;
import io.starling.chaos.application.ApplicationClient.Fate;
import io.starling.chaos.application.ApplicationClient.Response;
import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.chaos.simulation.cluster.Cluster;
import io.starling.chaos.simulation.cluster.Machine;
import io.starling.chaos.simulation.cluster.NodeProcess;
import io.starling.chaos.simulation.world.EventQueue;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.routing.Ordering;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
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
  public record Options(Ordering ordering, int database, boolean anyCopy) {
    public Options(Ordering ordering, int database) {
      this(ordering, database, /* anyCopy= */ false);
    }
  }

  private static final long WAY_NANOS_MAX = 500_000;
  private static final long GAP_NANOS_MAX = 200_000;
  private static final long RESET_NOTICED_NANOS = 250_000_000;
  private static final long BLOCKED_POLL_NANOS = 2_000_000;
  private static final int PIPELINES_A_CONNECTION = 20;

  private final Cluster cluster;
  private final EventQueue queue;
  private final Options options;
  private final RandomGenerator random;
  private @Nullable SimulatedSocket socket;
  private @Nullable Pipeline open;
  private @Nullable Runnable onBlocked;
  private @Nullable Consumer<List<String>> onPush;

  private boolean sticky;
  private int sockets;

  /** The replies that are still to come to what the client sent when it connected. */
  private int greetings;

  public SimulatedConnection(Cluster cluster, Options options, RandomGenerator random) {
    this.options = options;
    this.cluster = cluster;
    this.queue = cluster.queue();
    this.random = random;
  }

  /** Has every running process take part in pub/sub. */
  public static void startPubSub(Cluster cluster) {
    cluster.machines().stream()
        .map(Machine::process)
        .filter(Objects::nonNull)
        .forEach(process -> SimulatedPort.of(cluster, process).startPubSub());
  }

  /** It connects to another node only when it must. */
  public void stayWithNode() {
    sticky = true;
  }

  /** Makes it speak RESP3, and stay with its first node. It must not have connected yet. */
  public void receivePushes(Consumer<List<String>> listener) {
    onPush = listener;
  }

  /** The process that it is connected to; null if it is not, or no longer. */
  public @Nullable NodeProcess process() {
    return socket != null && socket.isOpen() ? socket.process() : null;
  }

  /** Whether a segment was unavailable to its node for long enough that a pop may skip it. */
  public boolean mayHaveSkippedSegment(Response pop) {
    return socket != null && socket.delays().excusesSkipSince(pop.sentNanos());
  }

  public void close() {
    if (socket != null) {
      socket.close();
    }
  }

  /** Sends one command. Spaces separate its words. */
  public void send(String command, Consumer<Response> then) {
    pipeline(List.of(command), responses -> then.accept(responses.getFirst()));
  }

  /** Sends commands without waiting in between, and calls back with a response for each. */
  public void pipeline(List<String> commands, Consumer<List<Response>> then) {
    start(wordsOf(commands), /* inOnePacket= */ false, then);
  }

  /** The same, but the node certainly has all commands before it answers one. */
  public void pipelineAtOnce(List<String> commands, Consumer<List<Response>> then) {
    start(wordsOf(commands), /* inOnePacket= */ true, then);
  }

  private static List<List<String>> wordsOf(List<String> commands) {
    return commands.stream().map(command -> List.of(command.split(" "))).toList();
  }

  /** Sends one command whose words may hold spaces. */
  public void call(List<String> words, Consumer<Response> then) {
    start(List.of(words), /* inOnePacket= */ true, responses -> then.accept(responses.getFirst()));
  }

  /** Pipelines a transaction, and calls back with the response to its EXEC. */
  public void transaction(List<String> commands, Consumer<Response> then) {
    pipeline(multi(commands), responses -> then.accept(responses.getLast()));
  }

  /** The same on the socket that has sent WATCH. It is not applied if that has closed. */
  public void watchedTransaction(List<String> commands, Consumer<Response> then) {
    start(
        socket,
        wordsOf(multi(commands)),
        /* inOnePacket= */ false,
        responses -> then.accept(responses.getLast()));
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
    pollBlocked(open);
  }

  private void pollBlocked(@Nullable Pipeline pop) {
    Runnable listener = onBlocked;
    if (listener == null || !Objects.equals(open, pop)) {
      return;
    }
    if (socket != null && socket.isBlocked()) {
      onBlocked = null;
      queue.after(way(), listener);
    } else {
      queue.after(BLOCKED_POLL_NANOS, () -> pollBlocked(pop));
    }
  }

  private void start(
      List<List<String>> commands, boolean inOnePacket, Consumer<List<Response>> then) {
    boolean stays =
        onPush == null
            ? process() != null && (sticky || random.nextInt(PIPELINES_A_CONNECTION) > 0)
            : socket != null;
    if (!stays) {
      connect();
    }
    start(socket, commands, inOnePacket, then);
  }

  private void start(
      @Nullable SimulatedSocket to,
      List<List<String>> commands,
      boolean inOnePacket,
      Consumer<List<Response>> then) {
    if (open != null) {
      throw new IllegalStateException("a pipeline is in flight: " + open.commands);
    }
    Pipeline pipeline = new Pipeline(commands, then);
    open = pipeline;
    if (to == null || !to.isOpen()) {
      queue.after(way(), () -> pipeline.endWith(Fate.NOT_APPLIED));
    } else {
      pipeline.sendTo(to, inOnePacket);
    }
  }

  /** At feature level 1 it could not select its database. */
  private void connect() {
    close();
    socket = null;
    NodeProcess process =
        cluster.machines().get(random.nextInt(cluster.machines().size())).process();
    if (process == null || !cluster.level().hasDataTypes()) {
      return;
    }
    ClientCodec codec = new ClientCodec();
    int number = ++sockets;
    socket =
        new SimulatedSocket(
            SimulatedPort.of(cluster, process),
            way(),
            bytes -> codec.decode(bytes).forEach(message -> receive(number, message)));
    List<String> greeting =
        List.of(
            onPush == null ? "HELLO 2" : "HELLO 3",
            "SELECT " + options.database(),
            "CLIENT LEVELS READ " + (options.anyCopy() ? "one" : "primary"),
            "CLIENT ORDERING " + cluster.sabotage().ordering(options.ordering()).word());
    greetings = greeting.size();
    socket.send(encode(wordsOf(greeting)).getBytes(ISO_8859_1), 0);
  }

  private static String encode(List<List<String>> commands) {
    return commands.stream().map(ClientCodec::encode).collect(Collectors.joining());
  }

  private void receive(int fromSocket, ClientCodec.Message message) {
    if (fromSocket != sockets) {
      return;
    }
    if (message.type() == '>' && onPush != null) {
      onPush.accept(message.values());
      // Only a push confirms a subscription.
      if (!message.values().getFirst().equals("subscribe")) {
        return;
      }
    }
    if (greetings > 0 && message.type() != '-') {
      greetings--;
    } else if (greetings == 0 && open != null) {
      open.answered(message);
    } else if (process() != null) {
      throw new IllegalStateException("a reply that nobody expects: " + message);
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

    /** A packet may end anywhere. */
    void sendTo(SimulatedSocket to, boolean inOnePacket) {
      byte[] bytes = encode(commands).getBytes(ISO_8859_1);
      long delay = way();
      for (int from = 0; from < bytes.length; delay += random.nextLong(GAP_NANOS_MAX)) {
        int end =
            inOnePacket || random.nextBoolean()
                ? bytes.length
                : random.nextInt(from, bytes.length) + 1;
        to.send(Arrays.copyOfRange(bytes, from, end), delay);
        from = end;
      }
      watch(to);
    }

    private void watch(SimulatedSocket to) {
      queue.after(
          RESET_NOTICED_NANOS,
          () -> {
            if (open == this && to.isOpen()) {
              watch(to);
            } else {
              endWith(Fate.UNKNOWN);
            }
          });
    }

    void answered(ClientCodec.Message reply) {
      boolean aborted =
          reply.type() == ClientCodec.NIL
              && commands.get(responses.size()).getFirst().equals("EXEC");
      Fate fate = aborted ? Fate.NOT_APPLIED : Fate.APPLIED;
      if (reply.type() == '-') {
        fate =
            reply.values().getFirst().startsWith(Response.ERROR + ErrorCode.UNKNOWN)
                ? Fate.UNKNOWN
                : Fate.NOT_APPLIED;
      }
      Response response = new Response(fate, reply.values(), sentNanos, queue.nowNanos());
      if (Application.isUnexpected(response)) {
        throw new IllegalStateException(
            commands.get(responses.size()) + " got the unexpected reply " + response.values());
      }
      add(response);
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
