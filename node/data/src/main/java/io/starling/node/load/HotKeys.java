package io.starling.node.load;

import com.dynatrace.hash4j.hashing.Hashing;
import io.starling.node.sketch.FrequentItems;
import io.starling.node.sketch.Reservoir;
import io.starling.node.sketch.SampleDistance;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Which keys of a loop's segments are used most; of reads and of writes by themselves, since a few
 * writes cost as much as many reads. It is shown one command in about sixteen.
 */
public final class HotKeys {
  /** Keys that are told of, at most. */
  private static final int TOLD_MAX = 64;

  /** Of a longer key only the beginning is kept: it is for people. */
  private static final int KEY_BYTES_MAX = 256;

  /** Of a key in ten seconds: fewer may be chance. */
  private static final int SAMPLES_MIN = 3;

  /** Of a segment in ten seconds: of fewer nobody knows which part is on one key. */
  private static final int SAMPLES_TO_JUDGE = 32;

  /** Of the samples, each second: what is left are those of ten seconds. */
  private static final double FORGOTTEN = 0.1;

  /** Commands a second that a sample in ten seconds stands for. */
  private static final double PER_SECOND = SampleDistance.MEAN * FORGOTTEN;

  private final FrequentItems<SegmentKey> reads = new FrequentItems<>(FORGOTTEN);
  private final FrequentItems<SegmentKey> writes = new FrequentItems<>(FORGOTTEN);
  private final SampleDistance distance = new SampleDistance();
  private final Reservoir<byte[]> commandKeys = new Reservoir<>(512);
  private double[] samples = new double[0];
  private KeyShares[] shares = new KeyShares[0];
  private List<HotKey> hottest = List.of();

  private @Nullable SampleListener listener;

  /** Receives every sample, with the whole key, on the event loop. */
  @FunctionalInterface
  public interface SampleListener {
    void sampled(int segment, byte[] key, boolean mayWrite);
  }

  /** Passes all further samples to a listener too. */
  public void shareSamples(SampleListener listener) {
    this.listener = listener;
  }

  private record SegmentKey(int segment, byte[] key) {}

  /** The keys of sampled commands, without the steps of transactions. */
  public Reservoir<byte[]> commandKeys() {
    return commandKeys;
  }

  /** How many commands on to take the next sample. */
  int nextDistance() {
    return distance.next();
  }

  /** Takes a sample. */
  void add(int segment, byte[] key, boolean mayWrite) {
    if (segment >= samples.length) {
      samples = Arrays.copyOf(samples, Math.max(segment + 1, 2 * samples.length));
    }
    samples[segment]++;
    if (listener != null) {
      listener.sampled(segment, key, mayWrite);
    }
    long hash = Hashing.xxh3_64().hashBytesToLong(key);
    byte[] kept = key.length > KEY_BYTES_MAX ? Arrays.copyOf(key, KEY_BYTES_MAX) : key;
    (mayWrite ? writes : reads).add(hash, new SegmentKey(segment, kept));
  }

  /** A second is over: works out what there is to tell. */
  public void letSecondPass() {
    TreeMap<Long, HotKey> found = new TreeMap<>();
    reads.forEach((hash, key, recent, usual) -> found.put(hash, hotKey(key, recent, 0, usual)));
    writes.forEach((hash, key, recent, usual) ->
        found.merge(hash, hotKey(key, 0, recent, usual), HotKeys::plus));
    hottest =
        found.values().stream()
            .filter(key -> key.perSecond() >= SAMPLES_MIN * PER_SECOND)
            .sorted(Comparator.comparingDouble(HotKey::perSecond).reversed())
            .limit(TOLD_MAX)
            .toList();
    noteShares(found.values());
    reads.letSecondPass();
    writes.letSecondPass();
    for (int segment = 0; segment < samples.length; segment++) {
      samples[segment] *= 1 - FORGOTTEN;
    }
  }

  private void noteShares(Collection<HotKey> keys) {
    shares = new KeyShares[samples.length];
    Arrays.fill(shares, KeyShares.NONE);
    for (HotKey key : keys) {
      int segment = key.segment();
      if (samples[segment] >= SAMPLES_TO_JUDGE) {
        KeyShares known = shares[segment];
        shares[segment] =
            new KeyShares(
                Math.max(known.hottest(), key.share()), Math.max(known.soon(), shareSoon(key)));
      }
    }
  }

  /** By so much of it as has come in the last minutes it will grow once more. */
  private static double shareSoon(HotKey key) {
    double risen = Math.max(0, 1 - key.usualPerSecond() / key.perSecond());
    return Math.min(1, key.share() * (1 + risen));
  }

  private HotKey hotKey(SegmentKey key, double reads, double writes, double usual) {
    return new HotKey(
        key.segment,
        key.key,
        PER_SECOND * reads,
        PER_SECOND * writes,
        PER_SECOND * usual,
        Math.min(1, (reads + writes) / samples[key.segment]));
  }

  private static HotKey plus(HotKey reads, HotKey writes) {
    return new HotKey(
        reads.segment(),
        reads.key(),
        reads.readsPerSecond(),
        writes.writesPerSecond(),
        reads.usualPerSecond() + writes.usualPerSecond(),
        Math.min(1, reads.share() + writes.share()));
  }

  /** The keys that were used most when the last second was over, the hottest first. */
  public List<HotKey> hottest() {
    return hottest;
  }

  /** How much of a segment's recent commands is on single keys. */
  public KeyShares keyShares(int segment) {
    return segment < shares.length ? shares[segment] : KeyShares.NONE;
  }
}
