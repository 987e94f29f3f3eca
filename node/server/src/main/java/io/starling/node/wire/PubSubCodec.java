package io.starling.node.wire;

import static com.google.protobuf.UnsafeByteOperations.unsafeWrap;

import com.google.protobuf.InvalidProtocolBufferException;
import io.starling.node.command.Effect.Publication;
import io.starling.node.pubsub.NameFilter;
import io.starling.node.pubsub.PubSubMessage;
import io.starling.node.pubsub.PubSubMessage.Ack;
import io.starling.node.pubsub.PubSubMessage.Answer;
import io.starling.node.pubsub.PubSubMessage.Batch;
import io.starling.node.pubsub.PubSubMessage.Query;
import io.starling.node.pubsub.SubscriberCounts;
import io.starling.node.pubsub.SubscriptionKind;
import io.starling.storage.entry.Key;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Encodes the pub/sub messages between nodes. */
public final class PubSubCodec {
  /** By their number on the wire. */
  private static final List<SubscriptionKind> KINDS =
      List.of(SubscriptionKind.CHANNEL, SubscriptionKind.PATTERN, SubscriptionKind.SHARD);

  private PubSubCodec() {}

  public static byte[] encode(PubSubMessage message) {
    PubSubProto.Builder proto = PubSubProto.newBuilder().setIncarnation(message.incarnation());
    switch (message) {
      case Batch batch -> proto.setBatch(toProto(batch));
      case Ack ack ->
          proto.setAck(
              PubSubProto.Ack.newBuilder()
                  .setNext(ack.next())
                  .addAllReceivers(ack.receivers())
                  .setResend(ack.resend()));
      case Query query -> proto.setQuery(toProto(query.filter()).setId(query.id()));
      case Answer answer -> proto.setAnswer(toProto(answer.counts()).setId(answer.id()));
    }
    return proto.build().toByteArray();
  }

  private static PubSubProto.Batch.Builder toProto(Batch batch) {
    PubSubProto.Batch.Builder proto =
        PubSubProto.Batch.newBuilder()
            .setOldest(batch.oldest())
            .setFirst(batch.first())
            .setEnd(batch.end());
    for (Publication each : batch.publications()) {
      proto.addItems(
          PubSubProto.Item.newBuilder()
              .setChannel(unsafeWrap(each.channel()))
              .setMessage(unsafeWrap(each.message()))
              .setSharded(each.sharded()));
    }
    return proto;
  }

  private static PubSubProto.Query.Builder toProto(NameFilter filter) {
    PubSubProto.Query.Builder proto =
        PubSubProto.Query.newBuilder().setKind(KINDS.indexOf(filter.kind()));
    filter.names().forEach(name -> proto.addNames(unsafeWrap(name.bytes())));
    return filter.pattern() == null ? proto : proto.setPattern(unsafeWrap(filter.pattern()));
  }

  private static PubSubProto.Answer.Builder toProto(SubscriberCounts counts) {
    PubSubProto.Answer.Builder proto = PubSubProto.Answer.newBuilder();
    counts
        .byName()
        .forEach((name, count) ->
            proto.addCounts(
                PubSubProto.Count.newBuilder()
                    .setName(unsafeWrap(name.bytes()))
                    .setSubscribers(count)));
    return proto.setOverLimit(counts.isOverLimit());
  }

  /**
   * Reads what {@link #encode} wrote.
   *
   * @throws IllegalArgumentException if the message is malformed
   */
  public static PubSubMessage decode(ByteBuffer bytes) {
    PubSubProto proto;
    try {
      proto = PubSubProto.parseFrom(bytes);
    } catch (InvalidProtocolBufferException malformed) {
      throw new IllegalArgumentException("malformed pub/sub message", malformed);
    }
    long incarnation = proto.getIncarnation();
    return switch (proto.getBodyCase()) {
      case BATCH -> batch(incarnation, proto.getBatch());
      case ACK ->
          new Ack(
              incarnation,
              proto.getAck().getNext(),
              proto.getAck().getReceiversList(),
              proto.getAck().getResend());
      case QUERY -> new Query(incarnation, proto.getQuery().getId(), filter(proto.getQuery()));
      case ANSWER -> new Answer(incarnation, proto.getAnswer().getId(), counts(proto.getAnswer()));
      case BODY_NOT_SET -> throw new IllegalArgumentException("empty pub/sub message");
    };
  }

  private static Batch batch(long incarnation, PubSubProto.Batch proto) {
    List<Publication> publications = new ArrayList<>(proto.getItemsCount());
    for (PubSubProto.Item item : proto.getItemsList()) {
      publications.add(
          new Publication(
              item.getChannel().toByteArray(), item.getMessage().toByteArray(), item.getSharded()));
    }
    return new Batch(
        incarnation, proto.getOldest(), proto.getFirst(), proto.getEnd(), publications);
  }

  private static NameFilter filter(PubSubProto.Query proto) {
    if (proto.getKind() < 0 || proto.getKind() >= KINDS.size()) {
      throw new IllegalArgumentException("unknown subscription kind " + proto.getKind());
    }
    SubscriptionKind kind = KINDS.get(proto.getKind());
    return proto.hasPattern()
        ? NameFilter.matching(kind, proto.getPattern().toByteArray())
        : NameFilter.listing(
            kind, proto.getNamesList().stream().map(name -> Key.of(name.toByteArray())).toList());
  }

  private static SubscriberCounts counts(PubSubProto.Answer proto) {
    SubscriberCounts counts = new SubscriberCounts();
    for (PubSubProto.Count count : proto.getCountsList()) {
      counts.add(Key.of(count.getName().toByteArray()), count.getSubscribers());
    }
    if (proto.getOverLimit()) {
      counts.markOverLimit();
    }
    return counts;
  }
}
