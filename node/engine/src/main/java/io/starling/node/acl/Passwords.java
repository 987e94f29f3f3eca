package io.starling.node.acl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.node.command.argument.RefusedException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The passwords of a user.
 *
 * @param acceptsAny the rule {@code nopass}
 * @param hashes SHA-256 in lower-case hexadecimal
 */
public record Passwords(boolean acceptsAny, List<String> hashes) {
  public static final Passwords ANY = new Passwords(true, List.of());
  static final Passwords NONE = new Passwords(false, List.of());

  /** The {@code password} setting, and its reading by earlier releases if that differs. */
  public static Passwords ofSetting(@Nullable String password, @Nullable String legacy) {
    if (password == null) {
      return ANY;
    }
    if (password.isEmpty()) {
      throw new IllegalArgumentException("the password must not be empty");
    }
    Passwords current = ANY.plus(hash(password.getBytes(UTF_8)));
    return legacy == null ? current : current.plus(hash(legacy.getBytes(UTF_8)));
  }

  static Passwords of(List<String> texts) {
    return new Passwords(false, texts.stream().map(text -> hash(text.getBytes(UTF_8))).toList());
  }

  /** Applies a rule that adds or removes a password or a hash. */
  Passwords with(String rule) {
    String operand = rule.substring(1);
    boolean hashed = rule.startsWith("#") || rule.startsWith("!");
    if (hashed && !operand.matches("[0-9a-f]{64}")) {
      throw new RefusedException(
          "The password hash must be exactly 64 characters and contain only lowercase hexadecimal"
              + " characters");
    }
    String hash = hashed ? operand : hash(operand.getBytes(ISO_8859_1));
    if (rule.startsWith(">") || rule.startsWith("#")) {
      return plus(hash);
    }
    if (!hashes.contains(hash)) {
      throw new RefusedException(
          "The password you are trying to remove from the user does not exist");
    }
    return minus(List.of(hash));
  }

  Passwords plus(String hash) {
    return hashes.contains(hash)
        ? this
        : new Passwords(false, Stream.concat(hashes.stream(), Stream.of(hash)).toList());
  }

  Passwords minus(List<String> removed) {
    return new Passwords(
        acceptsAny, hashes.stream().filter(hash -> !removed.contains(hash)).toList());
  }

  /** Takes the same time however much of the password is right. */
  boolean accept(byte[] password) {
    byte[] shown = hash(password).getBytes(ISO_8859_1);
    boolean right = acceptsAny;
    for (String hash : hashes) {
      right |= MessageDigest.isEqual(hash.getBytes(ISO_8859_1), shown);
    }
    return right;
  }

  private static String hash(byte[] password) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(password));
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("SHA-256 is not available", impossible);
    }
  }
}
