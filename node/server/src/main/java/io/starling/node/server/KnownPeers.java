package io.starling.node.server;

import io.starling.gossip.membership.Member;
import io.starling.gossip.transport.PeerAddress;
import io.starling.storage.metadata.MetadataStore;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where the others were last seen, kept with the metadata: a node that restarts finds its cluster
 * even if its seeds are gone. Used by one thread.
 */
final class KnownPeers {
  static final String RECORD = "peers";
  private static final int REMEMBERED_MAX = 64;

  private final MetadataStore metadata;
  private String noted;

  KnownPeers(MetadataStore metadata) {
    this.metadata = metadata;
    byte[] record = metadata.get(RECORD);
    this.noted = record == null ? "" : new String(record, StandardCharsets.UTF_8);
  }

  /** The addresses at which members were seen, the most recent first. */
  List<PeerAddress> addresses() {
    List<PeerAddress> all = new ArrayList<>();
    for (String address : noted.split(",", REMEMBERED_MAX)) {
      if (!address.isEmpty()) {
        all.add(PeerAddress.parse(address));
      }
    }
    return all.stream().distinct().toList();
  }

  /** Adds the member through which this node joins. Written with the next sync of the metadata. */
  void add(PeerAddress member) {
    noted =
        Stream.concat(Stream.of(member), addresses().stream())
            .distinct()
            .limit(REMEMBERED_MAX)
            .map(PeerAddress::toString)
            .collect(Collectors.joining(","));
    long _ = metadata.put(RECORD, noted.getBytes(StandardCharsets.UTF_8));
  }

  /** Whether no other node was ever seen. */
  boolean areNone() {
    return noted.isEmpty();
  }

  /**
   * Notes who is there, for the next start, and behind them who was: they may only be out of reach.
   * Written with the next sync of the metadata.
   */
  void note(List<Member> members) {
    LinkedHashSet<String> addresses = new LinkedHashSet<>();
    members.stream().map(member -> member.address().toString()).sorted().forEach(addresses::add);
    boolean alone = addresses.size() <= 1;
    addresses.addAll(List.of(noted.split(",", -1)));
    addresses.remove("");
    String now = addresses.stream().limit(REMEMBERED_MAX).collect(Collectors.joining(","));
    if (!alone && !now.equals(noted)) {
      noted = now;
      long _ = metadata.put(RECORD, now.getBytes(StandardCharsets.UTF_8));
    }
  }
}
