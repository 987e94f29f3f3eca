import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisException;
import io.lettuce.core.TrackingArgs;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.support.caching.CacheAccessor;
import io.lettuce.core.support.caching.ClientSideCaching;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Waits until Lettuce's cache shows what another node has written; see client-faults. */
class CacheClients {
  public static void main(String[] arguments) throws InterruptedException {
    Map<String, String> cache = new ConcurrentHashMap<>();
    var reader =
        ClientSideCaching.enable(
            CacheAccessor.forMap(cache), connect(0), TrackingArgs.Builder.enabled());
    var writer = connect(1).sync();
    List<String> keys = IntStream.range(0, 20).mapToObj(n -> "Lettuce:" + n).toList();
    for (long turn = 0; ; turn++) {
      String value = Long.toString(turn);
      try {
        writer.mset(keys.stream().collect(Collectors.toMap(key -> key, key -> value)));
        while (!keys.stream().map(reader::get).allMatch(value::equals)) {
          Thread.sleep(5);
        }
        if (!cache.isEmpty()) {
          System.out.print("Lettuce " + System.currentTimeMillis() + "\n");
        }
      } catch (RedisException error) {
        System.err.println("Lettuce " + error);
      }
      Thread.sleep(20);
    }
  }

  private static StatefulRedisConnection<String, String> connect(int node) {
    String host = System.getenv("HOSTS").split(",")[node];
    return RedisClient.create("redis://:" + System.getenv("PASSWORD") + "@" + host).connect();
  }
}
