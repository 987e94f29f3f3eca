package io.starling.node.keyspace;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.node.command.CommandServices;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * What a request is evaluated on.
 *
 * @param queued changes that are not yet in the copy, oldest first
 * @param featureLevel of the segment's configuration
 */
public record ViewSource(
    SegmentCopy copy,
    List<ChangeSet> queued,
    int featureLevel,
    CommandServices services,
    RandomGenerator random) {
  ViewSource after(ChangeSet changes) {
    List<ChangeSet> all = new ArrayList<>(queued);
    all.add(changes);
    return new ViewSource(copy, all, featureLevel, services, random);
  }
}
