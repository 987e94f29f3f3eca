package io.starling.node.forwarding;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.node.replication.protocol.Evaluation;
import io.starling.node.replication.protocol.Evaluation.NotServed;
import io.starling.node.replication.protocol.Evaluation.Reason;
import io.starling.node.replication.protocol.Evaluation.Taken;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.protocol.ReadReceiver;
import io.starling.node.replication.protocol.SegmentPause;
import io.starling.node.routing.ForwardMessage;
import io.starling.node.routing.ForwardMessage.Forward;
import io.starling.node.routing.Levels.FollowerRead;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.entry.Version;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rest of the loop, as a test wants it. */
final class FakeDispatcherContext implements DispatcherHost {
  static final NodeId SELF = new NodeId(0, 1);
  static final NodeId PRIMARY = new NodeId(0, 2);

  final List<ForwardMessage> sent = new ArrayList<>();
  final List<NodeId> receivers = new ArrayList<>();
  final List<ReplyReceiver> taken = new ArrayList<>();
  @Nullable NodeId primary = PRIMARY;
  boolean linked = true;
  final List<ReadReceiver> reading = new ArrayList<>();
  @Nullable NodeId ramp;
  @Nullable Version acknowledged;
  boolean reads;
  boolean hot;
  boolean silent;
  SegmentPause pause = SegmentPause.NONE;
  final List<NodeId> told = new ArrayList<>();
  int sentBeforeTelling;
  int submitted;
  int turnedAway;
  int againSoon;
  long nanos;
  final List<ReplyReceiver> large = new ArrayList<>();

  /** Commands that nobody serves just now. */
  String refused = "";

  @Override
  public Evaluation submit(SegmentRequest request, ReplyReceiver reply, Now now) {
    submitted++;
    if (new String(request.arguments().get(0), US_ASCII).equals(refused)) {
      return new NotServed(Reason.OPENING, null);
    }
    if (SELF.equals(primary)) {
      taken.add(reply);
      return new Taken();
    }
    boolean sendsOn = ramp != null && request.levels().followerRead() == FollowerRead.POSSIBLE;
    return sendsOn
        ? new NotServed(Reason.RAMPING, ramp)
        : new NotServed(Reason.NOT_PRIMARY, primary);
  }

  @Override
  public boolean hasAcknowledged(int segment, Version write) {
    return write.equals(acknowledged);
  }

  @Override
  public boolean spreadsReads(int segment) {
    return hot;
  }

  @Override
  public boolean readConfirmed(SegmentRequest request, ReadReceiver receiver, Now now) {
    if (reads) {
      reading.add(receiver);
    }
    return reads;
  }

  @Override
  public @Nullable NodeId primaryOf(int segment) {
    return primary;
  }

  @Override
  public void heard(NodeId node, Now now) {
    silent = false;
  }

  @Override
  public SegmentPause pauseOf(int segment) {
    return pause;
  }

  @Override
  public boolean isSilent(NodeId node) {
    return silent;
  }

  @Override
  public void tellWhoLeads(NodeId asker, int segment) {
    told.add(asker);
    sentBeforeTelling = sent.size();
  }

  @Override
  public void answeredElsewhere(int segment) {}

  @Override
  public boolean send(NodeId to, ForwardMessage message) {
    if (linked) {
      receivers.add(to);
      sent.add(message);
    }
    return linked;
  }

  @Override
  public NodeId self() {
    return SELF;
  }

  @Override
  public void turnedAway(SegmentRequest request) {
    turnedAway++;
  }

  @Override
  public void tryAgainSoon() {
    againSoon++;
  }

  @Override
  public long nanos() {
    return nanos;
  }

  @Override
  public Duration lockTimeout() {
    return Duration.ofSeconds(10);
  }

  @Override
  public void runLarge(SegmentRequest request, ReplyReceiver reply) {
    large.add(reply);
  }

  Forward forward(int index) {
    return (Forward) sent.get(index);
  }
}
