package io.starling.node.importing;

import io.starling.node.command.argument.Limits;
import io.starling.node.rdb.RdbKey;
import io.starling.node.rdb.RdbVisitor;
import io.starling.node.rdb.ValuePart;
import io.starling.storage.entry.ValueType;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Counts what a file holds, and reports what a {@link Loader} would leave out. */
public final class RdbSurvey implements RdbVisitor {
  private final TargetLimits limits;
  private final Consumer<Omission> listener;
  private final Consumer<String> warnings;
  private final BitSet databases = new BitSet();
  private @Nullable RdbKey current;
  private long keys;
  private long functions;
  private long omissions;
  private boolean fieldsExpire;

  /**
   * @param warnings receives a line for each key that is loaded with a limitation
   */
  public RdbSurvey(TargetLimits limits, Consumer<Omission> listener, Consumer<String> warnings) {
    this.limits = limits;
    this.warnings = warnings;
    this.listener = listener;
  }

  @Override
  public int elementBytesMax() {
    return limits.elementBytesMax();
  }

  @Override
  public boolean takesFieldExpiry() {
    return limits.largeRequests();
  }

  @Override
  public boolean readsLongElements() {
    return false;
  }

  @Override
  public void function(byte[] code) {
    functions++;
  }

  @Override
  public void begin(RdbKey key) {
    current = key;
  }

  @Override
  public void part(ValuePart part) {
    fieldsExpire |= part instanceof ValuePart.HashField field && field.expires();
    if (!limits.largeRequests()
        && part instanceof ValuePart.Start start
        && start.type() == ValueType.STRING
        && start.size() > Limits.REPLY_BYTES_MAX) {
      warning(
          Objects.requireNonNull(current),
          "it has %d bytes, and GET returns at most %d; read it with GETRANGE"
              .formatted(start.size(), Limits.REPLY_BYTES_MAX));
    }
  }

  @Override
  public void warning(RdbKey key, String text) {
    warnings.accept("Warning: " + key + ": " + text);
  }

  @Override
  public void end() {
    keys++;
    databases.set((int) Objects.requireNonNull(current).database());
  }

  @Override
  public void unsupported(RdbKey key, String reason) {
    omissions++;
    listener.accept(limits.omission(key, reason));
  }

  @Override
  public void unsupportedData(String what) {
    omissions++;
    listener.accept(Omission.ofData(what));
  }

  /** The keys that can be loaded, expired ones included. */
  public long keys() {
    return keys;
  }

  public boolean hasExpiringFields() {
    return fieldsExpire;
  }

  public TargetLimits limits() {
    return limits;
  }

  public long functions() {
    return functions;
  }

  public long omissions() {
    return omissions;
  }

  /** The databases of those keys, in order. */
  public List<Integer> databases() {
    return databases.stream().boxed().toList();
  }
}
