package io.starling.node.chains;

import io.starling.node.keypattern.KeyPattern;
import io.starling.node.keypattern.KeyPatterns;
import io.starling.node.sketch.SampleDistance;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Samples consecutive commands and segments on the connections of one event loop. Between samples
 * it only counts down, and it never retains a key.
 */
public final class ChainSampler {
  /** Commands are sampled this many times less often, because their keys must be parsed. */
  private static final int COMMAND_STRIDE = 8;

  private static final int NO_SEGMENT = -1;

  private final TransitionCounts<Integer> segments = new TransitionCounts<>(SampleDistance.MEAN);
  private final TransitionCounts<String> commands =
      new TransitionCounts<>(COMMAND_STRIDE * SampleDistance.MEAN);
  private final SampleDistance distance = new SampleDistance();
  private int untilSegmentSample = 1;
  private int untilCommandSample = 1;
  private volatile KeyPatterns patterns = KeyPatterns.NONE;

  /** Sets the operator's key patterns. Keys that match none get a {@link KeyShape}. Thread-safe. */
  public void usePatterns(KeyPatterns patterns) {
    this.patterns = patterns;
  }

  /** The state for a new connection. */
  public Connection connect() {
    return new Connection();
  }

  /** Returns what is significant now, and ages all counts by one second. */
  public ChainSummary endSecond() {
    return new ChainSummary(commands.endSecond(), segments.endSecond());
  }

  /** What the sampler remembers of one connection. */
  public final class Connection {
    private int lastSegment = NO_SEGMENT;
    private @Nullable Integer sampledSegment;

    /** The first half of a sample, which the connection's next command completes. */
    private @Nullable String pendingCommand;

    private @Nullable String sampledCommand;

    private Connection() {}

    /** Notes the segment of a key. Several keys must be given in the client's order. */
    public void accessed(int segment) {
      if (--untilSegmentSample == 0) {
        sampleSegment(segment);
      }
      lastSegment = segment;
    }

    /** Notes a command with its first key. */
    public void command(String name, byte[] key) {
      if (takesCommand()) {
        sampleCommand(name, key);
      }
    }

    /** Notes a command without its key. If this is true, {@link #sampleCommand} must follow. */
    public boolean takesCommand() {
      return --untilCommandSample == 0 || pendingCommand != null;
    }

    private void sampleSegment(Integer segment) {
      untilSegmentSample = distance.next();
      if (lastSegment != NO_SEGMENT) {
        segments.add(lastSegment, segment, sampledSegment);
        sampledSegment = segment;
      }
    }

    public void sampleCommand(String name, byte[] key) {
      String label =
          name.toUpperCase(Locale.ROOT)
              + " "
              + patterns
                  .firstMatch(key)
                  .map(KeyPattern::toString)
                  .orElseGet(() -> KeyShape.of(key));
      if (pendingCommand != null) {
        commands.add(pendingCommand, label, sampledCommand);
        sampledCommand = label;
        pendingCommand = null;
      }
      if (untilCommandSample == 0) {
        pendingCommand = label;
        // A sum, since a multiple would always hit the same step of a periodic client.
        for (int i = 0; i < COMMAND_STRIDE; i++) {
          untilCommandSample += distance.next();
        }
      }
    }
  }
}
