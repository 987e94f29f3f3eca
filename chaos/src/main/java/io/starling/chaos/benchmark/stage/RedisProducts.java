package io.starling.chaos.benchmark.stage;

import io.starling.chaos.harness.process.HostCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The Redis-protocol servers that Starling is compared with.
 *
 * @param onPath what {@code redis-server} runs
 * @param preferred Valkey 9 if it was found, and otherwise the same
 */
public record RedisProducts(RedisProduct onPath, RedisProduct preferred) {
  /** How to get Valkey. */
  public static final String VALKEY_HINT =
      "install it with `micromamba create -p DIR -c conda-forge valkey-server=9`"
          + " and pass --valkey DIR/bin";

  private static final int REDIS_VERSION_MIN = 7;

  /**
   * @param valkey its server or the directory with it; null to look on the PATH
   * @throws IOException if Redis' programs are missing, or the given Valkey is unusable
   */
  public static RedisProducts find(@Nullable Path valkey) throws IOException {
    RedisProduct redis = findRedis();
    if (valkey == null) {
      try {
        return new RedisProducts(redis, requireValkey("valkey-server"));
      } catch (IOException absent) {
        return new RedisProducts(redis, redis);
      }
    }
    Path server = Files.isDirectory(valkey) ? valkey.resolve("valkey-server") : valkey;
    return new RedisProducts(redis, requireValkey(server.toAbsolutePath().toString()));
  }

  private static RedisProduct requireValkey(String executable) throws IOException {
    try {
      RedisProduct found = RedisProduct.of(executable);
      if (found.isReference()) {
        return found;
      }
      throw new IOException("found " + found);
    } catch (IOException e) {
      throw new IOException(
          "--valkey needs Valkey 9 or later: " + e.getMessage() + "; " + VALKEY_HINT, e);
    }
  }

  private static RedisProduct findRedis() throws IOException {
    try {
      HostCommand.run("redis-benchmark", "--version");
      RedisProduct found = RedisProduct.of("redis-server");
      if (found.majorVersion() >= REDIS_VERSION_MIN) {
        return found;
      }
      throw new IOException("found " + found);
    } catch (IOException e) {
      throw new IOException(
          e.getMessage()
              + "; this command requires redis-server "
              + REDIS_VERSION_MIN
              + " or later, redis-benchmark and redis-cli on the PATH (Debian, Ubuntu: apt-get"
              + " install redis-server redis-tools)",
          e);
    }
  }

  /** Each product once, the preferred one first. */
  public List<RedisProduct> all() {
    return preferred.name().equals(onPath.name()) ? List.of(preferred) : List.of(preferred, onPath);
  }
}
