package io.starling.node.importing.live;

import io.starling.node.command.reply.Reply;
import io.starling.node.importing.ImportStoppedException;
import io.starling.node.importing.source.ServerInfo;
import io.starling.node.importing.source.Topology;
import io.starling.node.remote.RespClient;
import java.io.IOException;
import java.io.OutputStream;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One shard of the source, as its replica sees it. It is sent only AUTH, INFO, REPLCONF and PSYNC.
 */
record Source(Topology topology, int shard) {

  private static final Pattern FULL = Pattern.compile("\\+FULLRESYNC (\\w+) (\\d{1,18})");
  private static final String USE_A_FILE = "; import an RDB file instead, or use --scan";

  /** A place in the replication stream: so many bytes into the history with this id. */
  record Position(String history, long offset) {}

  RespClient connect() throws IOException {
    return topology.connect(shard);
  }

  void requireSupported() throws IOException {
    String version = info("default").field("redis_version");
    if (version.matches("[0-6]\\..*")) {
      throw new ImportStoppedException(
          "the source is Redis " + version + ", and a live import needs 7.0 or later" + USE_A_FILE);
    }
  }

  /** Where the stream ends at present. */
  Position position() throws IOException {
    ServerInfo info = info("replication");
    String offset = info.field("master_repl_offset");
    if (!offset.matches("\\d{1,18}")) {
      throw new ImportStoppedException("the source's INFO has no replication offset");
    }
    return new Position(info.field("master_replid"), Long.parseLong(offset));
  }

  /** Receives a snapshot. The stream continues on the same connection. */
  static Position fullSync(RespClient client, OutputStream snapshot) throws IOException {
    String answer = psync(client, "?", -1);
    Matcher full = FULL.matcher(answer);
    if (!full.matches()) {
      throw new ImportStoppedException(
          "the source refuses PSYNC (" + answer.substring(1).strip() + ")" + USE_A_FILE);
    }
    SnapshotTransfer.copy(client.input(), snapshot);
    return new Position(full.group(1), Long.parseLong(full.group(2)));
  }

  /** Continues the stream, and returns its history, which changes when the source fails over. */
  static String resume(RespClient client, Position received) throws IOException {
    String answer = psync(client, received.history(), received.offset() + 1);
    if (!answer.startsWith("+CONTINUE")) {
      throw new ImportStoppedException(
          FULL.matcher(answer).matches()
              ? "it no longer has the writes after offset "
                  + received.offset()
                  + "; unless it was restarted, raise its repl-backlog-size, or --spool-limit if the spool was full"
              : answer);
    }
    String history = answer.substring("+CONTINUE".length()).strip();
    return history.isEmpty() ? received.history() : history;
  }

  private static String psync(RespClient client, String history, long offset) throws IOException {
    client.send("REPLCONF", "capa", "eof", "capa", "psync2");
    // Valkey otherwise uses an older format, and hangs up at a value that does not fit it. Redis
    // refuses the option.
    client.send("REPLCONF", "version", "9.0.0");
    client.flush();
    if (client.read() instanceof Reply.Failure refusal) {
      throw new ImportStoppedException(
          "the source refuses replicas (" + refusal.line().strip() + ")" + USE_A_FILE);
    }
    Reply _ = client.read();
    client.send("PSYNC", history, Long.toString(offset));
    client.flush();
    String answer = SnapshotTransfer.nextLine(client.input());
    if (answer.matches("-(LOADING|NOMASTERLINK|MASTERDOWN|BUSY) .*")) {
      throw new IOException("the source is not ready: " + answer.substring(1));
    }
    return answer;
  }

  private ServerInfo info(String section) throws IOException {
    try (RespClient client = connect()) {
      return ServerInfo.ask(client, section);
    } catch (IOException e) {
      throw new IOException("source: " + e.getMessage(), e);
    }
  }
}
