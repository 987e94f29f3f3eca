package io.starling.gossip.transport;

import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLException;

/**
 * Mutual TLS between nodes: each side shows a certificate that the cluster's own authority signed.
 * Host names are not compared: who holds such a certificate is a node, and which one the handshake
 * proves.
 *
 * @param acceptorContext for accepted connections
 * @param dialerContext for dialed connections
 */
public record PeerTls(SslContext acceptorContext, SslContext dialerContext) {
  private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

  /** Builds both contexts from a node's key and chain, and the authorities that may sign nodes. */
  public static PeerTls of(
      PrivateKey key, List<X509Certificate> chain, List<X509Certificate> authorities)
      throws SSLException {
    return new PeerTls(
        SslContextBuilder.forServer(key, chain)
            .trustManager(authorities)
            .clientAuth(ClientAuth.REQUIRE)
            .protocols(PROTOCOLS)
            .build(),
        SslContextBuilder.forClient()
            .keyManager(key, chain)
            .trustManager(authorities)
            .endpointIdentificationAlgorithm(null)
            .protocols(PROTOCOLS)
            .build());
  }
}
