package io.starling.node.importing.live;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.node.command.argument.Ascii;
import io.starling.node.command.reply.Reply;
import io.starling.node.importing.ImportStoppedException;
import io.starling.node.importing.Retry;
import io.starling.node.remote.Pipeline;
import io.starling.node.remote.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Applies each write exactly once. A batch is one transaction, which watches a key with the offset
 * of the last applied write and advances it. After any failure that key says what is left to do,
 * and of two attempts from one offset only one can commit.
 */
final class BatchApplier {
  private static final int WINDOW_MAX = 1 << 20;

  private final Pipeline target;
  private final String offsetKey;
  private final Omissions omissions;
  private final Consumer<String> notices;
  private List<SourceWrite> pending = List.of();
  private long storedOffset;
  private long sentOffset;
  private boolean repliesLost;

  /** Writes in one attempt. It halves after a failure, whose cause may be size, and grows back. */
  private int window = WINDOW_MAX;

  /** Up to here, a transaction that exceeds the target's limits may be applied in parts. */
  private long divisibleUntilOffset;

  BatchApplier(Pipeline target, String offsetKey, Omissions omissions, Consumer<String> notices) {
    this.target = target;
    this.offsetKey = offsetKey;
    this.omissions = omissions;
    this.notices = notices;
  }

  /** Whether a batch has committed whose replies, and so whose errors, were not seen. */
  boolean repliesLost() {
    return repliesLost;
  }

  void apply(List<SourceWrite> batch) throws IOException {
    for (SourceWrite write : batch) {
      if (write.isFunction()) {
        applyFunction(write);
      }
    }
    pending = batch.stream().filter(write -> !write.isFunction()).toList();
    while (!pending.isEmpty()) {
      for (String refused : Retry.until("write to the target", this::attempt)) {
        omissions.add(refused);
      }
    }
  }

  /** Libraries are outside transactions, but these commands can be repeated. */
  private void applyFunction(SourceWrite write) throws IOException {
    Reply reply =
        Retry.until(
            "change the target's functions",
            () -> {
              Reply answer = target.exchange(write.commands()).getFirst();
              if (answer instanceof Reply.Failure failure && TargetCommands.isTemporary(failure)) {
                throw new IOException(failure.line());
              }
              return answer;
            });
    if (reply instanceof Reply.Failure failure && !failure.line().equals("ERR Library not found")) {
      omissions.add(
          "FUNCTION " + Translation.word(write.commands().getFirst(), 1) + ": " + failure.line());
    }
  }

  /** Returns the writes that the target has refused for good. */
  private List<String> attempt() throws IOException {
    try {
      begin();
      if (pending.isEmpty()) {
        target.reset();
        return List.of();
      }
      int end = Math.min(window, pending.size());
      while (end < pending.size() && !mayCutBefore(pending.get(end))) {
        end++;
      }
      return commit(pending.subList(0, end));
    } catch (IOException e) {
      target.reset();
      throw e;
    }
  }

  private boolean mayCutBefore(SourceWrite write) {
    return !write.joined() || write.offset() <= divisibleUntilOffset;
  }

  /** MULTI is confirmed before any write is sent, since they would run one by one without it. */
  private void begin() throws IOException {
    List<Reply> replies =
        target.exchange(
            List.of(
                RespClient.words("WATCH", offsetKey),
                RespClient.words("GET", offsetKey),
                RespClient.words("MULTI")));
    for (Reply reply : replies) {
      TargetCommands.requireSuccess(reply);
    }
    String found =
        replies.get(1) instanceof Reply.Bulk(byte[] bytes) ? new String(bytes, US_ASCII) : "0";
    if (found.equals(Long.toString(storedOffset))) {
      return;
    }
    for (int i = 0; i < pending.size() && pending.get(i).offset() <= sentOffset; i++) {
      if (found.equals(Long.toString(pending.get(i).offset()))) {
        repliesLost = true;
        committed(i + 1);
        return;
      }
    }
    throw new ImportStoppedException(
        "it is at offset "
            + found
            + " instead of "
            + storedOffset
            + ", so it has lost writes or was changed by another client");
  }

  private void committed(int writes) {
    storedOffset = pending.get(writes - 1).offset();
    pending = pending.subList(writes, pending.size());
  }

  private List<String> commit(List<SourceWrite> writes) throws IOException {
    int usual = window;
    window = Math.max(1, Math.min(window, writes.size()) / 2);
    sentOffset = Math.max(sentOffset, writes.getLast().offset());
    List<List<byte[]>> commands = transaction(writes);
    List<Reply> replies = target.exchange(commands);
    if (replies.getLast() instanceof Reply.Array(List<Reply> results)) {
      committed(writes.size());
      window = Math.min(WINDOW_MAX, usual + usual / 4 + 1);
      return failures(commands, results);
    }
    for (Reply reply : replies) {
      if (reply instanceof Reply.Failure failure
          && !TargetCommands.isTemporary(failure)
          && failure.line().matches("(ERR|EXECABORT) .*")) {
        return refused(writes, failure);
      }
      TargetCommands.requireSuccess(reply);
    }
    throw new IOException("the watch on " + offsetKey + " was lost");
  }

  /** Smaller attempts follow, until one write is left to blame. */
  private List<String> refused(List<SourceWrite> writes, Reply.Failure failure) {
    target.reset();
    if (writes.size() == 1) {
      pending = pending.subList(1, pending.size());
      return List.of(writes.getFirst().describe() + ": " + failure.line());
    }
    if (writes.stream().skip(1).noneMatch(this::mayCutBefore)) {
      divisibleUntilOffset = writes.getLast().offset();
      notices.accept(
          "Applying a transaction of " + writes.size() + " commands in parts: " + failure.line());
    }
    return List.of();
  }

  /**
   * The offset is absent while the writes run, so that SWAPDB cannot carry it off. It ends in
   * database 0.
   */
  private List<List<byte[]>> transaction(List<SourceWrite> writes) {
    List<List<byte[]>> commands = new ArrayList<>();
    commands.add(RespClient.words("DEL", offsetKey));
    int database = 0;
    for (SourceWrite write : writes) {
      if (write.database() != database) {
        database = write.database();
        commands.add(RespClient.words("SELECT", Integer.toString(database)));
      }
      commands.addAll(write.commands());
    }
    commands.add(RespClient.words("SELECT", "0"));
    commands.add(RespClient.words("SET", offsetKey, Long.toString(writes.getLast().offset())));
    commands.add(RespClient.words("EXEC"));
    return commands;
  }

  private static List<String> failures(List<List<byte[]>> commands, List<Reply> results) {
    List<String> failures = new ArrayList<>();
    int database = 0;
    for (int i = 0; i < results.size(); i++) {
      List<byte[]> command = commands.get(i);
      if (results.get(i) instanceof Reply.Failure failure) {
        failures.add(
            Translation.describe(command, database)
                + ": "
                + Translation.reason(command, failure.line()));
      } else if (Ascii.spells(command.getFirst(), "select")) {
        database = Integer.parseInt(Translation.word(command, 1));
      }
    }
    return failures;
  }
}
