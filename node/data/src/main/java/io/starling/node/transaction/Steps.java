package io.starling.node.transaction;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import io.starling.node.command.Access;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.command.transaction.TransactionRequests;
import io.starling.node.routing.Levels;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.transaction.proto.TransactionProto.Changes;
import io.starling.node.transaction.proto.TransactionProto.Head;
import io.starling.node.transaction.proto.TransactionProto.Id;
import io.starling.node.transaction.proto.TransactionProto.Invocation;
import io.starling.node.transaction.proto.TransactionProto.KeyName;
import io.starling.node.transaction.proto.TransactionProto.Page;
import io.starling.node.transaction.proto.TransactionProto.Step;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.keyspace.StoredKeys;
import io.starling.storage.keyspace.TransactionId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts between the messages of the protocol and requests, replies, keys and entries. */
public final class Steps {
  /** Primaries whose wall clocks are further apart do not share a transaction's time. */
  public static final long CLOCK_SKEW_MILLIS_MAX = 10_000;

  /**
   * The first byte of a page of a log, if its part continues in the next page. Otherwise it is 0.
   */
  public static final byte LOG_PART_GOES_ON = 1;

  /** Above the numbers of client connections. */
  private static final long CONNECTION_BIT = 1L << 62;

  private static final int LARGE_LOCK_OVERHEAD_BYTES = 60;

  private Steps() {}

  /** What a large request's lock takes at the primary, with the key's deadline. */
  public static long largeLockBytes(Key key) {
    return 2L * key.length() + LARGE_LOCK_OVERHEAD_BYTES;
  }

  public static Step.Builder of(TransactionId id) {
    return Step.newBuilder().setId(encode(id));
  }

  /**
   * Each attempt counts as a connection: its steps keep their order, and delay no others. Its
   * renewals count as another, since they must not wait behind its writes.
   */
  public static SegmentRequest request(int segment, Step step, Access access, WriteLevel level) {
    KeyName key = firstKey(step);
    boolean renews = step.hasFetch() && step.getFetch().getPagesCount() == 0;
    long connection = connectionOf(decode(step.getId()));
    return new SegmentRequest(
        segment,
        key == null
            ? TransactionRequests.step(access, step.toByteArray())
            : TransactionRequests.step(access, step.toByteArray(), key.getKey().toByteArray()),
        new Levels(level, Levels.ReadLevel.PRIMARY, Levels.FollowerRead.OVER),
        renews ? connection ^ (CONNECTION_BIT - 1) : connection);
  }

  /** That of an attempt's steps, other than renewals. */
  public static long connectionOf(TransactionId id) {
    return CONNECTION_BIT | ((id.driver() + id.attempt()) & (CONNECTION_BIT - 1));
  }

  private static @Nullable KeyName firstKey(Step step) {
    if (step.getLock().getKeysCount() > 0) {
      return step.getLock().getKeys(0);
    }
    Changes changes =
        step.hasPrepare() ? step.getPrepare().getChanges() : step.getDecide().getChanges();
    return changes.getKeysCount() > 0 ? changes.getKeys(0).getName() : null;
  }

  /** The result shares the array, which must not change. */
  public static <T> T parse(Parser<T> parser, byte[] bytes) {
    try {
      CodedInputStream in = wrap(bytes).newCodedInput();
      in.enableAliasing(true);
      return parser.parseFrom(in);
    } catch (InvalidProtocolBufferException malformed) {
      throw new RefusedException("malformed transaction message: " + malformed.getMessage());
    }
  }

  public static ByteString wrap(byte[] immutable) {
    return UnsafeByteOperations.unsafeWrap(immutable);
  }

  public static Id encode(TransactionId id) {
    return Id.newBuilder().setDriver(id.driver()).setAttempt(id.attempt()).build();
  }

  public static KeyName encode(DatabaseKey key) {
    return KeyName.newBuilder().setDatabase(key.database()).setKey(wrap(key.key().bytes())).build();
  }

  public static TransactionId decode(Id id) {
    return new TransactionId(id.getDriver(), id.getAttempt());
  }

  public static DatabaseKey decode(KeyName name) {
    return new DatabaseKey(name.getDatabase(), Key.of(name.getKey().toByteArray()));
  }

  public static Head head(EntryHeader header, byte[] value) {
    return Head.newBuilder()
        .setValue(wrap(value))
        .setExpireAtMillis(header.expireAtMillis())
        .setValueFlags(header.valueFlags())
        .build();
  }

  public static Page page(long file, int number, byte @Nullable [] content) {
    Page.Builder page = Page.newBuilder().setFile(file).setNumber(number);
    return (content == null ? page : page.setContent(wrap(content))).build();
  }

  /** Cuts a part of a log into the pages that follow {@code lastPage}; none if it is empty. */
  public static List<Page> logPages(Changes part, int lastPage, int pageBytes) {
    List<Page> pages = new ArrayList<>();
    ByteString left = part.toByteString();
    while (!left.isEmpty()) {
      int length = Math.min(left.size(), pageBytes);
      byte[] content = new byte[1 + length];
      content[0] = length < left.size() ? LOG_PART_GOES_ON : 0;
      left.substring(0, length).copyTo(content, 1);
      left = left.substring(length);
      pages.add(page(0, lastPage + pages.size() + 1, content));
    }
    return pages;
  }

  public static Page pageName(Key stored) {
    return page(StoredKeys.fileOf(stored), StoredKeys.numberOf(stored), null);
  }

  public static Invocation invocation(int database, List<byte[]> arguments) {
    return Invocation.newBuilder()
        .setDatabase(database)
        .addAllArguments(arguments.stream().map(Steps::wrap).toList())
        .build();
  }

  public static List<byte[]> argumentsOf(Invocation invocation) {
    return invocation.getArgumentsList().stream().map(ByteString::toByteArray).toList();
  }
}
