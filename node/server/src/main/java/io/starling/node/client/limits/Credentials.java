package io.starling.node.client.limits;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.starling.node.acl.AclUser;
import io.starling.node.acl.AclUsers;
import io.starling.node.acl.Passwords;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides who may connect.
 *
 * @param users those in force at each moment
 */
public record Credentials(Supplier<AclUsers> users) {
  /** Nobody is asked for a password. */
  public static final Credentials OPEN = ofPassword(null, null);

  /** Only the default user; see {@link Passwords#ofSetting}. */
  public static Credentials ofPassword(@Nullable String password, @Nullable String legacy) {
    AclUsers fixed = AclUsers.initial(Passwords.ofSetting(password, legacy));
    return new Credentials(() -> fixed);
  }

  /** Whether a new connection must authenticate. */
  public boolean required() {
    AclUser user = users.get().defaultUser();
    return !user.enabled() || !user.passwords().acceptsAny();
  }

  public boolean defaultHasPassword() {
    return !users.get().defaultUser().passwords().acceptsAny();
  }

  public boolean accept(byte[] user, byte[] password) {
    return users.get().accept(new String(user, ISO_8859_1), password);
  }
}
