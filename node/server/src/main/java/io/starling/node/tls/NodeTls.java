package io.starling.node.tls;

import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.starling.gossip.transport.PeerTls;
import io.starling.node.settings.SecuritySettings;
import io.starling.node.settings.TlsFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The TLS contexts of a node, which follow their files. */
public final class NodeTls implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NodeTls.class);
  private static final long RELOAD_SECONDS = 2;

  /** A thread of its own, started by {@link #watch}, because a file system may hang. */
  private final ScheduledExecutorService watcher =
      new ScheduledThreadPoolExecutor(
          1, Thread.ofPlatform().name("starling-tls").daemon().factory());

  private final @Nullable TlsReloader<SslContext> clients;
  private final @Nullable TlsReloader<PeerTls> peers;
  private final @Nullable TlsReloader<SslContext> admin;
  private final SortedMap<String, TlsReloader<?>> byPort = new TreeMap<>();

  /**
   * Loads the files.
   *
   * @param hasSeeds whether a certificate that peers would refuse is an error, or only a warning
   * @throws IOException naming the file that is unusable, and why
   */
  public NodeTls(SecuritySettings security, boolean hasSeeds, Instant now) throws IOException {
    TlsFiles clientFiles = security.clientTls();
    TlsFiles peerFiles = security.peerTls();
    if (clientFiles != null) {
      NativeKeyOperations.install();
    }
    this.clients =
        clientFiles == null ? null : new TlsReloader<>(clientFiles, NodeTls::clientContext, now);
    this.peers =
        peerFiles == null
            ? null
            : new TlsReloader<>(
                peerFiles, new PeerContexts(peerFiles.certificate(), hasSeeds), now);
    TlsFiles adminFiles = security.adminTls();
    this.admin =
        adminFiles == null ? null : new TlsReloader<>(adminFiles, NodeTls::clientContext, now);
    register("client", clients);
    register("peer", peers);
    register("admin", admin);
  }

  private void register(String port, @Nullable TlsReloader<?> reloader) {
    if (reloader != null) {
      byPort.put(port, reloader);
    }
  }

  private static SslContext clientContext(TlsMaterial material) throws IOException {
    SslContextBuilder builder = SslContextBuilder.forServer(material.key(), material.chain());
    if (!material.authorities().isEmpty()) {
      builder.trustManager(material.authorities()).clientAuth(ClientAuth.REQUIRE);
    }
    return builder.build();
  }

  /** A single node may start with a certificate that peers would refuse; no reload installs one. */
  private static final class PeerContexts implements TlsReloader.ContextFactory<PeerTls> {
    private final Path certificate;
    private boolean strict;

    PeerContexts(Path certificate, boolean strict) {
      this.certificate = certificate;
      this.strict = strict;
    }

    @Override
    public PeerTls build(TlsMaterial material) throws IOException {
      if (!material.allowsMutualTls()) {
        String problem =
            "the peer certificate in "
                + certificate
                + " needs both extended key usages, serverAuth and clientAuth";
        if (strict) {
          throw new IOException(problem);
        }
        LOG.warn("Other nodes will refuse this one: {}", problem);
      }
      strict = true;
      return PeerTls.of(material.key(), material.chain(), material.authorities());
    }
  }

  /** The context of both client ports; empty for plain text. */
  public Optional<SslContext> forClients() {
    return Optional.ofNullable(clients).map(loaded -> new CurrentSslContext(loaded::contexts));
  }

  /** The context of the admin port; empty for plain HTTP. */
  public Optional<SslContext> forAdmin() {
    return Optional.ofNullable(admin).map(loaded -> new CurrentSslContext(loaded::contexts));
  }

  /** The contexts of the peer port; empty without TLS. */
  public Optional<PeerTls> forPeers() {
    return Optional.ofNullable(peers)
        .map(loaded ->
            new PeerTls(
                new CurrentSslContext(() -> loaded.contexts().acceptorContext()),
                new CurrentSslContext(() -> loaded.contexts().dialerContext())));
  }

  /** When the loaded certificates expire, in Unix seconds, by kind of port. */
  public SortedMap<String, Double> expirySeconds() {
    SortedMap<String, Double> expiry = new TreeMap<>();
    byPort.forEach(
        (port, loaded) -> expiry.put(port, (double) loaded.material().notAfter().getEpochSecond()));
    return expiry;
  }

  /** Reads the files again and uses them if they have changed and are usable. */
  public synchronized void reload(Instant now) {
    byPort.values().forEach(loaded -> loaded.reload(now));
  }

  /** Reloads periodically until closed. */
  public void watch() {
    if (!byPort.isEmpty()) {
      var _ =
          watcher.scheduleWithFixedDelay(
              () -> reload(Instant.now()), RELOAD_SECONDS, RELOAD_SECONDS, TimeUnit.SECONDS);
    }
  }

  @Override
  public void close() {
    watcher.shutdown();
  }
}
