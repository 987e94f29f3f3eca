package io.starling.node.client.limits;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Whether clients must show a password, and which. There is one user, {@code default}. Immutable;
 * the password itself is not kept.
 */
public final class Credentials {
  /** Nobody is asked for a password. */
  public static final Credentials OPEN = new Credentials(List.of());

  private static final byte[] DEFAULT_USER = "default".getBytes(StandardCharsets.US_ASCII);

  private final List<byte[]> digests;

  private Credentials(List<byte[]> digests) {
    this.digests = digests;
  }

  /** Everybody must show this password, which is not empty. */
  public static Credentials ofPassword(byte[] password) {
    if (password.length == 0) {
      throw new IllegalArgumentException("the password must not be empty");
    }
    return new Credentials(List.of(sha256(password)));
  }

  /** The same, and a second reading of the password is accepted too, unless it is null. */
  public static Credentials ofPassword(String password, @Nullable String legacy) {
    Credentials one = ofPassword(password.getBytes(StandardCharsets.UTF_8));
    return legacy == null
        ? one
        : new Credentials(
            List.of(one.digests.getFirst(), sha256(legacy.getBytes(StandardCharsets.UTF_8))));
  }

  /** Whether a password is needed. */
  public boolean required() {
    return !digests.isEmpty();
  }

  /** Whether these are right. Takes the same time however much of the password is. */
  public boolean accept(byte[] user, byte[] password) {
    boolean known = MessageDigest.isEqual(DEFAULT_USER, user);
    byte[] shown = sha256(password);
    boolean right = digests.isEmpty();
    for (byte[] wanted : digests) {
      right |= MessageDigest.isEqual(wanted, shown);
    }
    return right && known;
  }

  private static byte[] sha256(byte[] bytes) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(bytes);
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("SHA-256 is not available", impossible);
    }
  }
}
