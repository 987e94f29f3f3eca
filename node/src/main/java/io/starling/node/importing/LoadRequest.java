package io.starling.node.importing;

import io.starling.node.rdb.PartCodec;
import io.starling.node.rdb.RdbKey;
import io.starling.node.rdb.RdbOutput;
import io.starling.node.rdb.ValuePart;
import io.starling.node.remote.RespClient;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.util.List;

/** A command that may be sent again when its outcome is unknown. */
sealed interface LoadRequest {
  /** The usual size of a request: a few milliseconds of a primary's time. */
  long COST_MAX = 256 << 10;

  /** What a part costs besides its bytes, so that a request has at most about a thousand. */
  int PART_COST = 240;

  /** The first key. All keys are of its database and segment. */
  RdbKey key();

  long cost();

  List<byte[]> command(ExistingKeys existing);

  /** Two requests that together do the same; none if it cannot be cut. */
  List<LoadRequest> halves();

  static long costOf(ValuePart part) {
    return PART_COST + part.weight();
  }

  static byte[] payload(RdbKey key, List<ValuePart> parts) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(256);
    writePayload(key, parts, bytes);
    return bytes.toByteArray();
  }

  private static void writePayload(RdbKey key, List<ValuePart> parts, OutputStream target) {
    RdbOutput out = new RdbOutput(target);
    out.number(key.expireAtMillis());
    for (ValuePart part : parts) {
      PartCodec.write(part, out);
    }
  }

  /** A key with its whole value. */
  record SmallValue(RdbKey key, byte[] payload) {}

  record Batch(List<SmallValue> values, long cost) implements LoadRequest {
    @Override
    public RdbKey key() {
      return values.getFirst().key();
    }

    @Override
    public List<byte[]> command(ExistingKeys existing) {
      List<byte[]> command = RespClient.words("LOADKEYS", existing.name());
      for (SmallValue value : values) {
        command.add(value.key().name());
        command.add(value.payload());
      }
      return command;
    }

    @Override
    public List<LoadRequest> halves() {
      int cut = values.size() / 2;
      return cut == 0
          ? List.of()
          : List.of(
              new Batch(values.subList(0, cut), cost / 2),
              new Batch(values.subList(cut, values.size()), cost / 2));
    }
  }

  /** The parts of a large value from number {@code position} on. */
  record Piece(Staging staging, long position, List<ValuePart> parts, boolean last)
      implements LoadRequest {
    @Override
    public RdbKey key() {
      return staging.key();
    }

    @Override
    public long cost() {
      return parts.stream().mapToLong(LoadRequest::costOf).sum();
    }

    @Override
    public List<byte[]> command(ExistingKeys existing) {
      List<byte[]> command =
          RespClient.words(
              "LOADPIECE",
              staging.id(),
              existing.name(),
              Long.toString(position),
              last ? "LAST" : "MORE");
      command.add(1, key().name());
      ArgumentOutput payload = new ArgumentOutput(command);
      writePayload(key(), parts, payload);
      payload.close();
      return command;
    }

    /** The start of a value stays with the next part. */
    @Override
    public List<LoadRequest> halves() {
      int cut = Math.max(position == 0 ? 2 : 1, parts.size() / 2);
      return cut >= parts.size()
          ? List.of()
          : List.of(
              new Piece(staging, position, parts.subList(0, cut), false),
              new Piece(staging, position + cut, parts.subList(cut, parts.size()), last));
    }
  }

  /** Names the hidden state of a large value. As a request, it frees that state. */
  record Staging(RdbKey key, String id) implements LoadRequest {
    @Override
    public long cost() {
      return (long) PART_COST + key.name().length;
    }

    @Override
    public List<byte[]> command(ExistingKeys existing) {
      List<byte[]> command = RespClient.words("LOADEND", id);
      command.add(1, key.name());
      return command;
    }

    @Override
    public List<LoadRequest> halves() {
      return List.of();
    }
  }
}
