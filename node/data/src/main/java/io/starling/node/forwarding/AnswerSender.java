package io.starling.node.forwarding;

import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.resp.ReplyWriter;
import io.starling.node.routing.ForwardMessage;
import io.starling.node.routing.ForwardMessage.Answer;
import io.starling.node.routing.ForwardMessage.AnswerPart;
import io.starling.node.routing.ForwardMessage.EarlyAnswer;
import io.starling.node.routing.ForwardMessage.NotServedHere;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Version;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Sends the answers to forwarded requests. A long or deep reply goes in several messages. Small
 * messages always find room on the way to a node; where there is none for a large answer, a read is
 * refused, so that it is asked for again, and reads of that node are refused unread until the next
 * tick.
 */
final class AnswerSender {
  /** As much as so many parts is not cut. */
  private static final long WHOLE_PARTS = 3;

  /** No reply of feature level 1, whose nodes know no {@link FlatReply}, has a larger item. */
  private static final long ITEM_BYTES_MAX = Entry.VALUE_LENGTH_MAX + 1024L;

  /** An early answer travels twice. */
  private static final long EARLY_BYTES_MAX = 512;

  /** The way to the other nodes. */
  @FunctionalInterface
  interface Link {
    /** Sends; false if it was certainly not sent. */
    boolean send(NodeId to, ForwardMessage message);
  }

  private final Link link;
  private final long partBytes;
  private final SortedSet<NodeId> crowded = new TreeSet<>();
  private long lastId;
  private long lastConnection;
  private long lastNanos;
  private boolean lastCameAlone;

  /**
   * @param partBytes see {@link DispatcherSettings}
   */
  AnswerSender(Link link, long partBytes) {
    this.link = link;
    this.partBytes = partBytes;
  }

  /** Whether there was no room for a large answer to that node lately. */
  boolean isCrowded(NodeId to) {
    return !crowded.isEmpty() && crowded.contains(to);
  }

  /** Time has passed: there may be room again. */
  void tick() {
    crowded.clear();
  }

  /**
   * Answers a request.
   *
   * @param mayHaveWritten then it must not be evaluated again
   */
  void answer(NodeId to, long id, Reply reply, boolean mayHaveWritten) {
    if (sendInParts(to, id, reply)) {
      return;
    }
    crowded.add(to);
    Reply lost =
        Reply.failure(
            ErrorCode.UNKNOWN,
            "the write was applied, but its reply was dropped because the peer send queue is full");
    boolean _ = link.send(to, mayHaveWritten ? new Answer(id, lost) : new NotServedHere(id));
  }

  /**
   * Notes a forward, and says whether it follows no other of its connection that came with it. The
   * rest of a pipeline would gain little from early answers, and pay for two answers each.
   */
  boolean comesAlone(long connection, long id, long nowNanos) {
    if (id != lastId || connection != lastConnection) {
      lastCameAlone = connection != lastConnection || nowNanos != lastNanos;
      lastId = id;
      lastConnection = connection;
      lastNanos = nowNanos;
    }
    return lastCameAlone;
  }

  /** Sends a small reply ahead of its commit. It may be lost. */
  void answerEarly(NodeId to, long id, Reply reply, int segment, Version write) {
    if (!FlatReply.isTooDeepForMessage(reply) && ReplyWriter.sizeOf(reply) <= EARLY_BYTES_MAX) {
      boolean _ = link.send(to, new EarlyAnswer(id, reply, segment, write));
    }
  }

  private static boolean isOneItem(Reply reply) {
    return reply instanceof Reply.Bulk(byte[] bytes)
        ? bytes.length <= Entry.VALUE_LENGTH_MAX
        : reply instanceof Reply.Number || reply instanceof Reply.Nil || Reply.OK.equals(reply);
  }

  private boolean sendInParts(NodeId to, long id, Reply reply) {
    if (isOneItem(reply)) {
      return link.send(to, new Answer(id, reply));
    }
    if (!FlatReply.isTooDeepForMessage(reply)) {
      long size = ReplyWriter.sizeOf(reply);
      if (size <= WHOLE_PARTS * partBytes
          || (size <= ITEM_BYTES_MAX && !(reply instanceof Reply.Array))) {
        return link.send(to, new Answer(id, reply));
      }
      if (reply instanceof Reply.Array(List<Reply> items)
          && items.stream().allMatch(item -> ReplyWriter.sizeOf(item) <= ITEM_BYTES_MAX)) {
        return sendItems(to, id, items, /* flattened= */ false);
      }
    }
    return sendItems(to, id, FlatReply.flatten(reply), /* flattened= */ true);
  }

  private boolean sendItems(NodeId to, long id, List<Reply> items, boolean flattened) {
    List<Reply> part = new ArrayList<>();
    long bytes = 0;
    for (Reply item : items) {
      if (bytes > partBytes) {
        if (!link.send(to, new AnswerPart(id, part, /* last= */ false, flattened))) {
          return false;
        }
        part = new ArrayList<>();
        bytes = 0;
      }
      part.add(item);
      bytes += ReplyWriter.sizeOf(item);
    }
    return link.send(to, new AnswerPart(id, part, /* last= */ true, flattened));
  }
}
