package io.starling.node.controlloop;

import io.starling.gossip.membership.Member;
import io.starling.gossip.membership.Membership;
import io.starling.gossip.membership.MembershipEvent;
import io.starling.gossip.membership.MembershipEvent.MemberJoined;
import io.starling.gossip.membership.MembershipListener;
import io.starling.storage.id.NodeId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Nodes that are about to stop, so that nobody gives them anything, or have stopped, so that nobody
 * takes it for a failure. They say so themselves, as news of one process: a node that joins again
 * is no leaver any more, however late the news of its former process come. A leaver may also say
 * how long its restart takes. Safe in any thread.
 */
public final class Leavers implements MembershipListener {
  private static final Logger LOG = LoggerFactory.getLogger(Leavers.class);

  private static final Pattern LEAVING =
      Pattern.compile(
          "leaving ([0-9a-f]{%d}) ([0-9a-f]{16})(?: for ([0-9]{1,9})s)?"
              .formatted(NodeId.HEX_LENGTH));

  /** Beyond that some are forgotten; no more than these stop at a time. */
  private static final int REMEMBERED_MAX = 256;

  private final Membership membership;
  private final Member self;
  private final ConcurrentSkipListMap<NodeId, Duration> leaving = new ConcurrentSkipListMap<>();

  public Leavers(Membership membership, Member self) {
    this.membership = membership;
    this.self = self;
  }

  /**
   * Tells everybody that this node is about to stop.
   *
   * @param restart how much longer than usual to wait for it, in whole seconds
   */
  public void announce(Duration restart) {
    String process = HexFormat.of().toHexDigits(self.incarnation());
    String news = "leaving %s %s".formatted(self.nodeId().toHex(), process);
    // Releases before 0.5.0 understand only the short form.
    spread(news);
    if (restart.isPositive()) {
      spread(news + " for " + restart.toSeconds() + "s");
    }
  }

  private void spread(String news) {
    boolean told = membership.spread(news.getBytes(StandardCharsets.US_ASCII));
    LOG.debug("Shutdown announced to peers: {}", told);
  }

  public boolean isLeaving(NodeId node) {
    return leaving.containsKey(node);
  }

  /** Zero unless the node is leaving, and has announced a time. */
  Duration restartTime(NodeId node) {
    return leaving.getOrDefault(node, Duration.ZERO);
  }

  @Override
  public void onEvent(MembershipEvent event) {
    if (event instanceof MemberJoined) {
      leaving.remove(event.member().nodeId());
    }
  }

  @Override
  public void onNews(byte[] news) {
    Matcher said = LEAVING.matcher(new String(news, StandardCharsets.US_ASCII));
    if (!said.matches()) {
      return;
    }
    NodeId node = NodeId.parse(said.group(1));
    if (!isBack(node, HexFormat.fromHexDigitsToLong(said.group(2)))) {
      if (leaving.size() >= REMEMBERED_MAX) {
        leaving.pollFirstEntry();
      }
      if (said.group(3) == null) {
        leaving.putIfAbsent(node, Duration.ZERO);
      } else {
        leaving.put(node, Duration.ofSeconds(Long.parseLong(said.group(3))));
      }
    }
  }

  /** Whether another process of a node is there than the one that leaves. */
  private boolean isBack(NodeId node, long incarnation) {
    return membership.members().stream()
        .anyMatch(member -> member.nodeId().equals(node) && member.incarnation() != incarnation);
  }
}
