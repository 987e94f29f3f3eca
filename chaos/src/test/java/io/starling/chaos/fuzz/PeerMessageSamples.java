package io.starling.chaos.fuzz;

import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** Gives the contract tests the sample messages and the codecs, by names that fixtures store. */
public final class PeerMessageSamples {
  private PeerMessageSamples() {}

  /** One line per sample: the name of its codec, a space, and its bytes in hexadecimal. */
  public static List<String> all() {
    return PeerMessageSeeds.all().stream()
        .map(seed ->
            PeerMessageFuzz.decoderOf(seed)
                + " "
                + HexFormat.of().formatHex(PeerMessageFuzz.messageOf(seed)))
        .distinct()
        .toList();
  }

  /** Decodes a message and encodes it again; empty if the codec refuses it. */
  public static Optional<byte[]> recode(String codec, byte[] message) {
    return Optional.ofNullable(PeerDecoder.valueOf(codec).recoded(message));
  }
}
