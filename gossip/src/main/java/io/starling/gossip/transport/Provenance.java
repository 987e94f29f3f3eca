package io.starling.gossip.transport;

import io.starling.gossip.lineage.Lineage;
import io.starling.gossip.lineage.LineageCodec;
import io.starling.gossip.transport.wire.Hello;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * What a Hello says about data directories (docs/design/rollbacks.md#the-handshake).
 *
 * @param lineage the speaker's; null from a release that knows none
 * @param witnessed from an acceptor: the latest lineage that it knows of the dialer
 * @param unconfirmed from an acceptor: whether it knows that only from disks
 * @param twinSilence from an acceptor: the time since another process with the dialer's id was
 *     known to run
 * @param declines whether the acceptor closes the connection after its proof
 */
record Provenance(
    @Nullable Lineage lineage,
    Lineage witnessed,
    boolean unconfirmed,
    @Nullable Duration twinSilence,
    boolean declines) {

  static Provenance ofDialer(Lineage own) {
    return new Provenance(own, Lineage.NONE, false, null, false);
  }

  static Provenance of(Hello hello) throws JoinRefused {
    try {
      return new Provenance(
          hello.hasLineage() ? LineageCodec.fromProto(hello.getLineage()) : null,
          LineageCodec.fromProto(hello.getWitnessed()),
          hello.getWitnessedUnconfirmed(),
          hello.hasTwinSilentMillis()
              ? Duration.ofMillis(Integer.toUnsignedLong(hello.getTwinSilentMillis()))
              : null,
          hello.getDeclines());
    } catch (IllegalArgumentException e) {
      throw HandshakeHandler.malformed();
    }
  }

  Lineage lineageOrNone() {
    return lineage == null ? Lineage.NONE : lineage;
  }

  void addTo(Hello.Builder hello) {
    hello.setLineage(LineageCodec.toProto(lineageOrNone())).setDeclines(declines);
    if (!witnessed.equals(Lineage.NONE)) {
      hello.setWitnessed(LineageCodec.toProto(witnessed)).setWitnessedUnconfirmed(unconfirmed);
    }
    if (twinSilence != null) {
      hello.setTwinSilentMillis((int) twinSilence.toMillis());
    }
  }
}
