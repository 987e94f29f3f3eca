package io.starling.node.cli.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.starling.node.rdb.RdbException;
import io.starling.node.rdb.RdbFileReader;
import io.starling.node.rdb.RdbKey;
import io.starling.node.rdb.RdbVisitor;
import io.starling.node.remote.FastInput;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of reading a whole snapshot. The server's catalog limits the size of the lists.
 *
 * @param users as ACL LIST prints them, one character for each byte
 */
record Inventory(
    Manifest manifest, List<byte[]> scripts, List<String> users, HistoryInventory history) {
  /** Fails unless every value can be decoded and the RDB checksum is right. */
  static Inventory take(InputStream rdb, Progress progress) throws IOException {
    FastInput in = new FastInput(rdb);
    Counter counter = new Counter(progress);
    try {
      RdbFileReader.read(in, counter);
      RdbException.require(in.read() < 0, "there are bytes after the end");
      RdbException.require(counter.instantMillis >= 0, "the snapshot does not state its instant");
    } catch (RdbException | IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    }
    return new Inventory(
        new Manifest(
            counter.instantMillis,
            counter.keys,
            counter.functions,
            counter.scripts.size(),
            counter.users.size(),
            in.position()),
        counter.scripts,
        counter.users,
        counter.history);
  }

  private static final class Counter implements RdbVisitor {
    private final Progress progress;
    private final List<byte[]> scripts = new ArrayList<>();
    private final List<String> users = new ArrayList<>();
    private final HistoryInventory history = new HistoryInventory();
    private long instantMillis = -1;
    private long expectedKeys;
    private long keys;
    private long functions;

    Counter(Progress progress) {
      this.progress = progress;
    }

    @Override
    public void aux(String name, byte[] value) {
      String text = new String(value, ISO_8859_1);
      switch (name) {
        case "starling-instant" -> instantMillis = Long.parseLong(text);
        case "starling-keys" -> expectedKeys = Long.parseLong(text);
        case "starling-script" -> scripts.add(value);
        case "starling-user" -> {
          RdbException.require(text.startsWith("user "), "an ACL user has no name");
          users.add(text);
        }
        default -> history.add(name, value);
      }
    }

    @Override
    public int elementBytesMax() {
      return Integer.MAX_VALUE;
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
    public void end() {
      progress.update(++keys, expectedKeys);
    }

    @Override
    public void unsupported(RdbKey key, String reason) {
      throw RdbException.damaged(key + ": " + reason);
    }

    @Override
    public void unsupportedData(String what) {
      throw RdbException.damaged(what);
    }
  }
}
