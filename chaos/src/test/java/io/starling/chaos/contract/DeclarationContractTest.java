package io.starling.chaos.contract;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.ProtocolMessageEnum;
import com.google.protobuf.UnknownFieldSet;
import io.starling.chaos.fuzz.PeerMessageSamples;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import net.jpountz.lz4.LZ4Factory;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** The parts of each release's contract that need no running node. */
class DeclarationContractTest {
  @TestFactory
  List<DynamicTest> keepsCommandsFlagsAndSettings() throws IOException {
    return Release.forEach(
        release -> release.assertKept("command-line", CommandLineFacts.syntax()));
  }

  @TestFactory
  List<DynamicTest> keepsTheForecastApi() throws IOException {
    return Release.forEach(release -> release.assertKept("forecast-api", TypeFacts.forecastApi()));
  }

  @TestFactory
  List<DynamicTest> keepsProtobufFields() throws IOException {
    return Release.forEach(release -> release.assertKept("peer-schema", TypeFacts.peerSchema()));
  }

  @TestFactory
  List<DynamicTest> keepsErrorCodesStatesAndJsonKeys() throws Exception {
    List<List<String>> declared =
        TypeFacts.serverClasses().stream()
            .filter(type -> !ProtocolMessageEnum.class.isAssignableFrom(type))
            .map(TypeFacts::names)
            .toList();
    return Release.forEach(release ->
        release.assertKept(
            "names",
            line ->
                declared.stream()
                    .anyMatch(names -> names.containsAll(List.of(line.split(" ", -1))))));
  }

  @TestFactory
  List<DynamicTest> readsPeerMessagesAndWritesAllTheirFieldsBack() throws IOException {
    return Release.forEach(
        release -> release.assertKept("peer-messages", DeclarationContractTest::survivesRecoding));
  }

  @Test
  void aMessageMayGainFieldsButNotLoseOrChangeThem() {
    ByteString nested = ByteString.fromHex("0a020801");
    assertTrue(includes(ByteString.fromHex("0a0408011002"), nested));
    assertFalse(includes(ByteString.fromHex("0a021002"), nested));
    assertFalse(includes(ByteString.fromHex("0a020802"), nested));
  }

  private static boolean survivesRecoding(String sample) {
    String[] parts = sample.split(" ", 2);
    ByteString recorded = ByteString.fromHex(parts[1]);
    return PeerMessageSamples.recode(parts[0], recorded.toByteArray())
        .map(ByteString::copyFrom)
        .filter(recoded ->
            parts[0].equals("FRAME")
                ? expanded(recoded).equals(expanded(recorded))
                : includes(recoded, recorded))
        .isPresent();
  }

  /**
   * A frame without its checksum, and uncompressed: releases of LZ4 write different blocks for the
   * same bytes. The checksum is tested by decoding the recorded frame.
   */
  private static ByteString expanded(ByteString frame) {
    if (frame.byteAt(1) == 0) {
      return frame;
    }
    int rawLength = frame.asReadOnlyByteBuffer().getInt(2);
    byte[] raw =
        LZ4Factory.safeInstance()
            .safeDecompressor()
            .decompress(frame.substring(10).toByteArray(), rawLength);
    return frame.substring(0, 6).concat(ByteString.copyFrom(raw));
  }

  private static boolean includes(ByteString current, ByteString recorded) {
    if (current.equals(recorded)) {
      return true;
    }
    try {
      UnknownFieldSet fields = UnknownFieldSet.parseFrom(current);
      return UnknownFieldSet.parseFrom(recorded).asMap().entrySet().stream()
          .allMatch(field -> includes(fields.getField(field.getKey()), field.getValue()));
    } catch (InvalidProtocolBufferException notAMessage) {
      return false;
    }
  }

  private static boolean includes(UnknownFieldSet.Field current, UnknownFieldSet.Field recorded) {
    List<ByteString> now = current.getLengthDelimitedList();
    List<ByteString> before = recorded.getLengthDelimitedList();
    return current.getVarintList().equals(recorded.getVarintList())
        && current.getFixed32List().equals(recorded.getFixed32List())
        && current.getFixed64List().equals(recorded.getFixed64List())
        && now.size() == before.size()
        && IntStream.range(0, now.size()).allMatch(i -> includes(now.get(i), before.get(i)));
  }
}
