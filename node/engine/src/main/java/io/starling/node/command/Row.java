package io.starling.node.command;

import io.starling.node.command.ExecutionScope.ByConnection;
import io.starling.node.command.ExecutionScope.ByEverySegment;
import io.starling.node.command.ExecutionScope.BySegment;
import io.starling.node.command.ExecutionScope.Split;
import io.starling.node.command.ExecutionScope.Sweep;
import io.starling.node.command.spec.AclCategory;
import io.starling.node.command.spec.BlockingForm;
import io.starling.node.command.spec.Channels;
import io.starling.node.command.spec.ClusterPortRule;
import io.starling.node.command.spec.HitRule;
import io.starling.node.command.spec.Keys;
import io.starling.node.command.spec.ReplyExtent;
import io.starling.node.command.spec.Secrets;
import io.starling.node.command.spec.Tip;
import io.starling.node.command.spec.Trait;
import io.starling.node.command.spec.WriteKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Declares a command: the only place where facts about it are written down. See
 * docs/develop/adding-a-command.md.
 *
 * <pre>{@code
 * row("hgetall", 2, READ_SLOW, key(READ), HashReads::hgetall)
 *     .since("2.0.0", "Returns all fields with their values.")
 *     .reply(ALL_ELEMENTS, ORDER_VARIES)
 * }</pre>
 *
 * <p>The facts that every command needs are steps, and only the last step returns a {@code Row}, so
 * an incomplete row does not compile. Those that only some commands need are checked by {@link
 * CommandGroup#of}, when the table is built.
 */
public final class Row {
  /** The step that describes a command. */
  public interface Undescribed<T> {
    /**
     * Gives the text of COMMAND DOCS.
     *
     * @param version of Redis that brought the command
     */
    T since(String version, String summary);
  }

  /** The last step of a command on values. */
  public interface WithoutReply {
    /**
     * Describes the reply.
     *
     * @param tip whether the output varies. The tips of a {@link Split} are added to it
     */
    Row reply(ReplyExtent extent, Tip tip);
  }

  /** The last step of any other command. */
  public interface WithoutTips {
    /** In the order in which Redis reports them. */
    Row tips(Tip first, Tip... others);

    default Row noTips() {
      return tips(Tip.NO_TIPS);
    }
  }

  /** Clients wait for the elements of these types. */
  private static final List<AclCategory> QUEUES =
      List.of(AclCategory.LIST, AclCategory.SORTEDSET, AclCategory.STREAM);

  private final String name;
  private final int arity;
  private final CommandFlags flags;
  private final Keys keys;
  private final List<Tip> tips = new ArrayList<>();
  private ExecutionScope scope;
  private String since = "";
  private String summary = "";
  private String syntax = "";
  private ReplyExtent extent = ReplyExtent.SMALL;
  private long traitBits;
  private HitRule hitRule = HitRule.BY_EVALUATOR;
  private Secrets secrets = Secrets.NONE;
  private List<Row> subcommands = List.of();
  private @Nullable List<AclCategory> categories;
  private @Nullable WriteKind writeKind;
  private @Nullable BlockingForm blocking;
  private @Nullable Channels channels;
  private @Nullable ClusterPortRule clusterPortRule;
  private @Nullable Shortcut shortcut;

  private Row(String name, int arity, CommandFlags flags, Keys keys, ExecutionScope scope) {
    this.name = name;
    this.arity = arity;
    this.flags = flags;
    this.keys = keys;
    this.scope = scope;
  }

  /** A command on keys, evaluated by the primary of their segment. */
  public static Undescribed<WithoutReply> row(
      String name, int arity, CommandFlags flags, Keys keys, SegmentCommand evaluator) {
    CommandFlags all = keys.areMovable() ? flags.and(CommandFlag.MOVABLEKEYS) : flags;
    Row row = new Row(name, arity, all, keys, new BySegment(evaluator, Split.REFUSED));
    return row.described(row::withReply);
  }

  /** A command on the whole keyspace; see {@link ByEverySegment}. */
  public static Undescribed<WithoutTips> sweep(
      String name, int arity, CommandFlags flags, Sweep sweep, SegmentCommand inOneSegment) {
    Row row = new Row(name, arity, flags, Keys.NO_KEYS, new ByEverySegment(sweep, inOneSegment));
    return row.described(row::withTips);
  }

  /**
   * A command that the client's connection answers, perhaps with the help of other nodes. Its
   * implementation belongs to the server, which registers it under the same name.
   */
  public static Undescribed<WithoutTips> connection(
      String name, int arity, CommandFlags flags, Keys keys) {
    Row row = new Row(name, arity, flags, keys, new ByConnection(null));
    return row.described(row::withTips);
  }

  /**
   * A {@link #connection} command that involves no other node, and so works at any feature level.
   */
  public static Undescribed<WithoutTips> local(String name, int arity, CommandFlags flags) {
    Row row = new Row(name, arity, flags, Keys.NO_KEYS, new ByConnection(null));
    return row.traits(Trait.LEVEL_ONE).described(row::withTips);
  }

  /** A name such as CLIENT, which does nothing without a subcommand. */
  public static Undescribed<Row> container(String name, Row... subcommands) {
    Row row = new Row(name, -2, CommandFlags.NO_FLAGS, Keys.NO_KEYS, new ByConnection(null));
    if (Stream.of(subcommands).anyMatch(each -> (each.traitBits & Trait.LEVEL_ONE.bit()) != 0)) {
      row.traits(Trait.LEVEL_ONE);
    }
    return row.subcommands(subcommands).described(row);
  }

  /** A command that only nodes send, for a segment as a whole. */
  public static Row internal(String name, int arity, CommandFlags flags, SegmentCommand evaluator) {
    return internal(name, arity, flags, Keys.NO_KEYS, evaluator)
        .reply(ReplyExtent.SMALL, Tip.NO_TIPS);
  }

  /** A command on keys that only nodes send. */
  public static WithoutReply internal(
      String name, int arity, CommandFlags flags, Keys keys, SegmentCommand evaluator) {
    return new Row(name, arity, flags, keys, new BySegment(evaluator, Split.REFUSED))::withReply;
  }

  /**
   * The ACL categories besides those that follow from the flags, also for the subcommands. Required
   * in the groups that imply none.
   */
  public Row acl(AclCategory first, AclCategory... others) {
    categories = Stream.concat(Stream.of(first), Stream.of(others)).toList();
    return this;
  }

  /** States that all ACL categories follow from the flags. */
  public Row aclFromFlags() {
    categories = List.of();
    return this;
  }

  /** Required of a publication, and of a command that may grow a list, sorted set or stream. */
  public Row writeKind(WriteKind kind) {
    writeKind = kind;
    return this;
  }

  /** Required with the flag BLOCKING. */
  public Row blocks(BlockingForm form) {
    blocking = form;
    return this;
  }

  /** Required with the flag PUBSUB. */
  public Row channels(Channels checked) {
    channels = checked;
    return this;
  }

  /**
   * The arguments, for COMMAND DOCS and HELP: keywords, {@code <name>} or {@code <name:type>} with
   * the type {@code key}, {@code int} or {@code float}, {@code [optional]}, {@code (one|other)},
   * and {@code ...} after what may repeat.
   */
  public Row syntax(String arguments) {
    syntax = arguments;
    return this;
  }

  /** Lets the plain port send each segment its own keys, and merge the replies. */
  public Row split(Split split) {
    if (!(scope instanceof BySegment bySegment)) {
      throw invalid("has no keys to split");
    }
    scope = new BySegment(bySegment.command(), split);
    tips.addAll(0, split.tips());
    return this;
  }

  /** Lets a connection command also run in a segment, as part of a transaction or script. */
  public Row nested(SegmentCommand evaluator) {
    require(scope instanceof ByConnection, "already has an evaluator");
    scope = new ByConnection(evaluator);
    return this;
  }

  public Row hits(HitRule rule) {
    hitRule = rule;
    return this;
  }

  /** For a command whose first argument is a key. */
  public Row shortcut(Shortcut usualCalls) {
    require(keys.first() == 1, "has no key for a shortcut");
    shortcut = usualCalls;
    return this;
  }

  public Row secrets(Secrets hidden) {
    secrets = hidden;
    return this;
  }

  public Row onClusterPort(ClusterPortRule rule) {
    clusterPortRule = rule;
    return this;
  }

  public Row traits(Trait... traits) {
    for (Trait trait : traits) {
      traitBits |= trait.bit();
    }
    return this;
  }

  /** For a command that also works without a subcommand; otherwise see {@link #container}. */
  public Row subcommands(Row... rows) {
    subcommands = List.of(rows);
    return this;
  }

  private <T> Undescribed<T> described(T next) {
    return (version, text) -> {
      since = version;
      summary = text;
      return next;
    };
  }

  private Row withReply(ReplyExtent replyExtent, Tip tip) {
    extent = replyExtent;
    return withTips(tip);
  }

  private Row withTips(Tip first, Tip... others) {
    Stream.concat(Stream.of(first), Stream.of(others))
        .filter(tip -> tip != Tip.NO_TIPS)
        .forEach(tips::add);
    return this;
  }

  /**
   * Checks the row and builds its command.
   *
   * @param inherited the ACL categories of its group or container; null if that has none to give
   */
  Command build(CommandGroup group, @Nullable List<AclCategory> inherited) {
    List<AclCategory> subject = categories != null ? categories : inherited;
    if (subject == null) {
      throw invalid("must declare its ACL categories with acl() or aclFromFlags()");
    }
    check(group, subject);
    boolean onlyContains = !subcommands.isEmpty() && arity == -2;
    return new Command(
        name,
        arity,
        flags,
        keys,
        scope,
        new Command.Description(group, since, summary, syntax, List.copyOf(tips)),
        withImplied(onlyContains ? List.of() : subject),
        extent,
        traitBits,
        hitRule,
        Objects.requireNonNullElse(writeKind, WriteKind.PLAIN),
        blocking,
        Objects.requireNonNullElse(channels, Channels.NONE),
        secrets,
        clusterPortRule,
        shortcut,
        subcommands.stream().map(row -> row.build(group, subject)).toList(),
        -1);
  }

  private void check(CommandGroup group, List<AclCategory> subject) {
    require(name.matches("[a-z0-9_.|-]+"), "must have a lower-case name");
    require(
        flags.has(CommandFlag.BLOCKING) == (blocking != null),
        "must declare blocks() if and only if it has the flag BLOCKING");
    require(
        flags.has(CommandFlag.PUBSUB) == (channels != null),
        "must declare channels() if and only if it has the flag PUBSUB");
    boolean mayHandOverWork =
        channels == Channels.FIRST
            || (flags.has(CommandFlag.DENYOOM) && !Collections.disjoint(subject, QUEUES));
    require(writeKind != null || !mayHandOverWork, "must declare its writeKind()");
    if (group != CommandGroup.INTERNAL && scope instanceof BySegment) {
      checkKeys();
    }
    boolean hasHelp = subcommands.stream().anyMatch(row -> row.name.endsWith("|help"));
    for (Row subcommand : subcommands) {
      subcommand.require(
          !hasHelp || subcommand.arity == 2 || !subcommand.syntax.isEmpty(),
          "must declare its syntax() for HELP");
      subcommand.require(subcommand.name.startsWith(name + "|"), "must begin with " + name + "|");
    }
  }

  private void checkKeys() {
    require(!keys.specs().isEmpty(), "runs in a segment and must declare its keys");
    boolean reads = flags.has(CommandFlag.READONLY);
    require(
        reads != flags.has(CommandFlag.WRITE)
            || (!reads && flags.has(CommandFlag.NO_MANDATORY_KEYS)),
        "must have one of the flags READONLY and WRITE");
    require(
        !reads || keys.specs().stream().noneMatch(spec -> spec.usage().writes()),
        "has the flag READONLY but writes a key");
  }

  private Set<AclCategory> withImplied(List<AclCategory> subject) {
    Set<AclCategory> all =
        EnumSet.of(flags.has(CommandFlag.FAST) ? AclCategory.FAST : AclCategory.SLOW);
    all.addAll(subject);
    for (CommandFlag flag : flags) {
      all.addAll(
          switch (flag) {
            case WRITE -> List.of(AclCategory.WRITE);
            case READONLY ->
                subject.contains(AclCategory.SCRIPTING) ? List.of() : List.of(AclCategory.READ);
            case ADMIN -> List.of(AclCategory.ADMIN, AclCategory.DANGEROUS);
            case PUBSUB -> List.of(AclCategory.PUBSUB);
            case BLOCKING -> List.of(AclCategory.BLOCKING);
            default -> List.of();
          });
    }
    return Collections.unmodifiableSet(all);
  }

  private void require(boolean holds, String otherwise) {
    if (!holds) {
      throw invalid(otherwise);
    }
  }

  private IllegalArgumentException invalid(String fault) {
    return new IllegalArgumentException("command '" + name + "' " + fault);
  }
}
