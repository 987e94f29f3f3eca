package io.starling.node.server;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.starling.gossip.transport.SharedSecret;
import io.starling.node.acl.AccessControl;
import io.starling.node.settings.SecuritySettings;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Passes changes of the secret and password files to the peer, admin and client ports. */
final class NodeSecrets implements AutoCloseable {

  private final RotatingSecret secret;
  private final RotatingSecret password;
  private final SharedSecret forPeers;
  private final ScheduledExecutorService watcher =
      Executors.newSingleThreadScheduledExecutor(
          new DefaultThreadFactory("starling-secrets", true));
  private @Nullable AccessControl access;

  NodeSecrets(SecuritySettings given) {
    String text = given.secret();
    this.secret =
        new RotatingSecret(
            "secret",
            text,
            given.legacySecret(),
            given.secretFile(),
            SecuritySettings.SECRET_LENGTH_MIN);
    boolean isSecret =
        Objects.equals(given.password(), text)
            && Objects.equals(given.passwordFile(), given.secretFile());
    this.password =
        new RotatingSecret(
            "password",
            given.password(),
            given.legacyPassword(),
            given.passwordFile(),
            isSecret ? SecuritySettings.SECRET_LENGTH_MIN : 1);
    this.forPeers =
        text == null ? SharedSecret.none() : SharedSecret.of(text, given.legacySecret());
  }

  /** Begins before the node joins, so that one with an outdated secret gets the new one. */
  void watch() {
    if (secret.followsFile() || password.followsFile()) {
      var _ =
          watcher.scheduleWithFixedDelay(() -> reload(System.nanoTime()), 1, 1, TimeUnit.SECONDS);
    }
  }

  private void reload(long nowNanos) {
    if (secret.reload(nowNanos)) {
      forPeers.rotate(secret.accepted());
    }
    if (password.reload(nowNanos)) {
      passOn();
    }
  }

  SharedSecret forPeers() {
    return forPeers;
  }

  /** Empty on a node without a secret. */
  List<String> forAdmin() {
    return secret.accepted();
  }

  /** Keeps the default user's passwords up to date from now on. */
  synchronized void serve(AccessControl users) {
    access = users;
    if (password.followsFile()) {
      passOn();
    }
  }

  private synchronized void passOn() {
    if (access != null) {
      access.rotate(password.current(), password.retired());
    }
  }

  @Override
  public void close() {
    watcher.shutdown();
  }
}
