package io.starling.node.client.transaction;

import io.starling.node.client.connection.CommandQueue;
import io.starling.node.command.Access;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.transaction.TransactionRequests;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;

/**
 * The arguments of {@link TransactionRequests#exec}: a header, then each command's size and words.
 * It is a view of the queue, so a large transaction is not in memory twice.
 */
final class ExecWords {
  private final CommandQueue queue;
  private final List<byte[]> others = new ArrayList<>();

  /**
   * For each word its index in the queue. A negative value is the complement of twice the size of a
   * command, or of twice an index into {@link #others} plus one.
   */
  private int[] sources;

  private int count;

  ExecWords(CommandQueue queue) {
    this.queue = queue;
    this.sources = new int[queue.size() + queue.words().size()];
  }

  /** Appends a command of the queue as it is. */
  void add(int index, int argumentCount) {
    addSource(~(2 * argumentCount));
    int start = queue.start(index);
    for (int i = 0; i < argumentCount; i++) {
      addSource(start + i);
    }
  }

  /** Appends a command of the queue with other arguments. */
  void addRewritten(int index, List<byte[]> rewritten) {
    List<byte[]> queued = queue.arguments(index);
    addSource(~(2 * rewritten.size()));
    for (int i = 0; i < rewritten.size(); i++) {
      byte[] word = rewritten.get(i);
      if (i < queued.size() && Arrays.equals(word, queued.get(i))) {
        addSource(queue.start(index) + i);
      } else {
        addSource(~(2 * others.size() + 1));
        others.add(word);
      }
    }
  }

  private void addSource(int source) {
    if (count == sources.length) {
      sources = Arrays.copyOf(sources, 2 * count);
    }
    sources[count++] = source;
  }

  /**
   * Nothing may be added afterwards. A request that is not large is copied, since it is read often.
   */
  List<byte[]> toRequest(String token, Access access) {
    List<byte[]> view = new View(TransactionRequests.exec(token, access, List.of()));
    return queue.messageBytes() <= Limits.REQUEST_BYTES_MAX ? new ArrayList<>(view) : view;
  }

  private final class View extends AbstractList<byte[]> implements RandomAccess {
    private final List<byte[]> header;

    View(List<byte[]> header) {
      this.header = header;
    }

    @Override
    public byte[] get(int index) {
      if (index < header.size()) {
        return header.get(index);
      }
      int source = sources[Objects.checkIndex(index - header.size(), count)];
      if (source >= 0) {
        return queue.words().get(source);
      }
      return ~source % 2 == 0 ? Integers.format(~source / 2) : others.get(~source / 2);
    }

    @Override
    public int size() {
      return header.size() + count;
    }
  }
}
