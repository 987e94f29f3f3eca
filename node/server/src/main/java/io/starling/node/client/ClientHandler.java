package io.starling.node.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.util.ReferenceCountUtil;
import io.starling.node.client.limits.ConnectionSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where Netty's events of one channel become those of a {@link ClientConnection}, if it is let in.
 */
final class ClientHandler extends ChannelInboundHandlerAdapter {
  private static final Logger LOG = LoggerFactory.getLogger(ClientHandler.class);

  private static final String TOO_MANY = "-ERR max number of clients reached\r\n";

  /** Clients recognize the error by its first words, which are those of Redis. */
  private static final String DENIED =
      "-DENIED Redis is running in protected mode: the default user has no password, so this node"
          + " serves loopback connections only. To admit other hosts, set a password for clients"
          + " and restart the node. On a trusted network you can instead send"
          + " 'CONFIG SET protected-mode no' over a loopback connection; anyone who reaches the port"
          + " then has full access.\r\n";

  private final ClientPort port;
  private final ClientLoop loop;
  private @Nullable ChannelSocket socket;
  private @Nullable ClientConnection connection;

  ClientHandler(ClientPort port, ClientLoop loop) {
    this.loop = loop;
    this.port = port;
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    ConnectionSettings settings = port.settings().get();
    if (deniedByProtectedMode(settings, context.channel().remoteAddress())) {
      refuse(context, DENIED);
    } else if (!port.statistics().connect(settings.limits().maxclients())) {
      refuse(context, TOO_MANY);
    } else {
      socket = new ChannelSocket(context);
      connection = port.open(socket, loop);
    }
  }

  private static boolean deniedByProtectedMode(ConnectionSettings settings, SocketAddress remote) {
    return settings.protectedMode()
        && !settings.credentials().required()
        && remote instanceof InetSocketAddress address
        && !isLoopback(address.getAddress());
  }

  private static boolean isLoopback(@Nullable InetAddress address) {
    return address != null && address.isLoopbackAddress();
  }

  private static void refuse(ChannelHandlerContext context, String text) {
    context
        .writeAndFlush(ByteBufUtil.writeAscii(context.alloc(), text))
        .addListener(ChannelFutureListener.CLOSE);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ClientConnection admitted = connection;
    if (admitted == null) {
      ReferenceCountUtil.release(message);
    } else {
      admitted.receive((ByteBuf) message);
    }
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    ClientConnection admitted = connection;
    if (admitted != null) {
      admitted.completeBatch();
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    ClientConnection admitted = connection;
    if (admitted != null) {
      admitted.resume();
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    ClientConnection admitted = connection;
    if (event instanceof ChannelInputShutdownEvent && admitted != null) {
      boolean lingers = socket != null && socket.isLingering();
      admitted.endOfInput();
      if (lingers) {
        context.close();
      }
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    ClientConnection admitted = connection;
    if (admitted != null) {
      connection = null;
      port.closed(admitted);
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (cause instanceof IOException || cause.getCause() instanceof SSLException) {
      // Whoever reaches the port can break a connection, or the beginning of TLS, at any rate.
      LOG.debug("Client connection {} failed", context.channel().remoteAddress(), cause);
    } else {
      LOG.warn(
          "Closing client connection {} after an unexpected exception",
          context.channel().remoteAddress(),
          cause);
    }
    context.close();
  }
}
