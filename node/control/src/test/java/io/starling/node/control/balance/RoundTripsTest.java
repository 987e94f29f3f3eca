package io.starling.node.control.balance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RoundTripsTest {
  private static Peer peer(int number, String zone) {
    return new Peer(new NodeId(number, 0), zone, true);
  }

  @Test
  void takesWhatIsNotMeasuredForAsFarAsItsZoneOrAsTheFarthest() {
    Peer near = peer(1, "here");
    Peer far = peer(2, "there");
    Peer nextToIt = peer(3, "there");
    Peer elsewhere = peer(4, "nobody knows where");
    RoundTrips trips =
        new RoundTrips(
            new TreeMap<>(Map.of(near.id(), 200_000L, far.id(), 3_000_000L)),
            List.of(near, far, nextToIt, elsewhere));
    assertEquals(0.2, trips.millis(near));
    assertEquals(3.0, trips.millis(nextToIt));
    assertEquals(3.0, trips.millis(elsewhere));
  }

  @Test
  void isNowhereWithoutAnyMeasure() {
    Peer only = peer(1, "here");
    assertEquals(0, new RoundTrips(new TreeMap<>(), List.of(only)).millis(only));
  }
}
