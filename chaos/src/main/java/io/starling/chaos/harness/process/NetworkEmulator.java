package io.starling.chaos.harness.process;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Forwards packets between servers and applies the faults of each {@link Link}. It replaces netem,
 * which many kernels lack, and can corrupt packets while keeping checksums valid.
 *
 * <p>One thread per server reads packets; one more delivers the delayed ones.
 */
final class NetworkEmulator implements AutoCloseable {
  /** Beyond so many packets that wait, further ones are lost. */
  private static final int WAITING_MAX = 200_000;

  private static final Duration END_TIMEOUT = Duration.ofSeconds(2);
  private static final int VERSION_4 = 4;

  /** Where the last octet of the receiver's address is in an IPv4 packet. */
  private static final int RECEIVER = 19;

  private final Link[][] links;
  private final long seed;
  private final List<Tunnel> tunnels = new CopyOnWriteArrayList<>();
  private final List<Thread> readers = new ArrayList<>();
  private final DelayQueue<Parcel> waiting = new DelayQueue<>();
  private final AtomicLong tickets = new AtomicLong();
  private final Thread deliverer;

  /**
   * @param seed of what is lost, doubled, damaged, and of how long each packet waits
   */
  NetworkEmulator(int servers, long seed) {
    this.links = new Link[servers][servers];
    this.seed = seed;
    for (Link[] from : links) {
      Link.Line line = new Link.Line();
      Arrays.setAll(from, to -> new Link(line));
    }
    this.deliverer = Thread.ofPlatform().name("late-packets").daemon().start(this::deliver);
  }

  /** A packet on its way. */
  private record Parcel(int to, byte[] packet, long dueAt, long ticket) implements Delayed {
    @Override
    public long getDelay(TimeUnit unit) {
      return unit.convert(dueAt - System.nanoTime(), TimeUnit.NANOSECONDS);
    }

    @Override
    public int compareTo(Delayed other) {
      Parcel parcel = (Parcel) other;
      long later = dueAt - parcel.dueAt;
      return later == 0 ? Long.compare(ticket, parcel.ticket) : Long.signum(later);
    }
  }

  /** The next server, from 0. Its address ends in its number and one. */
  void connect(Tunnel tunnel) {
    int server = tunnels.size();
    tunnels.add(tunnel);
    SplittableRandom random = new SplittableRandom(seed + server);
    readers.add(
        Thread.ofPlatform()
            .name("packets-of-" + server)
            .daemon()
            .start(() -> carry(server, random)));
  }

  void set(int from, int to, LinkCondition condition) {
    links[from][to].set(condition);
  }

  /** How often a packet did not fare as on a clear link, from the beginning on. */
  long hits() {
    return Arrays.stream(links).flatMap(Arrays::stream).mapToLong(Link::hits).sum();
  }

  private void carry(int from, SplittableRandom random) {
    Tunnel tunnel = tunnels.get(from);
    byte[] packet = new byte[Tunnel.BYTES_MAX];
    for (int size = tunnel.read(packet); size > 0; size = tunnel.read(packet)) {
      int to = packet[RECEIVER] - 1;
      boolean known = packet[0] >>> 4 == VERSION_4 && to >= 0 && to < tunnels.size();
      if (known) {
        carry(links[from][to], to, Arrays.copyOf(packet, size), random);
      }
    }
  }

  private void carry(Link link, int to, byte[] packet, SplittableRandom random) {
    LinkCondition condition = link.condition();
    if (condition.equals(LinkCondition.CLEAR)) {
      tunnels.get(to).write(packet, packet.length);
      return;
    }
    if (random.nextDouble() < condition.damaged() && Damage.flipBit(packet, random)) {
      link.hit();
    }
    for (long dueAt : link.arrivals(packet.length, System.nanoTime(), random)) {
      if (waiting.size() < WAITING_MAX) {
        waiting.add(new Parcel(to, packet, dueAt, tickets.getAndIncrement()));
      }
    }
  }

  private void deliver() {
    try {
      while (true) {
        Parcel parcel = waiting.take();
        tunnels.get(parcel.to()).write(parcel.packet(), parcel.packet().length);
      }
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * To be called when the interfaces are gone, which ends the threads that read them. A file that
   * is still read stays open: its number might mean another file by then.
   */
  @Override
  public void close() {
    deliverer.interrupt();
    try {
      for (int server = 0; server < tunnels.size(); server++) {
        if (readers.get(server).join(END_TIMEOUT)) {
          tunnels.get(server).close();
        }
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
