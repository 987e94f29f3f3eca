import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCommandTimeoutException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.masterreplica.MasterReplica;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.redisson.Redisson;
import org.redisson.config.Config;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisSentinelClient;

/** Writes through Sentinel discovery; see client-faults. */
class SentinelClients {
  private static final int PORT = 26379;
  private static final String NAME = "mymaster";
  private static final String PASSWORD = System.getenv("PASSWORD");
  private static final List<String> HOSTS = List.of(System.getenv("HOSTS").split(","));

  public static void main(String[] arguments) {
    repeat("Jedis", jedis());
    repeat("Lettuce", lettuce());
    repeat("MasterReplica", masterReplica());
    repeat("Redisson", redisson());
  }

  private static Runnable jedis() {
    var login = DefaultJedisClientConfig.builder().password(PASSWORD).build();
    var client =
        RedisSentinelClient.builder()
            .masterName(NAME)
            .sentinels(
                HOSTS.stream().map(host -> new HostAndPort(host, PORT)).collect(Collectors.toSet()))
            .sentinelClientConfig(login)
            .clientConfig(login)
            .build();
    return () -> client.incr("Jedis");
  }

  /** The default timeout is a minute. */
  private static RedisURI lettuceUri() {
    var uri =
        RedisURI.builder()
            .withSentinelMasterId(NAME)
            .withPassword(PASSWORD.toCharArray())
            .withTimeout(Duration.ofSeconds(2));
    HOSTS.forEach(host -> uri.withSentinel(host, PORT, PASSWORD));
    return uri.build();
  }

  /** A plain connection stays with a frozen node until it is replaced. */
  private static Runnable lettuce() {
    RedisClient client = RedisClient.create(lettuceUri());
    var connection = new AtomicReference<>(client.connect());
    return () -> {
      try {
        connection.get().sync().incr("Lettuce");
      } catch (RedisCommandTimeoutException frozen) {
        connection.getAndSet(client.connect()).closeAsync();
        throw frozen;
      }
    };
  }

  /** Lettuce's other kind of connection, which follows announcements. */
  private static Runnable masterReplica() {
    var commands =
        MasterReplica.connect(RedisClient.create(), StringCodec.UTF8, lettuceUri()).sync();
    return () -> commands.incr("MasterReplica");
  }

  private static Runnable redisson() {
    Config config = new Config().setPassword(PASSWORD);
    var servers = config.useSentinelServers().setMasterName(NAME);
    HOSTS.forEach(host -> servers.addSentinelAddress("redis://" + host + ":" + PORT));
    return Redisson.create(config).getAtomicLong("Redisson")::incrementAndGet;
  }

  private static void repeat(String name, Runnable write) {
    Executors.newSingleThreadScheduledExecutor()
        .scheduleWithFixedDelay(
            () -> {
              try {
                write.run();
                System.out.print(name + " " + System.currentTimeMillis() + "\n");
              } catch (RuntimeException error) {
                System.err.println(name + " " + error);
              }
            },
            0,
            20,
            TimeUnit.MILLISECONDS);
  }
}
