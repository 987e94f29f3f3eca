package io.starling.node.admin;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Where a request comes from, as far as its connection and headers show. */
enum RequestSource {
  /** 127.0.0.1 or ::1, with no sign of a proxy. */
  DIRECT,
  /**
   * A proxy on this machine, or another loopback address. Istio delivers the requests of other pods
   * from 127.0.0.6.
   */
  OTHER_LOOPBACK,
  /** Any other address. */
  REMOTE;

  private static final Pattern PROXY_HEADER =
      Pattern.compile(
          "forwarded|via|x-real-ip|x-forwarded-.*|x-envoy-.*|l5d-.*", Pattern.CASE_INSENSITIVE);

  static RequestSource of(@Nullable SocketAddress peer, HttpHeaders headers) {
    InetAddress address = peer instanceof InetSocketAddress inet ? inet.getAddress() : null;
    if (address == null || !address.isLoopbackAddress()) {
      return REMOTE;
    }
    boolean localhost = address.equals(NetUtil.LOCALHOST4) || address.equals(NetUtil.LOCALHOST6);
    return localhost && headers.names().stream().noneMatch(PROXY_HEADER.asMatchPredicate())
        ? DIRECT
        : OTHER_LOOPBACK;
  }
}
