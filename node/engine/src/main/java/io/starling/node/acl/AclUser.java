package io.starling.node.acl;

import io.starling.node.command.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One user.
 *
 * @param id distinguishes it from a deleted user of the same name
 * @param payloadFlag a flag of Redis for RESTORE, which is only reported; or empty
 * @param selectors the root permissions first
 */
public record AclUser(
    long id,
    boolean enabled,
    String payloadFlag,
    Passwords passwords,
    List<AclSelector> selectors) {
  static AclUser blank(long id, AclSelector root) {
    return new AclUser(id, false, "", Passwords.NONE, List.of(root));
  }

  /** Returns null if the call, whose arity is valid, is allowed. */
  @Nullable Denial check(Command command, List<byte[]> arguments, MatchBudget budget) {
    Denial denial = selectors.getFirst().check(command, arguments, budget);
    for (int i = 1; denial != null && i < selectors.size(); i++) {
      Denial next = selectors.get(i).check(command, arguments, budget);
      denial = next == null ? null : denial.furthest(next);
    }
    return denial;
  }

  public boolean allowsChannel(byte[] name, boolean isPattern) {
    MatchBudget budget = new MatchBudget();
    return selectors.stream().anyMatch(selector -> selector.allowsChannel(name, isPattern, budget));
  }

  public List<String> flags() {
    return Stream.of(enabled ? "on" : "off", passwords.acceptsAny() ? "nopass" : "", payloadFlag)
        .filter(flag -> !flag.isEmpty())
        .toList();
  }

  /** The rules that create this user, as ACL LIST shows them. */
  public List<String> rules() {
    List<String> rules = new ArrayList<>(flags());
    passwords.hashes().forEach(hash -> rules.add("#" + hash));
    rules.addAll(selectors.getFirst().rules());
    selectors.stream()
        .skip(1)
        .forEach(selector -> rules.add("(" + String.join(" ", selector.rules()) + ")"));
    return rules;
  }

  AclUser withPasswords(Passwords changed) {
    return new AclUser(id, enabled, payloadFlag, changed, selectors);
  }

  AclUser withSelectors(Stream<AclSelector> changed) {
    return new AclUser(id, enabled, payloadFlag, passwords, changed.toList());
  }
}
