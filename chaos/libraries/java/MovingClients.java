import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisException;

/** Knows one node, and counts through its restart; see client-faults. */
class MovingClients {

  public static void main(String[] arguments) throws InterruptedException {
    String host = System.getenv("HOSTS").split(",")[0];
    var commands =
        RedisClient.create("redis://:" + System.getenv("PASSWORD") + "@" + host).connect().sync();
    for (long expected = 1; ; expected++) {
      try {
        long count = commands.incr("Lettuce");
        if (count != expected) {
          throw new RedisException("counted " + count + ", not " + expected);
        }
        System.out.print("Lettuce " + System.currentTimeMillis() + "\n");
      } catch (RedisException error) {
        System.err.println("Lettuce " + error);
      }
      Thread.sleep(20);
    }
  }
}
