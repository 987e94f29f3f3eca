package io.starling.chaos.benchmark.stage;

import io.netty.channel.IoEventLoopGroup;
import io.starling.gossip.transport.EventLoops;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Describes the software versions and the machine of a benchmark run. */
public final class BenchmarkEnvironment {
  private BenchmarkEnvironment() {}

  /**
   * Returns one line of Markdown.
   *
   * @param hazelcast its jar, whose name has its version; null if it does not take part
   * @param directory of the data
   */
  public static String describe(RedisProducts products, @Nullable Path hazelcast, Path directory)
      throws IOException {
    FileStore disk = Files.getFileStore(directory);
    boolean isUsual =
        disk.equals(Files.getFileStore(Path.of(System.getProperty("java.io.tmpdir"))));
    return String.format(
        Locale.ROOT,
        "%s%s, Java %s, %s %s, %d processors, Starling on %s. Servers and clients share one machine.%s%n",
        products.all().stream().map(RedisProduct::toString).collect(Collectors.joining(", ")),
        hazelcast == null ? "" : ", " + name(hazelcast),
        Runtime.version().feature(),
        System.getProperty("os.name"),
        System.getProperty("os.arch"),
        Runtime.getRuntime().availableProcessors(),
        transport(),
        isUsual ? "" : " Data on a separate file system (" + disk.type() + ").");
  }

  /** The socket interface that a node with default settings uses on this machine. */
  private static String transport() {
    IoEventLoopGroup probe = EventLoops.open("probe", 1);
    try {
      return EventLoops.describe(probe);
    } finally {
      probe.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
    }
  }

  private static String name(Path jar) {
    return jar.getFileName().toString().replace(".jar", "").replace("hazelcast-", "Hazelcast ");
  }
}
