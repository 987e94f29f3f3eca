package io.starling.node.client.io;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.channel.EventLoop;
import io.netty.channel.IoEventLoopGroup;
import io.starling.gossip.transport.EventLoops;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

class NettyLoopTest {
  @Test
  void tasksFromAnotherLoopWakeAnIdleOneAndKeepTheirOrder() throws InterruptedException {
    IoEventLoopGroup group = EventLoops.open("test", 2);
    try {
      List<EventLoop> loops = EventLoops.listOf(group);
      TaskLoop idle = new NettyLoop(loops.getLast());
      BlockingQueue<Integer> ran = new LinkedBlockingQueue<>();
      for (int round = 0; round < 200; round++) {
        loops
            .getFirst()
            .execute(() -> List.of(1, 2).forEach(task -> idle.execute(() -> ran.add(task))));

        assertEquals(1, ran.poll(10, SECONDS));
        assertEquals(2, ran.poll(10, SECONDS));
      }
    } finally {
      group.shutdownGracefully(0, 1, SECONDS).syncUninterruptibly();
    }
  }
}
