package io.starling.node.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.node.command.CommandServices;
import io.starling.node.command.SegmentCut;
import io.starling.node.command.Words;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.command.paged.PageExtent;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import io.starling.node.command.table.NestedCommands;
import io.starling.node.keyspace.CommandView;
import io.starling.node.keyspace.ViewSource;
import io.starling.node.rdb.RdbInput;
import io.starling.node.rdb.ValueReader;
import io.starling.node.replication.MemoryLog;
import io.starling.node.snapshot.proto.SnapshotProto.SnapshotMessage;
import io.starling.node.transaction.RequestMemory;
import io.starling.node.transaction.Transaction;
import io.starling.node.transaction.TransactionRunner;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.id.NodeId;
import io.starling.storage.keyspace.StoredKeys;
import io.starling.storage.segment.HeapSegmentStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An exporting node and a source. The test's thread is the event loop, the network and the clock.
 */
class SnapshotsTest {
  private static final NodeId EXPORTER = new NodeId(1, 1);
  private static final NodeId SOURCE = new NodeId(2, 2);
  private static final int DATABASES = 3;
  private static final List<String> WRITES =
      List.of(
          "set sK V",
          "set sK V px N",
          "setrange bK N0 V",
          "rpush lK V V V",
          "lpop lK",
          "hset hK fN V",
          "sadd tK V",
          "spop tK",
          "zadd zK N V",
          "zpopmin zK",
          "xadd xK maxlen 30 * f V",
          "xgroup create xK g 0",
          "xreadgroup group g cK count 2 streams xK >");
  private static final List<String> REMOVALS =
      List.of("del hK bK", "rename lK l0", "move zK 1", "pexpire tK 5", "swapdb 0 2");

  @TempDir private Path directory;
  private final BlockingQueue<Runnable> events = new LinkedBlockingQueue<>();
  private final SegmentCopy copy =
      SegmentCopy.open(0, new HeapSegmentStore(), new MemoryLog(), Version.ZERO);
  private final Random random = new Random(0);
  private final RequestMemory memory = new RequestMemory(64 << 20);
  private Snapshots exporter;
  private Snapshots source;
  private volatile boolean diskHasRoom = true;
  private double loss;
  private long nanos;
  private long millis = 1;

  @BeforeEach
  void createNodes() {
    exporter = node(EXPORTER);
    source = node(SOURCE);
  }

  @RepeatedTest(8)
  void equalsTheDumpsAtTheCutDespiteWritesAndLostMessages(RepetitionInfo seed) throws Exception {
    random.setSeed(seed.getCurrentRepetition());
    write(3_000);
    if (seed.getCurrentRepetition() <= 2) {
      for (int i = 0; i < 6; i++) {
        run(0, "append b0 " + ("" + i).repeat(1 << 20));
      }
    }
    Map<String, String> expected = dumps();
    loss = 0.2;
    ClusterSnapshot snapshot = take(1);
    byte[] records =
        read(
            snapshot,
            () -> {
              write(40);
              if (random.nextInt(15) == 0) {
                run(0, random.nextBoolean() ? "flushall" : "flushdb");
              }
            });
    assertEquals(expected, parse(records));
    assertFalse(copy.snapshots().any());
  }

  @Test
  void aLostPageOfAStringFailsIt() {
    run(0, "setrange b 5000000 x");
    PageExtent extent = PageExtent.ofHead(Objects.requireNonNull(copy.get(Key.of("b"))).value());
    ClusterSnapshot snapshot = take(1);
    copy.forgetDamaged(List.of(StoredKeys.page(extent.file(), extent.lastPage())));
    assertFails(snapshot, "segment 0: a value is damaged");
  }

  @Test
  void aCutThatWaitsReportsThatItDoes() {
    List<TransactionRunner.Listener> waiting = new ArrayList<>();
    Runnable unlock =
        () ->
            waiting
                .removeFirst()
                .finished(
                    Reply.array(source.begin(1, new SegmentCut(0, copy, millis), events::add)),
                    List.of());
    assertEquals(1, exporter.take(1, cutting(waiting::add), unlock).segmentCount());
  }

  @Test
  void aLongElementWaitsForMemoryAndReturnsIt() throws Exception {
    memory.add(memory.bytesMax());
    try (ElementMemory elements = new ElementMemory(memory, () -> {})) {
      elements.makeRoom(8 << 20);
      FutureTask<Boolean> reading = new FutureTask<>(() -> elements.makeRoom(100 << 20), true);
      Thread.ofPlatform().daemon().start(reading);
      while (memory.waitingCount() == 0) {
        assertFalse(reading.isDone());
        Thread.onSpinWait();
      }
      memory.release(memory.bytesMax());
      assertTrue(reading.get());
      assertEquals(memory.bytesMax(), memory.usedBytes());
    }
    assertEquals(0, memory.usedBytes());
  }

  @Test
  void aFullDiskFailsItButNotTheWrite() {
    run(0, "set k " + "v".repeat(1 << 20));
    ClusterSnapshot snapshot = take(1);
    diskHasRoom = false;
    assertEquals(Reply.OK, run(0, "set k later"));
    assertFails(snapshot, "no disk space");
  }

  @Test
  void aStalledDiskFirstDelaysWritesAndThenFailsIt() {
    List<String> failures = new ArrayList<>();
    OldImages images =
        new OldImages(new SpillFile.Location(directory, bytes -> true), task -> {}, failures::add);
    Entry entry = Entry.of(Version.ZERO, 0, 0, new byte[1 << 20]);
    for (int mebibytes = 1; mebibytes <= 64; mebibytes++) {
      images.add(1, Key.of("k" + mebibytes), entry);
      assertEquals(mebibytes >= 8, images.isBacklogged());
      assertEquals(mebibytes < 64, failures.isEmpty());
    }
  }

  @Test
  void aRestartedSourceFailsIt() {
    ClusterSnapshot snapshot = take(1);
    source = node(SOURCE);
    assertFails(snapshot, "lost in a restart");
  }

  @Test
  void itOutlastsASlowReaderButNotSilence() {
    ClusterSnapshot snapshot = take(1);
    pass(100);
    assertTrue(copy.snapshots().any());
    loss = 1;
    pass(16);
    assertFalse(copy.snapshots().any());
    assertFails(snapshot, "has not answered for 15 seconds");
  }

  @Test
  void aThirdIsRefusedUntilOneIsClosed() {
    ClusterSnapshot first = take(1);
    take(2);
    assertThrows(RefusedException.class, () -> take(3));
    first.close();
    pass(1);
    assertEquals(1, take(4).segmentCount());
  }

  private Snapshots node(NodeId id) {
    Snapshots.Network network =
        new Snapshots.Network() {
          @Override
          public NodeId self() {
            return id;
          }

          @Override
          public Collection<NodeId> nodes() {
            return List.of(EXPORTER, SOURCE);
          }

          @Override
          public void send(NodeId to, SnapshotMessage message) {
            events.add(() -> {
              if (random.nextDouble() >= loss) {
                (to.equals(SOURCE) ? source : exporter).receive(id, message);
                if (random.nextDouble() < loss) {
                  send(to, message);
                }
              }
            });
          }
        };
    return new Snapshots(
        network,
        new SpillFile.Location(directory, bytes -> diskHasRoom),
        memory,
        events::add,
        () -> nanos);
  }

  /** The cut succeeds at its second attempt. */
  private ClusterSnapshot take(long id) {
    return exporter.take(
        id,
        cutting(listener -> {
          SegmentCut cut = new SegmentCut(0, copy, millis);
          source.begin(id, cut, events::add);
          listener.finished(Reply.array(source.begin(id, cut, events::add)), List.of());
        }),
        () -> {});
  }

  private static TransactionRunner cutting(Consumer<TransactionRunner.Listener> cut) {
    return new TransactionRunner() {
      @Override
      public void fenced(List<DatabaseKey> keys, Read read, Listener listener) {
        throw new UnsupportedOperationException();
      }

      @Override
      public void run(Transaction transaction, Listener listener) {
        throw new AssertionError(transaction);
      }

      @Override
      public void atOneInstant(List<byte[]> command, Listener listener) {
        cut.accept(listener);
      }
    };
  }

  private void pass(int seconds) {
    for (int i = 0; i < seconds; i++) {
      nanos += TimeUnit.SECONDS.toNanos(1);
      exporter.tick();
      source.tick();
      while (!events.isEmpty()) {
        events.remove().run();
      }
    }
  }

  private byte[] read(ClusterSnapshot snapshot, Runnable beforeEachEvent)
      throws InterruptedException, ExecutionException {
    FutureTask<byte[]> reading =
        new FutureTask<>(() -> {
          ByteArrayOutputStream out = new ByteArrayOutputStream();
          try (snapshot) {
            snapshot.writeTo(out);
          }
          return out.toByteArray();
        });
    Thread.ofPlatform().daemon().start(reading);
    while (!reading.isDone() || !events.isEmpty()) {
      Runnable event = events.poll(10, TimeUnit.MILLISECONDS);
      if (event == null) {
        exporter.tick();
      } else {
        beforeEachEvent.run();
        event.run();
      }
    }
    return reading.get();
  }

  private void assertFails(ClusterSnapshot snapshot, String reason) {
    String failure =
        assertThrows(ExecutionException.class, () -> read(snapshot, () -> {})).toString();
    assertTrue(failure.contains(reason), failure);
  }

  private void write(int commands) {
    for (int i = 0; i < commands; i++) {
      List<String> choice = random.nextInt(40) == 0 ? REMOVALS : WRITES;
      String line =
          choice
              .get(random.nextInt(choice.size()))
              .replace("K", "" + random.nextInt(3))
              .replace("N", "" + random.nextInt(1, 9_000));
      millis++;
      run(
          random.nextInt(DATABASES),
          line.replace("V", ("v" + millis).repeat(random.nextInt(1, 90))));
      CommandView view = view();
      view.maintenance().freePages();
      commit(view);
    }
  }

  private CommandView view() {
    return new CommandView(
        new ViewSource(copy, List.of(), 2, CommandServices.DEFAULT, random), millis, () -> true);
  }

  private Reply run(int database, String line) {
    CommandView view = view();
    view.setContext(view.context().withDatabase(database));
    Reply reply =
        NestedCommands.EVALUATOR.evaluate(
            view,
            Objects.requireNonNull(CommandTable.find(Words.bytes(line.split(" ", 2)[0]))),
            Words.of(line.split(" ", -1)));
    view.finish();
    commit(view);
    return reply;
  }

  private void commit(CommandView view) {
    if (view.hasChanges()) {
      copy.apply(view.toWrite(new Version(1, copy.highestVersion().sequence() + 1)));
    }
  }

  private Map<String, String> dumps() {
    Map<String, String> all = new TreeMap<>();
    for (int database = 0; database < DATABASES; database++) {
      for (Reply name : ((Reply.Array) run(database, "keys *")).items()) {
        String key = Words.text(((Reply.Bulk) name).bytes());
        byte[] dump = ((Reply.Bulk) run(database, "dump " + key)).bytes();
        all.put(
            database + key,
            describe(
                ((Reply.Number) run(database, "pexpiretime " + key)).value(),
                dump[0],
                Arrays.copyOfRange(dump, 1, dump.length - 10)));
      }
    }
    assertTrue(all.size() > 30);
    return all;
  }

  private static Map<String, String> parse(byte[] records) {
    Map<String, String> all = new TreeMap<>();
    RdbInput in = new RdbInput(new ByteArrayInputStream(records), records.length, units -> {});
    long database = -1;
    long deadline = -1;
    while (in.remaining() > 0) {
      int code = in.unsignedByte();
      if (code == 0xFE) {
        database = in.number();
      } else if (code == 0xFC) {
        deadline = in.littleEndian(Long.BYTES);
      } else {
        String key = database + Words.text(in.string());
        int from = records.length - (int) in.remaining();
        ValueReader.read(code, in, part -> {});
        assertNull(
            all.put(
                key,
                describe(
                    deadline,
                    code,
                    Arrays.copyOfRange(records, from, records.length - (int) in.remaining()))),
            key);
        deadline = -1;
      }
    }
    return all;
  }

  private static String describe(long deadline, int type, byte[] value) {
    return deadline + "/" + type + "/" + Entry.hashValue(value);
  }
}
