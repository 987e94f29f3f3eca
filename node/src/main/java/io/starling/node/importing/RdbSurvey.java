package io.starling.node.importing;

import io.starling.node.rdb.RdbKey;
import io.starling.node.rdb.RdbVisitor;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;

/** Counts what a file holds, and reports what a {@link Loader} would leave out. */
public final class RdbSurvey implements RdbVisitor {
  private final Consumer<Omission> listener;
  private final BitSet databases = new BitSet();
  private int database;
  private long keys;
  private long functions;
  private long omissions;

  public RdbSurvey(Consumer<Omission> listener) {
    this.listener = listener;
  }

  @Override
  public void function(byte[] code) {
    functions++;
  }

  @Override
  public void begin(RdbKey key) {
    database = (int) key.database();
  }

  @Override
  public void end() {
    keys++;
    databases.set(database);
  }

  @Override
  public void unsupported(RdbKey key, String reason) {
    omissions++;
    listener.accept(new Omission(key.toString(), reason));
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
