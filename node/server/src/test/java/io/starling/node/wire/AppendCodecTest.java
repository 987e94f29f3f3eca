package io.starling.node.wire;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.protocol.ReplicaMessage.Append;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.entry.Write.KeyedEntry;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** The short cut and the generated parser never differ. */
class AppendCodecTest {
  @Property(tries = 500)
  void bothReadWhatItWrote(@ForAll("usual") ReplicaMessage message) {
    byte[] bytes = requireNonNull(AppendCodec.encode(message));
    assertEquals(message, AppendCodec.decode(ByteBuffer.wrap(bytes)));
    assertEquals(message, ReplicaCodec.parse(ByteBuffer.wrap(bytes)));
  }

  @Property(tries = 5_000)
  void bothMakeTheSameOfDamage(@ForAll("usual") ReplicaMessage message, @ForAll long seed) {
    byte[] bytes = Hostile.damaged(requireNonNull(AppendCodec.encode(message)), seed);
    assertEquals(read(bytes, ReplicaCodec::parse), read(bytes, ReplicaCodec::decode));
  }

  @Example
  void takesFourKibibytesAndNoMore() {
    byte[] largest = requireNonNull(AppendCodec.encode(append(4095)));
    assertEquals(append(4095), AppendCodec.decode(ByteBuffer.wrap(largest)));
    assertNull(AppendCodec.encode(append(4096)));
  }

  private static Append append(int valueLength) {
    Version version = new Version(Long.MAX_VALUE, Long.MAX_VALUE);
    Entry entry = Entry.of(version, Long.MIN_VALUE, EntryHeader.BATCH, new byte[valueLength]);
    Write put = new Write.Put(version, List.of(new KeyedEntry(Key.of("k"), entry)));
    return new Append(Integer.MAX_VALUE, Long.MAX_VALUE, put);
  }

  private static Optional<ReplicaMessage> read(
      byte[] bytes, Function<ByteBuffer, ReplicaMessage> decoder) {
    try {
      return Optional.of(decoder.apply(ByteBuffer.wrap(bytes)));
    } catch (IllegalArgumentException refused) {
      return Optional.empty();
    }
  }

  @Provide
  Arbitrary<ReplicaMessage> usual() {
    return WireSamples.appendsAndAnswers().filter(message -> AppendCodec.encode(message) != null);
  }
}
