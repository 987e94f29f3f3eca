package io.starling.node.importing.live;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.node.importing.TargetLimits;
import io.starling.node.rdb.RdbKey;
import io.starling.node.rdb.RdbVisitor;
import io.starling.node.rdb.ValuePart;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Turns a snapshot into one digest for each key and function library that Starling can hold. */
final class KeyDigests implements RdbVisitor {
  /** Stands for the database of a library, whose name here is its first line. */
  static final long LIBRARIES = -1;

  record Digest(RdbKey key, ValueType type, long value) {
    long identity() {
      return ValueDigest.hash(key.database(), key.name());
    }

    long content() {
      return ValueDigest.hash(
          identity(),
          ByteBuffer.allocate(2 * Long.BYTES).putLong(value).putLong(key.expireAtMillis()).array(),
          type.name().getBytes(US_ASCII));
    }
  }

  private final TargetLimits limits;
  private final Consumer<Digest> out;
  private ValueDigest value = new ValueDigest();
  private @Nullable RdbKey current;

  KeyDigests(TargetLimits limits, Consumer<Digest> out) {
    this.limits = limits;
    this.out = out;
  }

  @Override
  public int elementBytesMax() {
    return limits.elementBytesMax();
  }

  @Override
  public boolean takesFieldExpiry() {
    return limits.largeRequests();
  }

  @Override
  public void function(byte[] code) {
    byte[] name = new String(code, UTF_8).lines().findFirst().orElse("").getBytes(UTF_8);
    out.accept(
        new Digest(
            new RdbKey(LIBRARIES, name, EntryHeader.NEVER),
            ValueType.STRING,
            ValueDigest.hash(0, code)));
  }

  @Override
  public void begin(RdbKey key) {
    current = key;
    value = new ValueDigest();
  }

  @Override
  public void part(ValuePart part) {
    value.add(part);
  }

  @Override
  public void end() {
    RdbKey key = Objects.requireNonNull(current);
    if (key.database() < CommandStream.DATABASES && key.name().length <= Key.LENGTH_MAX) {
      out.accept(new Digest(key, value.type(), value.value()));
    }
  }

  static String describe(long database, byte[] name) {
    return database == LIBRARIES
        ? "function library " + new String(name, UTF_8)
        : new RdbKey(database, name, EntryHeader.NEVER).toString();
  }
}
