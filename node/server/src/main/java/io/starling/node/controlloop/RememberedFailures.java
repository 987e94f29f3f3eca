package io.starling.node.controlloop;

import io.starling.forecast.risk.FailureModel;
import io.starling.forecast.risk.PastFailures;
import io.starling.storage.metadata.MetadataStore;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How often this node has ended without being asked to, and what it has learned from the failures
 * of others, kept with its metadata.
 */
final class RememberedFailures {
  private static final Logger LOG = LoggerFactory.getLogger(RememberedFailures.class);
  private static final String RECORD = "failures";
  private static final String MODEL = "failure-model-2";

  /** Releases before 0.4.0 know fewer signs, and keep their own record. */
  private static final String EARLIER_MODEL = "failure-model";

  private RememberedFailures() {}

  /**
   * What was noted, and one more if the last process has failed.
   *
   * @param failed whether it did
   */
  static PastFailures update(MetadataStore metadata, boolean failed, long epochSecond) {
    PastFailures known = parse(metadata.get(RECORD));
    if (!failed) {
      return known;
    }
    PastFailures now = known.failed(epochSecond);
    String text = now.ofDay() + " " + now.ofMonth() + " " + now.atSecond();
    long _ = metadata.put(RECORD, text.getBytes(StandardCharsets.US_ASCII));
    return now;
  }

  /** What was learned before; one that cannot be read begins anew. */
  static FailureModel model(MetadataStore metadata) {
    byte[] record = metadata.get(metadata.get(MODEL) == null ? EARLIER_MODEL : MODEL);
    try {
      return record == null ? FailureModel.UNTAUGHT : FailureModel.of(record);
    } catch (IllegalArgumentException malformed) {
      LOG.warn("Discarded an unreadable failure model: {}", malformed.getMessage());
      return FailureModel.UNTAUGHT;
    }
  }

  /** Written with the next sync of the metadata. */
  static void keep(MetadataStore metadata, FailureModel learned) {
    long _ = metadata.put(MODEL, learned.toBytes());
  }

  private static PastFailures parse(byte @Nullable [] record) {
    if (record == null) {
      return PastFailures.NONE;
    }
    List<String> parts = List.of(new String(record, StandardCharsets.US_ASCII).split(" ", -1));
    return new PastFailures(
        Double.parseDouble(parts.get(0)),
        Double.parseDouble(parts.get(1)),
        Long.parseLong(parts.get(2)));
  }
}
