package io.starling.node.importing.live;

import io.starling.node.importing.TargetLimits;
import io.starling.node.rdb.RdbFileReader;
import io.starling.node.rdb.RdbKey;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Compares the snapshots of a source's shards with that of the target, in constant memory. The
 * first pass adds the source's digests to buckets and subtracts the target's. If some do not return
 * to zero, a second pass names the keys that differ in a bounded number of them.
 */
final class Comparison {
  private static final int BUCKETS = 1 << 18;
  private static final int NAMED_BUCKETS_MAX = 100;
  private static final int HELD_KEYS_MAX = 20_000;

  interface Snapshot {
    InputStream read() throws IOException;
  }

  /**
   * @param differences a lower bound, which is 0 only for equal snapshots
   */
  record Result(long sourceKeys, long targetKeys, long differences, List<String> examples) {}

  private final long[] sums = new long[BUCKETS];
  private final List<Snapshot> source;
  private final List<Snapshot> target;
  private final TargetLimits limits;
  private final Predicate<RdbKey> ignored;

  Comparison(
      List<Snapshot> source, Snapshot target, TargetLimits limits, Predicate<RdbKey> ignored) {
    this.limits = limits;
    this.source = source;
    this.target = List.of(target);
    this.ignored = ignored;
  }

  Result run() throws IOException {
    long sourceKeys = scan(source, digest -> sums[bucket(digest)] += digest.content());
    long targetKeys = scan(target, digest -> sums[bucket(digest)] -= digest.content());
    int[] unequal = IntStream.range(0, BUCKETS).filter(bucket -> sums[bucket] != 0).toArray();
    long keysPerBucket = 1 + Math.max(sourceKeys, targetKeys) / BUCKETS;
    int named =
        Math.min(unequal.length, Math.clamp(HELD_KEYS_MAX / keysPerBucket, 1, NAMED_BUCKETS_MAX));
    List<String> examples = named == 0 ? List.of() : differencesUpTo(unequal[named - 1]);
    return new Result(sourceKeys, targetKeys, Math.max(unequal.length, examples.size()), examples);
  }

  private List<String> differencesUpTo(int lastBucket) throws IOException {
    Predicate<KeyDigests.Digest> suspect =
        digest -> bucket(digest) <= lastBucket && sums[bucket(digest)] != 0;
    Map<Long, KeyDigests.Digest> expected = new LinkedHashMap<>();
    List<String> lines = new ArrayList<>();
    scan(
        source,
        digest -> {
          if (suspect.test(digest)) {
            expected.put(digest.identity(), digest);
          }
        });
    scan(
        target,
        found -> {
          if (suspect.test(found)) {
            KeyDigests.Digest wanted = expected.remove(found.identity());
            if (wanted == null) {
              lines.add(line(found, "only in the target"));
            } else if (wanted.type() != found.type()) {
              lines.add(line(found, "the type differs"));
            } else if (wanted.value() != found.value()) {
              lines.add(line(found, "the value differs"));
            } else if (wanted.content() != found.content()) {
              lines.add(line(found, "the expiry differs"));
            }
          }
        });
    expected.values().forEach(missing -> lines.add(line(missing, "only in the source")));
    return lines;
  }

  private static String line(KeyDigests.Digest digest, String difference) {
    return KeyDigests.describe(digest.key().database(), digest.key().name()) + ": " + difference;
  }

  /** Returns the number of keys. */
  private long scan(List<Snapshot> snapshots, Consumer<KeyDigests.Digest> visitor)
      throws IOException {
    AtomicLong keys = new AtomicLong();
    // Each shard has a copy of every library.
    Set<Long> libraries = new HashSet<>();
    for (Snapshot snapshot : snapshots) {
      RdbFileReader.read(
          snapshot.read(),
          new KeyDigests(
              limits,
              digest -> {
                if (!ignored.test(digest.key())
                    && (digest.key().database() != KeyDigests.LIBRARIES
                        || libraries.add(digest.content()))) {
                  keys.addAndGet(digest.key().database() == KeyDigests.LIBRARIES ? 0 : 1);
                  visitor.accept(digest);
                }
              }));
    }
    return keys.get();
  }

  private static int bucket(KeyDigests.Digest digest) {
    return (int) digest.identity() & (BUCKETS - 1);
  }
}
