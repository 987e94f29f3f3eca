package io.starling.node.acl;

import io.starling.node.catalog.Catalog;
import io.starling.node.catalog.CatalogChange;
import io.starling.node.catalog.CatalogSnapshot;
import io.starling.node.catalog.Section;
import io.starling.node.command.Command;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The users in force on this node. Changes go through the catalog, and complete as its updates do.
 */
public final class AccessControl {
  private static final int NAME_LENGTH_MAX = 256;

  private final Catalog catalog;
  private final AclLog log;
  private final LongSupplier ids;
  private final List<BiConsumer<AclUsers, AclUsers>> listeners = new CopyOnWriteArrayList<>();
  private volatile AclUsers users;
  private volatile boolean allChannelsByDefault;
  private SortedMap<String, byte[]> source = Collections.emptySortedMap();

  private AccessControl(
      Catalog catalog, Passwords configured, InstantSource clock, LongSupplier ids) {
    this.catalog = catalog;
    this.log = new AclLog(clock);
    this.ids = ids;
    this.users = AclUsers.initial(configured);
  }

  /**
   * @param configured the passwords that the settings give the default user
   * @param ids random numbers
   */
  public static AccessControl following(
      Catalog catalog, Passwords configured, InstantSource clock, LongSupplier ids) {
    AccessControl access = new AccessControl(catalog, configured, clock, ids);
    catalog.watch(access::adopt);
    return access;
  }

  private synchronized void adopt(CatalogSnapshot snapshot) {
    if (!source.equals(snapshot.section(Section.USERS))) {
      source = snapshot.section(Section.USERS);
      AclUsers before = users;
      AclUsers after = before.in(snapshot);
      users = after;
      listeners.forEach(listener -> listener.accept(before, after));
    }
  }

  /**
   * Replaces the passwords that the settings give the default user. Open connections stay.
   *
   * @param retired earlier ones that are still accepted
   */
  public synchronized void rotate(List<String> current, List<String> retired) {
    users = users.rotated(Passwords.of(current), Passwords.of(retired), source);
  }

  public AclUsers users() {
    return users;
  }

  public AclLog log() {
    return log;
  }

  /** The listener gets the users before and after each change, once that is in force. */
  public void onChange(BiConsumer<AclUsers, AclUsers> listener) {
    listeners.add(listener);
  }

  public boolean allChannelsByDefault() {
    return allChannelsByDefault;
  }

  public void setAllChannelsByDefault(boolean all) {
    allChannelsByDefault = all;
  }

  /** Creates or edits a user, with all the rules or none. */
  public CompletableFuture<Reply> setUser(String name, List<String> rules) {
    return catalog.update(snapshot ->
        List.of(
            new CatalogChange.Put(
                Section.USERS, name, UserRules.encode(edit(users.in(snapshot), name, rules)))));
  }

  private AclUser edit(AclUsers current, String name, List<String> rules) {
    if (RuleText.hasSpace(name)) {
      throw new RefusedException("Usernames can't contain spaces or null characters");
    }
    if (name.isEmpty() || name.length() > NAME_LENGTH_MAX) {
      throw new RefusedException("a user name must have 1 to " + NAME_LENGTH_MAX + " bytes");
    }
    RuleText.requireWithinLimits(rules);
    AclSelector blank =
        allChannelsByDefault
            ? AclSelector.NONE.with("allchannels", /* stored= */ false)
            : AclSelector.NONE;
    AclUser old = current.get(name);
    AclUser edited =
        new UserRules(blank, /* stored= */ false)
            .applyAll(old == null ? AclUser.blank(ids.getAsLong(), blank) : old, rules);
    RuleText.requireWithinLimits(edited.rules());
    return name.equals(AclUsers.DEFAULT) ? current.storableDefault(edited) : edited;
  }

  /** Replies with the number of users deleted. */
  public CompletableFuture<Reply> deleteUsers(List<String> names) {
    List<CatalogChange> deletions = new ArrayList<>();
    return catalog
        .update(snapshot -> {
          if (names.contains(AclUsers.DEFAULT)) {
            throw new RefusedException("The 'default' user cannot be removed");
          }
          names.stream()
              .filter(name -> snapshot.get(Section.USERS, name) != null)
              .distinct()
              .forEach(name -> deletions.add(new CatalogChange.Delete(Section.USERS, name)));
          return deletions;
        })
        .thenApply(outcome -> outcome.equals(Reply.OK) ? Reply.number(deletions.size()) : outcome);
  }

  /** Enables the default user with all permissions and only the configured password. */
  public CompletableFuture<Reply> resetDefaultUser() {
    return catalog.delete(Section.USERS, AclUsers.DEFAULT);
  }

  /** Waits until the other nodes have stored this node's users. */
  public CompletableFuture<Reply> save() {
    return catalog.update(snapshot -> List.of());
  }

  /** See {@link io.starling.node.command.CommandServices#scriptDenial}. */
  public @Nullable String scriptDenial(
      String user, Command command, List<byte[]> arguments, LongConsumer work, Executor logging) {
    Denial denial = users.check(user, command, arguments, work);
    if (denial == null) {
      return null;
    }
    // The connection may be on another node.
    logging.execute(() -> log.add(denial, "lua", user, "cmd=" + command.name() + " user=" + user));
    return denial.textInScript();
  }
}
