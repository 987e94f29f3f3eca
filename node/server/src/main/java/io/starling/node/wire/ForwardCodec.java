package io.starling.node.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import io.starling.node.command.ClientContext;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.ForwardMessage;
import io.starling.node.routing.ForwardMessage.Answer;
import io.starling.node.routing.ForwardMessage.AnswerPart;
import io.starling.node.routing.ForwardMessage.EarlyAnswer;
import io.starling.node.routing.ForwardMessage.Forward;
import io.starling.node.routing.ForwardMessage.NotServedHere;
import io.starling.node.routing.ForwardMessage.ReadElsewhere;
import io.starling.node.routing.ForwardMessage.Took;
import io.starling.node.routing.Levels;
import io.starling.node.routing.Levels.FollowerRead;
import io.starling.node.routing.SegmentRequest;
import io.starling.storage.id.NodeId;
import java.nio.ByteBuffer;
import java.util.List;

/** Forwarded requests and their replies. */
public final class ForwardCodec {
  private ForwardCodec() {}

  /** A message, ready to be written out. */
  public static ForwardMessageProto toProto(ForwardMessage message) {
    ForwardMessageProto.Builder proto = ForwardMessageProto.newBuilder().setId(message.id());
    switch (message) {
      case Forward forward -> proto.setForward(request(forward));
      case Answer answer -> proto.setAnswer(toProto(answer.reply()));
      case EarlyAnswer early ->
          proto.setEarlyAnswer(
              EarlyAnswerProto.newBuilder()
                  .setReply(toProto(early.reply()))
                  .setSegment(early.segment())
                  .setWrite(WriteCodec.toProto(early.write())));
      case Took took -> proto.setTookNanos(took.nanos());
      case AnswerPart part ->
          proto.setAnswerPart(
              AnswerPartProto.newBuilder()
                  .setItems(toProto(part.items()))
                  .setLast(part.last())
                  .setFlattened(part.flattened()));
      case NotServedHere refused ->
          proto.setNotServed(NotServedProto.newBuilder().setResuming(refused.resuming()));
      case ReadElsewhere elsewhere ->
          proto.setElsewhere(
              ElsewhereProto.newBuilder()
                  .setNodeHigh(elsewhere.node().high())
                  .setNodeLow(elsewhere.node().low()));
    }
    return proto.build();
  }

  private static ForwardProto request(Forward forward) {
    SegmentRequest request = forward.request();
    ForwardProto.Builder proto =
        ForwardProto.newBuilder()
            .setSegment(request.segment())
            .setWriteLevel(LevelCodec.toProto(request.levels().write()))
            .setReadLevel(LevelCodec.toProto(request.levels().read()))
            .setDetour(toProto(request.levels().followerRead()))
            .setConnection(request.connection())
            .setResumes(forward.resumes())
            .setDatabase(request.context().database())
            .setLayoutVersion(request.context().layoutVersion())
            .setRoams(request.context().roams())
            .setTracker(request.context().tracker())
            .setNoTouch(!request.context().touches());
    if (!request.context().user().equals(ClientContext.DEFAULT.user())) {
      proto.setUser(request.context().user());
    }
    for (byte[] argument : request.arguments()) {
      proto.addArguments(UnsafeByteOperations.unsafeWrap(argument));
    }
    return proto.build();
  }

  private static ReplyProto toProto(Reply reply) {
    ReplyProto.Builder proto = ReplyProto.newBuilder();
    switch (reply) {
      case Reply.Status status -> proto.setStatus(status.text());
      case Reply.Failure failure ->
          proto.setFailure(
              FailureProto.newBuilder().setCode(failure.code().name()).setText(failure.text()));
      case Reply.Number number -> proto.setNumber(number.value());
      case Reply.Bulk bulk -> proto.setBulk(UnsafeByteOperations.unsafeWrap(bulk.bytes()));
      case Reply.Scalar scalar ->
          proto
              .getScalarBuilder()
              .setKind(scalar.kind().name())
              .setText(UnsafeByteOperations.unsafeWrap(scalar.text()));
      case Reply.Aggregate aggregate ->
          proto
              .getAggregateBuilder()
              .setKind(aggregate.kind().name())
              .setItems(toProto(aggregate.items()));
      case Reply.Nil nil -> proto.setNil(NilProto.getDefaultInstance());
      case Reply.Array array -> proto.setArray(toProto(array.items()));
      case Reply.Pairs pairs -> proto.setPairs(toProto(pairs.keysAndValues()));
    }
    return proto.build();
  }

  private static ReplyListProto toProto(List<Reply> replies) {
    ReplyListProto.Builder proto = ReplyListProto.newBuilder();
    replies.forEach(reply -> proto.addItems(toProto(reply)));
    return proto.build();
  }

  /**
   * The message in these bytes.
   *
   * @throws IllegalArgumentException if there is none
   */
  public static ForwardMessage decode(ByteBuffer bytes) {
    try {
      ForwardMessageProto proto = InPlace.parse(ForwardMessageProto.parser(), bytes);
      return switch (proto.getBodyCase()) {
        case FORWARD ->
            new Forward(
                proto.getId(), request(proto.getForward()), proto.getForward().getResumes());
        case ANSWER -> new Answer(proto.getId(), fromProto(proto.getAnswer()));
        case EARLY_ANSWER -> {
          EarlyAnswerProto early = proto.getEarlyAnswer();
          yield new EarlyAnswer(
              proto.getId(),
              fromProto(early.getReply()),
              WriteCodec.segment(early.getSegment()),
              WriteCodec.fromProto(early.getWrite()));
        }
        case TOOK_NANOS -> new Took(proto.getId(), Math.max(0, proto.getTookNanos()));
        case ANSWER_PART -> {
          AnswerPartProto part = proto.getAnswerPart();
          yield new AnswerPart(
              proto.getId(), fromProto(part.getItems()), part.getLast(), part.getFlattened());
        }
        case NOT_SERVED -> new NotServedHere(proto.getId(), proto.getNotServed().getResuming());
        case ELSEWHERE -> {
          ElsewhereProto node = proto.getElsewhere();
          yield new ReadElsewhere(proto.getId(), new NodeId(node.getNodeHigh(), node.getNodeLow()));
        }
        case BODY_NOT_SET -> throw new IllegalArgumentException("empty forwarding message");
      };
    } catch (InvalidProtocolBufferException malformed) {
      throw new IllegalArgumentException("malformed forwarding message", malformed);
    }
  }

  private static SegmentRequest request(ForwardProto proto) {
    if (proto.getArgumentsCount() == 0) {
      throw new IllegalArgumentException("forwarded request has no command");
    }
    List<byte[]> arguments =
        proto.getArgumentsList().stream().map(ByteString::toByteArray).toList();
    return new SegmentRequest(
            WriteCodec.segment(proto.getSegment()), arguments, levels(proto), proto.getConnection())
        .in(
            new ClientContext(
                proto.getDatabase(),
                proto.hasUser() ? proto.getUser() : ClientContext.DEFAULT.user(),
                proto.getLayoutVersion(),
                proto.getRoams(),
                proto.getTracker(),
                !proto.getNoTouch()));
  }

  private static DetourProto toProto(FollowerRead followerRead) {
    return switch (followerRead) {
      case POSSIBLE -> DetourProto.DETOUR_POSSIBLE;
      case TAKEN -> DetourProto.DETOUR_TAKEN;
      case OVER -> DetourProto.DETOUR_OVER;
    };
  }

  private static Levels levels(ForwardProto proto) {
    FollowerRead followerRead =
        switch (proto.getDetour()) {
          case DETOUR_POSSIBLE -> FollowerRead.POSSIBLE;
          case DETOUR_TAKEN -> FollowerRead.TAKEN;
          case DETOUR_OVER -> FollowerRead.OVER;
          case UNRECOGNIZED -> throw new IllegalArgumentException("unknown follower read mode");
        };
    return new Levels(
        LevelCodec.fromProto(proto.getWriteLevel()),
        LevelCodec.fromProto(proto.getReadLevel()),
        followerRead);
  }

  private static Reply fromProto(ReplyProto proto) {
    return switch (proto.getBodyCase()) {
      case STATUS -> new Reply.Status(proto.getStatus());
      case FAILURE ->
          new Reply.Failure(
              ErrorCode.valueOf(proto.getFailure().getCode()), proto.getFailure().getText());
      case NUMBER -> new Reply.Number(proto.getNumber());
      case BULK -> new Reply.Bulk(proto.getBulk().toByteArray());
      case SCALAR ->
          new Reply.Scalar(
              Reply.Scalar.Kind.valueOf(proto.getScalar().getKind()),
              proto.getScalar().getText().toByteArray());
      case AGGREGATE ->
          new Reply.Aggregate(
              Reply.Aggregate.Kind.valueOf(proto.getAggregate().getKind()),
              fromProto(proto.getAggregate().getItems()));
      case NIL -> Reply.NIL;
      case ARRAY -> new Reply.Array(fromProto(proto.getArray()));
      case PAIRS -> new Reply.Pairs(fromProto(proto.getPairs()));
      case BODY_NOT_SET -> throw new IllegalArgumentException("empty forwarded reply");
    };
  }

  private static List<Reply> fromProto(ReplyListProto proto) {
    return proto.getItemsList().stream().map(ForwardCodec::fromProto).toList();
  }
}
