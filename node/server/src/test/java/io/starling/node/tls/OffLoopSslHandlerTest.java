package io.starling.node.tls;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIMatcher;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.StandardConstants;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class OffLoopSslHandlerTest {
  private final CountDownLatch stepBegun = new CountDownLatch(1);
  private final Semaphore stepMayEnd = new Semaphore(0);
  private final CountDownLatch closed = new CountDownLatch(1);
  private final CompletableFuture<Channel> accepted = new CompletableFuture<>();

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theLoopDoesNotWaitForTheStepOfAConnectionThatEnds(boolean byClient) throws Exception {
    EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    try (Socket client = new Socket()) {
      client.connect(listen(loop).localAddress());
      client.getOutputStream().write(clientHello());
      assertTrue(stepBegun.await(30, TimeUnit.SECONDS));
      if (byClient) {
        client.shutdownOutput();
      } else {
        accepted.get().close();
      }
      assertTrue(closed.await(10, TimeUnit.SECONDS));
    } finally {
      stepMayEnd.release();
      loop.shutdownGracefully(0, 10, TimeUnit.SECONDS).sync();
    }
  }

  private Channel listen(EventLoopGroup loop) throws Exception {
    KeyManagerFactory noKeys = KeyManagerFactory.getInstance("PKIX");
    noKeys.init(null, null);
    SslContext tls = SslContextBuilder.forServer(noKeys).build();
    ChannelInitializer<Channel> initializer =
        new ChannelInitializer<>() {
          @Override
          protected void initChannel(Channel channel) {
            SSLEngine engine = tls.newEngine(channel.alloc());
            SSLParameters parameters = engine.getSSLParameters();
            parameters.setSNIMatchers(List.of(new SlowStep()));
            engine.setSSLParameters(parameters);
            channel.pipeline().addLast(new OffLoopSslHandler(engine, false), new End());
            accepted.complete(channel);
          }
        };
    return new ServerBootstrap()
        .group(loop)
        .channel(NioServerSocketChannel.class)
        .childHandler(initializer)
        .bind(InetAddress.getLoopbackAddress(), 0)
        .sync()
        .channel();
  }

  private static byte[] clientHello() throws Exception {
    SSLEngine engine = SSLContext.getDefault().createSSLEngine();
    engine.setUseClientMode(true);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setServerNames(List.of(new SNIHostName("node.example")));
    engine.setSSLParameters(parameters);
    ByteBuffer out = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
    byte[] hello = new byte[engine.wrap(ByteBuffer.allocate(0), out).bytesProduced()];
    out.flip().get(hello);
    return hello;
  }

  /** The engine calls it in the first step. */
  private final class SlowStep extends SNIMatcher {
    SlowStep() {
      super(StandardConstants.SNI_HOST_NAME);
    }

    @Override
    public boolean matches(SNIServerName name) {
      stepBegun.countDown();
      stepMayEnd.acquireUninterruptibly();
      return true;
    }
  }

  private final class End extends ChannelInboundHandlerAdapter {
    @Override
    public void channelInactive(ChannelHandlerContext context) {
      closed.countDown();
    }
  }
}
