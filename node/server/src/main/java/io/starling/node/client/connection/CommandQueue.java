package io.starling.node.client.connection;

import io.starling.node.command.Command;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.table.CommandTable;
import io.starling.node.resp.ArgumentList;
import io.starling.node.resp.RequestLimits;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The commands of a connection since MULTI, with all their arguments in one list. Other threads may
 * read stale counts.
 */
public final class CommandQueue {
  /** Without large requests. */
  public static final int COMMANDS_MAX = 100_000;

  /** For each command, here and while EXEC runs. */
  private static final int COMMAND_BYTES = 32;

  private ArgumentList words = new ArgumentList();

  /** For each command its id, and the index after its last word. */
  private int[] commands = new int[16];

  private final Map<String, byte[]> scripts = new TreeMap<>();
  private int size;
  private long bytes;
  private long messageBytes;
  private boolean failed;

  /** Adds a command that has passed its checks. A failed queue keeps nothing. */
  public void add(Command command, List<byte[]> arguments) {
    if (failed) {
      return;
    }
    for (int i = 0; i < arguments.size(); i++) {
      byte[] word = arguments.get(i);
      bytes += ArgumentList.bytesOf(words.size(), word.length);
      messageBytes += word.length + RequestLimits.ARGUMENT_OVERHEAD_BYTES;
      words.add(word);
    }
    if (2 * size == commands.length) {
      commands = Arrays.copyOf(commands, 4 * size);
    }
    commands[2 * size] = command.id();
    commands[2 * size + 1] = words.size();
    bytes += COMMAND_BYTES;
    size++;
  }

  /** Keeps the source of a script that a queued command names. */
  public void keepScript(String name, byte[] source) {
    if (!failed && scripts.putIfAbsent(name, source) == null) {
      bytes += source.length;
    }
  }

  public byte @Nullable [] script(String name) {
    return scripts.get(name);
  }

  /** A command was refused: EXEC will abort. */
  public void fail() {
    failed = true;
    scripts.clear();
    words = new ArgumentList();
    commands = new int[0];
    size = 0;
    bytes = 0;
    messageBytes = 0;
  }

  public boolean hasFailed() {
    return failed;
  }

  public int size() {
    return size;
  }

  public Command command(int index) {
    return CommandTable.byId().get(commands[2 * index]);
  }

  public List<byte[]> arguments(int index) {
    return words.subList(start(index), commands[2 * index + 1]);
  }

  /** The arguments of all commands. */
  public List<byte[]> words() {
    return words;
  }

  /** Where a command begins in the {@link #words}. */
  public int start(int index) {
    return index == 0 ? 0 : commands[2 * index - 1];
  }

  /** The memory that it takes. */
  public long bytes() {
    return bytes;
  }

  /** What it counts towards {@link Limits#REQUEST_BYTES_MAX}. */
  public long messageBytes() {
    return messageBytes;
  }
}
