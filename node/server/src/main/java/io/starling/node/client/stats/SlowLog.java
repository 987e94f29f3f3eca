package io.starling.node.client.stats;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.starling.node.command.reply.Reply;
import io.starling.node.resp.ReplyWriter;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** The latest slow commands, as SLOWLOG GET returns them. Any thread. */
public final class SlowLog {
  private static final int ARGUMENTS_MAX = 32;
  private static final int ARGUMENT_BYTES_MAX = 128;

  /** The oldest entries are dropped above this encoded size, whatever length is configured. */
  private static final long BYTES_MAX = 8L << 20;

  private final Deque<Reply> entries = new ArrayDeque<>();
  private final InstantSource wallClock;
  private long bytes;
  private long nextId;

  SlowLog(InstantSource wallClock) {
    this.wallClock = wallClock;
  }

  synchronized void add(List<byte[]> arguments, long micros, CommandRecorder.Client client) {
    Reply entry =
        new Reply.Array(
            List.of(
                Reply.number(nextId++),
                Reply.number(wallClock.instant().getEpochSecond()),
                Reply.number(micros),
                new Reply.Array(
                    abbreviate(arguments).stream().<Reply>map(Reply.Bulk::new).toList()),
                Reply.Bulk.of(client.address()),
                Reply.Bulk.of(client.name())));
    entries.addFirst(entry);
    bytes += ReplyWriter.sizeOf(entry);
    while (entries.size() > client.settings().slowLogLength() || bytes > BYTES_MAX) {
      bytes -= ReplyWriter.sizeOf(entries.removeLast());
    }
  }

  /** At most {@code count} entries, the newest first. */
  public synchronized List<Reply> latest(long count) {
    return entries.stream().limit(count).toList();
  }

  public synchronized int size() {
    return entries.size();
  }

  public synchronized void clear() {
    entries.clear();
    bytes = 0;
  }

  /** The first arguments, each cut to its first bytes, and what is left out. */
  static List<byte[]> abbreviate(List<byte[]> arguments) {
    int kept = arguments.size() > ARGUMENTS_MAX ? ARGUMENTS_MAX - 1 : arguments.size();
    List<byte[]> shown = new ArrayList<>(kept + 1);
    for (int i = 0; i < kept; i++) {
      shown.add(truncate(arguments.get(i)));
    }
    if (kept < arguments.size()) {
      shown.add(("... (" + (arguments.size() - kept) + " more arguments)").getBytes(ISO_8859_1));
    }
    return shown;
  }

  private static byte[] truncate(byte[] argument) {
    int excess = argument.length - ARGUMENT_BYTES_MAX;
    if (excess <= 0) {
      return argument;
    }
    String start = new String(argument, 0, ARGUMENT_BYTES_MAX, ISO_8859_1);
    return (start + "... (" + excess + " more bytes)").getBytes(ISO_8859_1);
  }
}
