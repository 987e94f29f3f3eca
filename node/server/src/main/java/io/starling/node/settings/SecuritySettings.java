package io.starling.node.settings;

import io.starling.gossip.transport.PeerMac;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Who may talk to this node. The texts of secrets appear in no message and not in {@link
 * #toString()}.
 *
 * @param secret what all nodes of the cluster share; null only on a loopback address
 * @param password what clients say in AUTH; null: none is asked for
 * @param clientTls TLS of both client ports; null: plain text
 * @param peerTls mutual TLS between nodes, its authorities always given; null: plain text, every
 *     frame authenticated by the secret
 * @param adminTls TLS of the admin port; null: plain HTTP
 * @param adminAuth which admin actions must show the secret
 * @param legacySecret also accepted in place of the secret; see {@link Secret#legacy}
 * @param legacyPassword also accepted in place of the password
 * @param secretFile where the secret was read; null if it was given as text
 * @param passwordFile the same for the password
 */
public record SecuritySettings(
    @Nullable String secret,
    @Nullable String password,
    @Nullable TlsFiles clientTls,
    @Nullable TlsFiles peerTls,
    @Nullable TlsFiles adminTls,
    AdminAuth adminAuth,
    @Nullable String legacySecret,
    @Nullable String legacyPassword,
    PeerMac peerMac,
    @Nullable Path secretFile,
    @Nullable Path passwordFile) {
  public static final int SECRET_LENGTH_MIN = 16;
  public static final int LENGTH_MAX = 1024;

  public SecuritySettings {
    if (secret != null && (secret.length() < SECRET_LENGTH_MIN || secret.length() > LENGTH_MAX)) {
      throw new InvalidSettingException(
          Setting.SECRET,
          "the secret must have 16 to 1024 characters; generate one with: head -c 32"
              + " /dev/urandom | base64");
    }
    if (password != null && password.length() > LENGTH_MAX) {
      throw new InvalidSettingException(
          Setting.PASSWORD, "the password must have at most 1024 characters");
    }
    if (adminAuth == AdminAuth.ALWAYS && secret == null) {
      throw new InvalidSettingException(
          Setting.ADMIN_AUTH, "always needs a shared secret: give --secret-file FILE as well");
    }
    if (peerTls != null && peerTls.authorities() == null) {
      throw new InvalidSettingException(
          Setting.PEER_TLS_CA,
          "nodes check each other's certificates: give --peer-tls-ca FILE as well");
    }
  }

  /** Settings without admin TLS and legacy readings. */
  public SecuritySettings(
      @Nullable String secret,
      @Nullable String password,
      @Nullable TlsFiles clientTls,
      @Nullable TlsFiles peerTls) {
    this(
        secret,
        password,
        clientTls,
        peerTls,
        null,
        AdminAuth.REMOTE,
        null,
        null,
        PeerMac.SIPHASH,
        null,
        null);
  }

  /** No secret, no password, no TLS: for a loopback address only. */
  public static SecuritySettings open() {
    return new SecuritySettings(null, null, null, null);
  }

  @Override
  public String toString() {
    return "SecuritySettings[secret %s, password %s, clientTls=%s, peerTls=%s, adminTls=%s]"
        .formatted(shown(secret), shown(password), clientTls, peerTls, adminTls);
  }

  private static String shown(@Nullable String text) {
    return text == null ? "absent" : "set";
  }

  /** Which admin actions must show the secret. */
  public enum AdminAuth {
    /** All but those that come directly from 127.0.0.1 or ::1. */
    REMOTE,
    /** All. A proxy on the node's machine cannot always be told from a local caller. */
    ALWAYS
  }
}
