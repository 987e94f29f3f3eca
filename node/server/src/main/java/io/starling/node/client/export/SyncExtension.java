package io.starling.node.client.export;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.util.AttributeKey;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.starling.node.client.connection.Arguments;
import io.starling.node.client.connection.Connection;
import io.starling.node.client.connection.ConnectionCommand;
import io.starling.node.client.connection.ConnectionExtension;
import io.starling.node.client.connection.PortMode;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.node.snapshot.SnapshotException;
import io.starling.node.snapshot.Snapshots;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * SYNC, REPLCONF and PSYNC. A replica falls back to SYNC when PSYNC is refused, so its connection
 * is refused both.
 */
public final class SyncExtension implements ConnectionExtension {
  private static final Logger LOG = LoggerFactory.getLogger(SyncExtension.class);
  private static final AttributeKey<SyncOptions> OPTIONS =
      AttributeKey.valueOf(SyncOptions.class, "options");
  private static final Reply NO_REPLICAS =
      Arguments.error("Starling cannot feed a replica; use redis-cli --rdb for a snapshot");
  private static final List<byte[]> ACL_LIST =
      List.of("acl".getBytes(US_ASCII), "list".getBytes(US_ASCII));
  private static final int REASON_LENGTH_MAX = 900;

  private final Semaphore transfers = new Semaphore(Snapshots.CONCURRENT_MAX);
  private final RdbExport export;
  private final LastBackup lastBackup;

  public SyncExtension(RdbExport export, LastBackup lastBackup) {
    this.lastBackup = lastBackup;
    this.export = export;
  }

  @Override
  public Map<String, ConnectionCommand> commands(PortMode mode) {
    return Map.of(
        "sync",
        ConnectionCommand.inOrder((connection, arguments, reply) -> sync(connection, reply)),
        "psync",
        ConnectionCommand.answering((connection, arguments) -> refuseReplica(connection)),
        "replconf",
        this::replconf);
  }

  @Override
  public void onReset(Connection connection) {
    connection.attribute(OPTIONS).set(SyncOptions.DEFAULT);
  }

  private static SyncOptions optionsOf(Connection connection) {
    return Objects.requireNonNullElse(connection.attribute(OPTIONS).get(), SyncOptions.DEFAULT);
  }

  private static Reply refuseReplica(Connection connection) {
    connection.attribute(OPTIONS).set(optionsOf(connection).asReplica());
    return NO_REPLICAS;
  }

  /** {@code REPLCONF backup-stored <instant>} needs the permissions of a backup, and no others. */
  private void replconf(Connection connection, List<byte[]> arguments, ReplyReceiver reply) {
    if (arguments.size() != 3 || !Arguments.word(arguments.get(1)).equals("backup-stored")) {
      reply.receive(configure(connection, arguments));
      return;
    }
    long instantMillis = Arguments.integer(arguments.get(2)).orElse(0);
    Reply refusal = instantMillis > 0 ? connection.recheck(ACL_LIST) : Arguments.NOT_AN_INTEGER;
    if (refusal == null) {
      connection.holdUntilAnswered();
      var _ = lastBackup.note(instantMillis).thenAcceptAsync(reply::receive, connection.loop());
    } else {
      reply.receive(refusal);
    }
  }

  private static Reply configure(Connection connection, List<byte[]> arguments) {
    if (arguments.size() % 2 == 0) {
      return Arguments.SYNTAX_ERROR;
    }
    SyncOptions options = optionsOf(connection);
    try {
      for (int i = 1; i < arguments.size(); i += 2) {
        options = options.with(arguments.get(i), arguments.get(i + 1));
      }
    } catch (RefusedException refused) {
      return Arguments.error(String.valueOf(refused.getMessage()));
    }
    connection.attribute(OPTIONS).set(options);
    return Reply.OK;
  }

  private void sync(Connection connection, ReplyReceiver reply) {
    SyncOptions options = optionsOf(connection);
    // The catalog holds the password hashes of all users.
    Reply refusal = options.catalog() ? connection.recheck(ACL_LIST) : null;
    if (refusal != null) {
      reply.receive(refusal);
    } else if (options.replica()) {
      reply.receive(NO_REPLICAS);
    } else if (!transfers.tryAcquire()) {
      reply.receive(
          Reply.failure(
              ErrorCode.BUSY, Snapshots.CONCURRENT_MAX + " snapshots are already in progress"));
    } else {
      connection.setBlocked(true);
      new DefaultThreadFactory("starling-snapshot-export", true)
          .newThread(() -> run(connection, options, reply))
          .start();
    }
  }

  private void run(Connection connection, SyncOptions options, ReplyReceiver reply) {
    Reply outcome = Arguments.error("the snapshot was not delivered");
    try {
      outcome = transfer(connection, options);
    } catch (IOException e) {
      connection.kill("snapshot abandoned: " + e.getMessage());
    } finally {
      transfers.release();
      Reply answer = outcome;
      connection
          .loop()
          .execute(() -> {
            connection.setBlocked(false);
            reply.receive(answer);
          });
    }
  }

  /** The client sees the reply only if nothing was streamed. */
  private Reply transfer(Connection connection, SyncOptions options) throws IOException {
    ClientOutput out = new ClientOutput(connection);
    try {
      export.write(options, out);
      LOG.info("Sent a snapshot of {} bytes to {}", out.written(), connection.remoteAddress());
      return Reply.OK;
    } catch (RuntimeException e) {
      String reason = SnapshotException.reasonOf(e).replaceAll("[^ -~]", "?");
      reason = reason.substring(0, Math.min(reason.length(), REASON_LENGTH_MAX));
      LOG.warn("The snapshot for {} failed: {}", connection.remoteAddress(), reason);
      if (out.written() > 0) {
        out.write(("\r\n-SNAPSHOTFAILED " + reason + "\r\n").getBytes(US_ASCII));
        out.flush();
      }
      return Arguments.error("cannot take a snapshot: " + reason);
    }
  }
}
