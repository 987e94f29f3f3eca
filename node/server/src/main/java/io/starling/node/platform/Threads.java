package io.starling.node.platform;

import io.netty.channel.IoEventLoopGroup;
import io.starling.gossip.transport.EventLoops;
import io.starling.node.settings.ProcessSettings;
import java.util.concurrent.ThreadFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Threads that do not keep the process alive. */
public final class Threads {
  private static final Logger LOG = LoggerFactory.getLogger(Threads.class);

  /** What the names of the event loops begin with. */
  static final String LOOP = "starling-loop";

  private Threads() {}

  /** Starts the event loops of a node. */
  public static IoEventLoopGroup loops(ProcessSettings settings) {
    IoEventLoopGroup loops =
        switch (settings.ioUring()) {
          case AUTO -> EventLoops.open(LOOP, settings.loops());
          case NEVER -> EventLoops.openWithoutIoUring(LOOP, settings.loops());
        };
    LOG.info("Using {} event loop(s) on {}", settings.loops(), EventLoops.describe(loops));
    return loops;
  }

  public static ThreadFactory daemon(String name) {
    return task -> {
      Thread thread = new Thread(task, name);
      thread.setDaemon(true);
      return thread;
    };
  }
}
