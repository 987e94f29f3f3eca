package io.starling.node.client.moving;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The kind of address that a client wants in MOVING. */
enum EndpointType {
  INTERNAL_IP,
  INTERNAL_FQDN,
  EXTERNAL_IP,
  EXTERNAL_FQDN,

  /** No address: the client connects to its configured one again. */
  NONE;

  static Optional<EndpointType> named(String word) {
    return Arrays.stream(values())
        .filter(type -> type.name().toLowerCase(Locale.ROOT).replace('_', '-').equals(word))
        .findAny();
  }

  /**
   * Whether such a client can use a node's advertised host. One that has come through NAT cannot
   * reach a private address, one that uses TLS checks a name, and all split the address at a colon.
   *
   * @param local the address at which the client's connection has arrived
   */
  boolean suits(String host, SocketAddress local) {
    InetAddress literal = NetUtil.createInetAddressFromIpAddressString(host);
    InetAddress known =
        literal == null && local instanceof InetSocketAddress socket
            ? socket.getAddress()
            : literal;
    boolean isPrivate = known != null && isPrivate(known.getAddress());
    return switch (this) {
      case NONE -> true;
      case INTERNAL_IP -> !host.contains(":");
      case INTERNAL_FQDN -> literal == null;
      case EXTERNAL_IP -> !host.contains(":") && !isPrivate;
      case EXTERNAL_FQDN -> literal == null && !isPrivate;
    };
  }

  /** The ranges of RFC 1918, RFC 6598 and RFC 4193. */
  private static boolean isPrivate(byte[] address) {
    int first = address[0] & 0xff;
    int second = address[1] & 0xff;
    return address.length > 4
        ? first >> 1 == 0x7e
        : first == 10
            || (first == 172 && second >> 4 == 1)
            || (first == 192 && second == 168)
            || (first == 100 && second >> 6 == 1);
  }
}
