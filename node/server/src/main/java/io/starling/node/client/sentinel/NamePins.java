package io.starling.node.client.sentinel;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.node.catalog.CatalogChange;
import io.starling.node.catalog.CatalogSnapshot;
import io.starling.node.catalog.Section;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The service names that were moved for load, the oldest move first. They are one entry of the
 * catalog, so all nodes give the same answer, also after a restart.
 */
public record NamePins(List<Pin> pins) {

  public static final NamePins NONE = new NamePins(List.of());

  /**
   * With the longest names, they take half of the catalog's section. Older ones go back to their
   * hash.
   */
  static final int PINS_MAX = 100;

  private static final String ENTRY = "sentinel-pins";

  public record Pin(String name, NodeId node, long movedAtMillis) {}

  public NamePins {
    pins = List.copyOf(pins);
  }

  public static NamePins in(CatalogSnapshot catalog) {
    byte[] stored = catalog.get(Section.CONFIG, ENTRY);
    return stored == null
        ? NONE
        : new NamePins(
            new String(stored, US_ASCII)
                .lines()
                .map(line -> line.split(" ", -1))
                .map(words -> new Pin(words[0], NodeId.parse(words[1]), Long.parseLong(words[2])))
                .toList());
  }

  public Optional<Pin> of(String name) {
    return pins.stream().filter(pin -> pin.name().equals(name)).findAny();
  }

  public NamePins with(List<Pin> moved) {
    List<Pin> all = new ArrayList<>(pins);
    for (Pin pin : moved) {
      all.removeIf(old -> old.name().equals(pin.name()));
      all.add(pin);
    }
    return new NamePins(all.subList(Math.max(0, all.size() - PINS_MAX), all.size()));
  }

  public CatalogChange toChange() {
    String text =
        pins.stream()
            .map(pin -> pin.name() + " " + pin.node().toHex() + " " + pin.movedAtMillis())
            .collect(Collectors.joining("\n"));
    return new CatalogChange.Put(Section.CONFIG, ENTRY, text.getBytes(US_ASCII));
  }
}
