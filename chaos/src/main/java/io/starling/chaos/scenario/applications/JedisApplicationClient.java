package io.starling.chaos.scenario.applications;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.chaos.application.ApplicationClient;
import io.starling.chaos.harness.process.Address;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.IOUtils;

/**
 * A blocking client on the plain port, which reconnects to a random node after an error. It sends
 * half of its LMOVEs as BLMOVE, and half of its conditional requests and transactions across
 * segments as a script, which does not declare the keys of the commands.
 */
final class JedisApplicationClient implements ApplicationClient, AutoCloseable {
  private static final int TIMEOUT_MILLIS = 4_000;
  private static final String BLOCK_SECONDS = "0.1";
  private static final String SCRIPT =
      """
      if KEYS[1] and redis.call('GET', KEYS[1]) ~= ARGV[1] then return false end
      local replies = {}
      for i = 2, #ARGV do
        local words = {}
        for word in string.gmatch(ARGV[i], '%S+') do words[#words + 1] = word end
        replies[i - 1] = redis.call(unpack(words))
      end
      return replies
      """;

  private final List<Address> nodes;
  private final RandomGenerator random;
  private @Nullable Jedis connection;
  private int database;
  private boolean anyCopy;

  /** Whether the command that applies the current request has been sent. */
  private boolean committing;

  JedisApplicationClient(List<Address> nodes, RandomGenerator random) {
    this.nodes = nodes;
    this.random = random;
  }

  @Override
  public void send(Request request, Consumer<Response> then) {
    then.accept(perform(request, () -> unconditional(request)));
  }

  private Optional<Object> unconditional(Request request) {
    if (request.commands().size() == 1) {
      return Optional.of(single(request.commands().getFirst()));
    }
    return request.spansSegments() && random.nextBoolean()
        ? script(List.of(), "", request)
        : transact(request);
  }

  private Object single(String command) {
    committing = true;
    boolean blocks = command.startsWith("LMOVE") && random.nextBoolean();
    return call(blocks ? "B" + command + " " + BLOCK_SECONDS : command).orElse("");
  }

  @Override
  public void sendIfEquals(String key, String expected, Request request, Consumer<Response> then) {
    then.accept(
        perform(
            request,
            () ->
                random.nextBoolean()
                    ? script(List.of(key), expected, request)
                    : watch(key, expected, request)));
  }

  private Optional<Object> script(List<String> conditionKeys, String expected, Request request) {
    committing = true;
    return Optional.ofNullable(
        connection()
            .eval(
                SCRIPT,
                conditionKeys,
                Stream.concat(Stream.of(expected), request.commands().stream()).toList()));
  }

  private Optional<Object> watch(String key, String expected, Request request) {
    call("WATCH " + key);
    if (expected.equals(connection().get(key))) {
      return transact(request);
    }
    call("UNWATCH");
    return Optional.empty();
  }

  private Optional<Object> transact(Request request) {
    call("MULTI");
    request.commands().forEach(this::call);
    committing = true;
    return call("EXEC");
  }

  /** Runs an exchange, which returns nothing if its condition failed. */
  private Response perform(Request request, Supplier<Optional<Object>> exchange) {
    long sentNanos = System.nanoTime();
    List<String> values = new ArrayList<>();
    Fate fate;
    committing = false;
    try {
      prepare(request);
      Optional<Object> reply = exchange.get();
      reply.ifPresent(value -> flatten(value, values));
      fate = reply.isPresent() ? Fate.APPLIED : Fate.NOT_APPLIED;
    } catch (JedisDataException error) {
      flatten(error, values);
      fate =
          committing && String.valueOf(error.getMessage()).startsWith("UNKNOWN")
              ? Fate.UNKNOWN
              : Fate.NOT_APPLIED;
      close();
    } catch (JedisConnectionException broken) {
      fate = committing ? Fate.UNKNOWN : Fate.NOT_APPLIED;
      close();
    }
    return new Response(fate, values, sentNanos, System.nanoTime());
  }

  private void prepare(Request request) {
    if (database != request.database()) {
      call("SELECT " + request.database());
      database = request.database();
    }
    if (anyCopy != request.anyCopy()) {
      call("CLIENT LEVELS READ " + (request.anyCopy() ? "one" : "primary"));
      anyCopy = request.anyCopy();
    }
  }

  private Optional<Object> call(String command) {
    String[] words = command.split(" ", -1);
    return Optional.ofNullable(
        connection()
            .sendCommand(
                () -> words[0].getBytes(UTF_8), Arrays.copyOfRange(words, 1, words.length)));
  }

  private Jedis connection() {
    if (connection == null) {
      Address node = nodes.get(random.nextInt(nodes.size()));
      connection = new Jedis(node.host(), node.port(), TIMEOUT_MILLIS);
    }
    return connection;
  }

  private static void flatten(@Nullable Object reply, List<String> values) {
    switch (reply) {
      case null -> values.add("");
      case List<?> items -> items.forEach(item -> flatten(item, values));
      case byte[] bytes -> values.add(new String(bytes, UTF_8));
      case JedisDataException error -> values.add(Response.ERROR + error.getMessage());
      default -> values.add(reply.toString());
    }
  }

  @Override
  public void close() {
    IOUtils.closeQuietly(connection);
    connection = null;
    database = 0;
    anyCopy = false;
  }
}
