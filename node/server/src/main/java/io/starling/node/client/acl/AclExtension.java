package io.starling.node.client.acl;

import io.starling.node.acl.AccessControl;
import io.starling.node.acl.Denial;
import io.starling.node.client.connection.Arguments;
import io.starling.node.client.connection.Connection;
import io.starling.node.client.connection.ConnectionCommand;
import io.starling.node.client.connection.ConnectionExtension;
import io.starling.node.client.connection.PortMode;
import io.starling.node.command.Command;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Checks every command against its connection's user, and provides ACL. */
public final class AclExtension implements ConnectionExtension, ConnectionExtension.Check {
  /** Clients match the first sentence. */
  private static final Reply NO_FILE =
      Arguments.error(
          "This Redis instance is not configured to use an ACL file. Starling stores every"
              + " ACL SETUSER on all nodes, so there is nothing to load.");

  private final AccessControl access;
  private final Revocations revocations = new Revocations();

  public AclExtension(AccessControl access) {
    this.access = access;
    access.onChange(revocations::sweep);
  }

  @Override
  public Map<String, ConnectionCommand> commands(PortMode mode) {
    Map<String, ConnectionCommand> commands = new HashMap<>(new AclQueries(access).all());
    commands.put(
        "acl|setuser",
        changing(words -> access.setUser(words.getFirst(), words.subList(1, words.size()))));
    commands.put("acl|deluser", changing(access::deleteUsers));
    commands.put("acl|save", changing(words -> access.save()));
    commands.put("acl|load", ConnectionCommand.answering((connection, arguments) -> NO_FILE));
    return commands;
  }

  /** In a pipeline, a change applies to exactly the commands that follow it. */
  private ConnectionCommand changing(Function<List<String>, CompletableFuture<Reply>> change) {
    return ConnectionCommand.inOrder((connection, arguments, reply) -> {
      // A user who was restricted while this waited must not undo that.
      Reply refusal = connection.recheck(arguments);
      if (refusal != null) {
        reply.receive(refusal);
        return;
      }
      List<String> words = arguments.stream().skip(2).map(Arguments::text).toList();
      revocations.change(connection, () -> change.apply(words), reply);
    });
  }

  @Override
  public List<ConnectionExtension.Check> checks() {
    return List.of(this);
  }

  @Override
  public @Nullable Reply refusal(Connection connection, Command command, List<byte[]> arguments) {
    Denial denial = access.users().check(userOf(connection), command, arguments, connection.work());
    if (denial == null) {
      return null;
    }
    access.log().add(denial, contextOf(connection), userOf(connection), connection.describe());
    return Reply.failure(ErrorCode.NOPERM, denial.text());
  }

  @Override
  public boolean passes(Connection connection, Command command, List<byte[]> arguments) {
    return access.users().check(userOf(connection), command, arguments, connection.work()) == null;
  }

  @Override
  public @Nullable Reply refusalAtExec(
      Connection connection, Command command, List<byte[]> arguments) {
    Denial denial = access.users().check(userOf(connection), command, arguments, connection.work());
    if (denial == null) {
      return null;
    }
    access.log().add(denial, "multi", userOf(connection), connection.describe());
    return Reply.failure(ErrorCode.NOPERM, denial.textAtExec());
  }

  @Override
  public void onWrongPassword(Connection connection, String user) {
    access.log().add(Denial.WRONG_PASSWORD, contextOf(connection), user, connection.describe());
  }

  @Override
  public void onOpen(Connection connection) {
    revocations.add(connection);
  }

  @Override
  public void onClose(Connection connection) {
    revocations.remove(connection);
  }

  private static String userOf(Connection connection) {
    return connection.session().context().user();
  }

  private static String contextOf(Connection connection) {
    return connection.session().transaction() == null ? "toplevel" : "multi";
  }
}
