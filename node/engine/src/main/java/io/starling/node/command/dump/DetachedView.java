package io.starling.node.command.dump;

import io.starling.node.command.ClientContext;
import io.starling.node.command.CommandServices;
import io.starling.node.command.Effect;
import io.starling.node.command.Pages;
import io.starling.node.command.SegmentView;
import io.starling.node.command.SegmentView.ScanStep;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;

/**
 * Lets the value classes read one value outside a segment. Every key has that value, and work has
 * no limit.
 */
record DetachedView(Entry head, Pages pages, LongConsumer holds) implements SegmentView {
  @Override
  public void hold(long bytes) {
    holds.accept(bytes);
  }

  @Override
  public Entry get(Key key) {
    return head;
  }

  @Override
  public EntryHeader header(Key key) {
    return head.header();
  }

  @Override
  public CommandServices services() {
    return CommandServices.DEFAULT;
  }

  @Override
  public void charge(long units) {}

  @Override
  public void expectWork(long units) {}

  @Override
  public long nowMillis() {
    throw noSegment();
  }

  @Override
  public void set(Key key, byte[] value, long expireAtMillis) {
    throw noSegment();
  }

  @Override
  public void update(Key key, byte[] value, long expireAtMillis, int valueFlags) {
    throw noSegment();
  }

  @Override
  public void delete(Key key) {
    throw noSegment();
  }

  @Override
  public void detach(Key key) {
    throw noSegment();
  }

  @Override
  public void flushAll() {
    throw noSegment();
  }

  @Override
  public void flushDatabase() {
    throw noSegment();
  }

  @Override
  public void swapDatabases(int first, int second) {
    throw noSegment();
  }

  @Override
  public KeyStatistics keyStatistics() {
    throw noSegment();
  }

  @Override
  public void countLookup(boolean hit) {
    throw noSegment();
  }

  @Override
  public ScanStep scan(long cursor, int count, BiPredicate<Key, ValueType> wanted) {
    throw noSegment();
  }

  @Override
  public ClientContext context() {
    throw noSegment();
  }

  @Override
  public void setContext(ClientContext context) {
    throw noSegment();
  }

  @Override
  public RandomGenerator random() {
    throw noSegment();
  }

  @Override
  public int featureLevel() {
    throw noSegment();
  }

  @Override
  public int savepoint() {
    throw noSegment();
  }

  @Override
  public void rollBackTo(int savepoint) {
    throw noSegment();
  }

  @Override
  public void emit(Effect effect) {
    throw noSegment();
  }

  @Override
  public List<Effect> effects() {
    throw noSegment();
  }

  private static IllegalStateException noSegment() {
    return new IllegalStateException("a detached value can only be read");
  }
}
