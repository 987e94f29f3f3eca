package io.starling.node.acl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.starling.node.catalog.CatalogSnapshot;
import io.starling.node.catalog.Section;
import io.starling.node.command.ClientContext;
import io.starling.node.command.Command;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.table.CommandTable;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The users of one catalog snapshot. The default user always exists, and also has the passwords of
 * this node's settings.
 */
public final class AclUsers {
  public static final String DEFAULT = ClientContext.DEFAULT.user();

  private static final byte[] INITIAL_DEFAULT = "0\non\nnopass\n~*\n&*\n+@all".getBytes(ISO_8859_1);

  private record Known(byte[] source, AclUser user) {}

  private final Passwords configured;

  /** Earlier values of the setting. They log in, but are in no rule, and so are never stored. */
  private final Passwords retired;

  private final Map<String, Known> byName = new LinkedHashMap<>();
  private final boolean defaultIsUnrestricted;

  private AclUsers(
      Passwords configured,
      Passwords retired,
      SortedMap<String, byte[]> stored,
      Map<String, Known> previous) {
    this.retired = retired;
    this.configured = configured;
    TreeMap<String, byte[]> sources = new TreeMap<>(stored);
    sources.putIfAbsent(DEFAULT, INITIAL_DEFAULT);
    sources.forEach((name, source) -> {
      Known old = previous.get(name);
      byName.put(
          name,
          old != null && Arrays.equals(old.source(), source)
              ? old
              : new Known(source, decode(name, source, configured)));
    });
    this.defaultIsUnrestricted =
        Objects.requireNonNull(byName.get(DEFAULT)).user().selectors().getFirst().isUnrestricted();
  }

  /** Only the default user, with all permissions. */
  public static AclUsers initial(Passwords configured) {
    return new AclUsers(
        configured, Passwords.NONE, Collections.emptySortedMap(), Collections.emptyMap());
  }

  /** The users of another snapshot. Only those that differ are parsed. */
  AclUsers in(CatalogSnapshot snapshot) {
    return new AclUsers(configured, retired, snapshot.section(Section.USERS), byName);
  }

  /** The same users with other passwords of the setting. */
  AclUsers rotated(Passwords current, Passwords earlier, SortedMap<String, byte[]> stored) {
    Map<String, Known> unchanged = new LinkedHashMap<>(byName);
    unchanged.remove(DEFAULT);
    return new AclUsers(current, earlier, stored, unchanged);
  }

  private static AclUser decode(String name, byte[] source, Passwords configured) {
    AclUser user = UserRules.decode(source);
    if (name.equals(DEFAULT)) {
      for (String hash : configured.hashes()) {
        user = user.withPasswords(user.passwords().plus(hash));
      }
    }
    return user;
  }

  /**
   * The edited default user as it is stored: without the configured passwords, so that changing the
   * setting revokes them.
   */
  AclUser storableDefault(AclUser edited) {
    if (configured.acceptsAny()) {
      return edited;
    }
    if (edited.enabled() && !edited.passwords().hashes().containsAll(configured.hashes())) {
      throw new RefusedException(
          "the default user keeps the password of the `password` setting; change that setting,"
              + " or turn the user off");
    }
    Passwords own = edited.passwords().minus(configured.hashes());
    boolean wasOpen =
        UserRules.decode(Objects.requireNonNull(byName.get(DEFAULT)).source())
            .passwords()
            .acceptsAny();
    return edited.withPasswords(wasOpen && own.hashes().isEmpty() ? Passwords.ANY : own);
  }

  /** In alphabetical order. */
  public List<String> names() {
    return List.copyOf(byName.keySet());
  }

  public @Nullable AclUser get(String name) {
    Known known = byName.get(name);
    return known == null ? null : known.user();
  }

  public AclUser defaultUser() {
    return Objects.requireNonNull(get(DEFAULT));
  }

  public boolean accept(String name, byte[] password) {
    AclUser user = get(name);
    if (user == null || !user.enabled()) {
      return Passwords.NONE.accept(password);
    }
    return user.passwords().accept(password) || (name.equals(DEFAULT) && retired.accept(password));
  }

  /**
   * Returns null if the user may make this call, whose arity is valid. An unknown user may only
   * authenticate.
   */
  public @Nullable Denial check(String name, Command command, List<byte[]> arguments) {
    return check(name, command, arguments, units -> {});
  }

  /** The same, and charges the pattern matching to {@code work}. */
  public @Nullable Denial check(
      String name, Command command, List<byte[]> arguments, LongConsumer work) {
    if (defaultIsUnrestricted && DEFAULT.equals(name)) {
      return null;
    }
    AclUser user = get(name);
    MatchBudget budget = new MatchBudget();
    Denial denial =
        user == null
            ? AclSelector.NONE.check(command, arguments, budget)
            : user.check(command, arguments, budget);
    work.accept(budget.spentUnits());
    return denial;
  }

  /** Whether one selector allows both this call and reading every key. */
  public boolean mayReadAllKeys(String name, List<byte[]> arguments, LongConsumer work) {
    AclUser user = get(name);
    Command command = CommandTable.find(arguments.getFirst());
    MatchBudget budget = new MatchBudget();
    boolean allowed =
        user != null
            && command != null
            && user.selectors().stream()
                .anyMatch(selector ->
                    selector.readsAllKeys() && selector.check(command, arguments, budget) == null);
    work.accept(budget.spentUnits());
    return allowed;
  }

  /** The lines of ACL LIST. */
  public List<String> lines() {
    return byName.entrySet().stream()
        .map(each ->
            "user " + each.getKey() + " " + String.join(" ", each.getValue().user().rules()))
        .toList();
  }
}
