package io.starling.forecast.shed;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZoneSharesTest {
  /** Each letter is a node in that zone. There are three copies of 120 segments. */
  @ParameterizedTest
  @CsvSource({
    "aaaa, 90 90 90 90",
    "aabbc, 60 60 60 60 120",
    "aabc, 60 60 120 120",
    "aaab, 80 80 80 120",
    "aaabb, 72 72 72 72 72",
    "aaaabcd, 30 30 30 30 80 80 80",
    "ab, 120 120"
  })
  void nodesShareTheCopiesOfTheirZone(String layout, String expected) {
    TreeMap<Integer, Site> sites = new TreeMap<>();
    layout.chars().forEach(zone -> sites.put(sites.size(), new Site("" + zone, 1, true)));
    ZoneShares shares = new ZoneShares(sites, 120, 3, 360);
    assertEquals(
        expected,
        sites.values().stream()
            .map(site -> Long.toString(Math.round(shares.copiesOf(site))))
            .collect(Collectors.joining(" ")));
  }
}
