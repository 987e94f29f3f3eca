package io.starling.node.command;

import io.starling.node.command.paged.PageExtent;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;

/** Pages in a map, tiny by default so that a few elements cause splits and merges. */
public final class FakePages implements Pages {
  private final Map<Long, byte[]> pages = new HashMap<>();
  private final List<Runnable> undo;
  private int pageBytes = 64;
  private long lastFile;
  private long reads;
  private long writtenBytes;

  FakePages(List<Runnable> undo) {
    this.undo = undo;
  }

  public void setPageBytes(int bytes) {
    pageBytes = bytes;
  }

  public int count() {
    return pages.size();
  }

  public long storedBytes() {
    return pages.values().stream().mapToLong(page -> page.length).sum();
  }

  PageExtent extentOf(long file, int lastPage) {
    LongSummaryStatistics lengths =
        pages.entrySet().stream()
            .filter(page -> page.getKey() >>> 32 == file)
            .mapToLong(page -> page.getValue().length)
            .summaryStatistics();
    return new PageExtent(file, lastPage, (int) lengths.getCount(), lengths.getSum());
  }

  public long reads() {
    return reads;
  }

  public long writtenBytes() {
    return writtenBytes;
  }

  @Override
  public int pageBytes() {
    return pageBytes;
  }

  @Override
  public long newFile() {
    return ++lastFile;
  }

  @Override
  public byte[] read(long file, int page) {
    reads++;
    return pages.get(file << 32 | page);
  }

  @Override
  public void write(long file, int page, byte[] bytes) {
    writtenBytes += bytes.length;
    replace(file << 32 | page, bytes);
  }

  @Override
  public void delete(long file, int page) {
    replace(file << 32 | page, null);
  }

  private void replace(long key, byte[] bytes) {
    byte[] before = bytes == null ? pages.remove(key) : pages.put(key, bytes);
    undo.add(() -> pages.compute(key, (same, now) -> before));
  }
}
