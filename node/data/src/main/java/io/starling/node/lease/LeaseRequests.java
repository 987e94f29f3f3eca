package io.starling.node.lease;

import io.starling.node.lease.AskedList.Sent;
import io.starling.node.lease.LeaseMessage.LeaseAnswer;
import io.starling.node.lease.LeaseMessage.LeaseRequest;
import io.starling.node.lease.LeaseMessage.SegmentEpoch;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The heartbeats that one loop of a node has sent, by peer, so that an answer is counted from when
 * its own request was sent. Remembers a bounded number of requests a peer; an answer to an older
 * one is worthless anyway.
 *
 * <p>What is asked of a peer is cut into lists by segment, so that a change is small to tell
 * whatever the number of segments. A heartbeat is one message for each list that asks for anything:
 * one in all for up to {@link LeaseRequest#SEGMENTS_MAX} segments of a loop.
 */
public final class LeaseRequests {
  private static final int HEARTBEATS_REMEMBERED = 8;

  /** In a failover, each new primary asks before the first answer has arrived. */
  private static final int AT_ONCE_REMEMBERED = 256;

  private final long trustedNanos;
  private final int loop;
  private final int loopCount;
  private final TreeMap<NodeId, TreeMap<Integer, AskedList>> listsByPeer = new TreeMap<>();
  private final HalfLeases halves;
  private long nextNonce;

  /**
   * @param firstNonce a random number: an answer to a request of an earlier process must not match
   * @param loop which of the asking node's loops this is: it asks for the segments that are {@code
   *     loop} modulo {@code loopCount}
   */
  public LeaseRequests(LeaseSettings settings, long firstNonce, int loop, int loopCount) {
    this.trustedNanos = settings.trustedNanos();
    this.nextNonce = firstNonce;
    this.halves = new HalfLeases(settings);
    this.loop = loop;
    this.loopCount = loopCount;
  }

  /**
   * The heartbeat to a peer that is to be sent now.
   *
   * @param asked in the order of the segments
   */
  public List<LeaseMessage> ask(NodeId peer, List<SegmentEpoch> asked, long nowNanos) {
    SortedMap<Integer, AskedList> lists = lists(peer);
    List<LeaseMessage> heartbeat = new ArrayList<>(1);
    for (int from = 0; from < asked.size(); ) {
      int number = number(asked.get(from));
      int end = from + 1;
      while (end < asked.size() && number(asked.get(end)) == number) {
        end++;
      }
      AskedList list =
          lists.computeIfAbsent(number, _ -> new AskedList(number, HEARTBEATS_REMEMBERED));
      heartbeat.add(
          list.ask(
              nextNonce++, asked.subList(from, end), nowNanos, halves.suffices(peer, nowNanos)));
      from = end;
    }
    return heartbeat;
  }

  /**
   * Asks for a few segments between two heartbeats, which ask for them as well from then on.
   *
   * @param asked at most {@link LeaseRequest#SEGMENTS_MAX}
   */
  public LeaseMessage askAtOnce(NodeId peer, List<SegmentEpoch> asked, long nowNanos) {
    AskedList list =
        lists(peer)
            .computeIfAbsent(
                LeaseRequest.LISTS_MAX - 1 - loop,
                number -> new AskedList(number, AT_ONCE_REMEMBERED));
    return list.ask(nextNonce++, asked, nowNanos, /* half= */ false);
  }

  private SortedMap<Integer, AskedList> lists(NodeId peer) {
    return listsByPeer.computeIfAbsent(peer, _ -> new TreeMap<>());
  }

  /** Below the loops of the node, plus 16. */
  private int number(SegmentEpoch asked) {
    return loop + asked.segment() / loopCount / LeaseRequest.SEGMENTS_MAX * loopCount;
  }

  /**
   * Records and returns how long an answer took, from when its own request was sent; empty if that
   * was not one of the last.
   */
  public OptionalLong tookNanos(NodeId peer, LeaseAnswer answer, long nowNanos) {
    for (AskedList list : lists(peer).values()) {
      Sent sent = list.find(answer.nonce());
      if (sent != null) {
        halves.answered(peer, sent.atNanos(), nowNanos);
        return OptionalLong.of(nowNanos - sent.atNanos());
      }
    }
    return OptionalLong.empty();
  }

  /**
   * Hands every lease that an answer grants to {@code grants}; none if it answers no known request.
   */
  public void answered(NodeId peer, LeaseAnswer answer, Grants grants) {
    for (AskedList list : lists(peer).values()) {
      Sent sent = list.find(answer.nonce());
      if (sent != null) {
        grant(sent, answer, grants);
        return;
      }
    }
  }

  private void grant(Sent sent, LeaseAnswer answer, Grants grants) {
    long untilNanos = sent.atNanos() + (sent.half() ? trustedNanos / 2 : trustedNanos);
    TreeSet<Integer> refused = new TreeSet<>(answer.refused());
    for (SegmentEpoch asked : sent.asked()) {
      if (asked.segment() % answer.loopCount() == answer.loop()
          && !refused.contains(asked.segment())) {
        grants.granted(asked.segment(), asked.epoch(), untilNanos);
      }
    }
  }

  /**
   * The peer does not know the list that a heartbeat meant: the next one says it in full.
   *
   * @return whether it was one of the last heartbeats, so that the next should be soon
   */
  public boolean unknownTo(NodeId peer, long nonce) {
    for (AskedList list : lists(peer).values()) {
      if (list.find(nonce) != null) {
        list.forgottenByPeer();
        return true;
      }
    }
    return false;
  }

  /** The connection to a peer broke; it forgets the lists. */
  public void disconnected(NodeId peer) {
    halves.forget(peer);
    lists(peer).values().forEach(AskedList::forgottenByPeer);
  }

  /** Receives the leases of an answer. */
  @FunctionalInterface
  public interface Grants {
    void granted(int segment, long epoch, long trustedUntilNanos);
  }
}
