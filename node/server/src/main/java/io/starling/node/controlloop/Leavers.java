package io.starling.node.controlloop;

import io.starling.gossip.membership.Member;
import io.starling.gossip.membership.Membership;
import io.starling.gossip.membership.MembershipEvent;
import io.starling.gossip.membership.MembershipEvent.MemberJoined;
import io.starling.gossip.membership.MembershipListener;
import io.starling.storage.id.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Nodes that are about to stop, so that nobody gives them anything, or have stopped, so that nobody
 * takes it for a failure. They say so themselves, as news of one process: a node that joins again
 * is no leaver any more, however late the news of its former process come. Safe in any thread.
 */
public final class Leavers implements MembershipListener {
  private static final Logger LOG = LoggerFactory.getLogger(Leavers.class);

  private static final Pattern LEAVING =
      Pattern.compile("leaving ([0-9a-f]{%d}) ([0-9a-f]{16})".formatted(NodeId.HEX_LENGTH));

  /** Beyond that some are forgotten; no more than these stop at a time. */
  private static final int REMEMBERED_MAX = 256;

  private final Membership membership;
  private final Member self;
  private final ConcurrentSkipListSet<NodeId> leaving = new ConcurrentSkipListSet<>();

  public Leavers(Membership membership, Member self) {
    this.membership = membership;
    this.self = self;
  }

  /** Tells everybody that this node is about to stop. */
  public void announce() {
    String process = HexFormat.of().toHexDigits(self.incarnation());
    String news = "leaving %s %s".formatted(self.nodeId().toHex(), process);
    boolean told = membership.spread(news.getBytes(StandardCharsets.US_ASCII));
    LOG.debug("Shutdown announced to peers: {}", told);
  }

  public boolean isLeaving(NodeId node) {
    return leaving.contains(node);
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
        leaving.pollFirst();
      }
      leaving.add(node);
    }
  }

  /** Whether another process of a node is there than the one that leaves. */
  private boolean isBack(NodeId node, long incarnation) {
    return membership.members().stream()
        .anyMatch(member -> member.nodeId().equals(node) && member.incarnation() != incarnation);
  }
}
