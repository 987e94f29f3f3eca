import com.dynatrace.hash4j.hashing.Hashing;
import io.starling.storage.chronicle.ChronicleRuntime;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;
import java.util.zip.CRC32C;
import net.jpountz.lz4.LZ4Factory;
import net.openhft.chronicle.map.ChronicleMap;
import net.openhft.chronicle.map.ChronicleMapBuilder;

/**
 * The least that filling a newcomer can cost, for {@code starling compare}: nothing of a server,
 * only its libraries. The entries of 192 segments go over loopback as LZ4 with a checksum, are
 * hashed one by one as a Merkle tree needs it, stored, and synced, on all processors. There are no
 * members, offers, comparisons or agreements, and what is sent lies ready in one piece.
 *
 * <pre>java -cp starling.jar BareCopy.java ENTRIES|FILES COPIES VALUE-BYTES DIRECTORY</pre>
 *
 * <p>The last line that it prints: copies, nanoseconds, and nanoseconds of processor time.
 */
final class BareCopy {
  private static final int SEGMENTS = 192;
  private static final int KEY_BYTES = 16;
  private static final int VERSION_BYTES = 16;
  private static final int HEAD_BYTES = 2 * Integer.BYTES;
  private static final int CHUNK_BYTES = 16;
  private static final Duration COMPILERS_DONE = Duration.ofSeconds(2);
  private static final LZ4Factory LZ4 = LZ4Factory.fastestInstance();

  /** How what has come is stored. */
  private enum Way {
    /** Each entry is put into the Chronicle map of its segment. */
    ENTRIES,
    /** The bytes are a file, as if a map had come whole; a map is opened for each. */
    FILES
  }

  private final Way way;
  private final int entries;
  private final int entryBytes;
  private final Path directory;
  private final ByteBuffer content;
  private final LongAdder hashes = new LongAdder();
  private final ExecutorService threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().factory());
  private final Queue<Future<?>> syncs = new ConcurrentLinkedQueue<>();

  /** Kept, as a node keeps them: the collector would close them. */
  private final Queue<ChronicleMap<byte[], byte[]>> filled = new ConcurrentLinkedQueue<>();

  private BareCopy(Way way, int copies, int valueBytes, Path directory) {
    this.way = way;
    this.entries = copies / SEGMENTS;
    this.entryBytes = KEY_BYTES + VERSION_BYTES + valueBytes;
    this.directory = directory;
    byte[] random = new byte[entries * entryBytes];
    new SplittableRandom(valueBytes).nextBytes(random);
    this.content = ByteBuffer.allocateDirect(random.length).put(0, random);
  }

  public static void main(String[] arguments) throws Exception {
    ChronicleRuntime.prepare();
    BareCopy copy =
        new BareCopy(
            Way.valueOf(arguments[0]),
            Integer.parseInt(arguments[1]),
            Integer.parseInt(arguments[2]),
            Path.of(arguments[3]));
    // A node has loaded its classes when it joins.
    copy.map("opened").close();
    copy.copy("first", 1, 1);
    Thread.sleep(COMPILERS_DONE);
    int streams = Runtime.getRuntime().availableProcessors();
    int each = SEGMENTS / streams;
    long cpu = cpuNanos();
    long begin = System.nanoTime();
    copy.copy("segment", streams, each);
    long nanos = System.nanoTime() - begin;
    long copies = (long) copy.entries * streams * each;
    System.out.println(copies + " " + nanos + " " + (cpuNanos() - cpu));
  }

  private static long cpuNanos() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
  }

  private void copy(String name, int streams, int segments) throws Exception {
    List<Future<?>> ends = new ArrayList<>();
    try (ServerSocketChannel port = ServerSocketChannel.open()) {
      port.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      for (int stream = 0; stream < streams; stream++) {
        String prefix = name + "-" + stream + "-";
        SocketChannel out = SocketChannel.open(port.getLocalAddress());
        SocketChannel in = port.accept();
        ends.add(threads.submit(() -> send(out, segments)));
        ends.add(threads.submit(() -> receive(in, prefix, segments)));
      }
    }
    for (Future<?> end : ends) {
      end.get();
    }
    for (Future<?> sync : syncs) {
      sync.get();
    }
  }

  private Void send(SocketChannel out, int segments) throws IOException {
    int raw = content.capacity();
    ByteBuffer frame = newFrame();
    try (out) {
      for (int segment = 0; segment < segments; segment++) {
        int room = frame.clear().capacity() - HEAD_BYTES;
        int length = LZ4.fastCompressor().compress(content, 0, raw, frame, HEAD_BYTES, room);
        frame.putInt(0, length).putInt(Integer.BYTES, checksum(frame, length));
        frame.limit(HEAD_BYTES + length);
        while (frame.hasRemaining()) {
          out.write(frame);
        }
      }
    }
    return null;
  }

  private Void receive(SocketChannel in, String prefix, int segments) throws IOException {
    ByteBuffer frame = newFrame();
    ByteBuffer raw = ByteBuffer.allocateDirect(content.capacity());
    byte[] bytes = new byte[raw.capacity()];
    try (in) {
      for (int segment = 0; segment < segments; segment++) {
        readFully(in, frame.clear().limit(HEAD_BYTES));
        int length = frame.getInt(0);
        readFully(in, frame.limit(HEAD_BYTES + length));
        if (checksum(frame, length) != frame.getInt(Integer.BYTES)) {
          throw new IOException("a frame is damaged");
        }
        LZ4.safeDecompressor().decompress(frame, HEAD_BYTES, length, raw.clear(), 0, bytes.length);
        raw.get(0, bytes);
        hash(bytes);
        store(prefix + segment, raw, bytes);
      }
    }
    return null;
  }

  private void hash(byte[] bytes) {
    long sum = 0;
    for (int at = 0; at < bytes.length; at += entryBytes) {
      sum += Hashing.xxh3_64().hashBytesToLong(bytes, at, entryBytes);
    }
    hashes.add(sum);
  }

  private void store(String name, ByteBuffer raw, byte[] bytes) throws IOException {
    Path path = directory.resolve(name);
    if (way == Way.ENTRIES) {
      putAll(map(name), bytes);
    } else {
      try (FileChannel file =
          FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
        while (raw.hasRemaining()) {
          file.write(raw);
        }
      }
      map("opened").close();
    }
    syncs.add(threads.submit(() -> sync(path)));
  }

  private void putAll(ChronicleMap<byte[], byte[]> map, byte[] bytes) {
    byte[] key = new byte[KEY_BYTES];
    byte[] value = new byte[entryBytes - KEY_BYTES];
    for (int at = 0; at < bytes.length; at += entryBytes) {
      System.arraycopy(bytes, at, key, 0, key.length);
      System.arraycopy(bytes, at + KEY_BYTES, value, 0, value.length);
      map.put(key, value);
    }
    filled.add(map);
  }

  /** With slices as short as a node's: a put into a long one is slower. */
  private ChronicleMap<byte[], byte[]> map(String name) throws IOException {
    int slices = 2 * Integer.highestOneBit(entries / 3000 + 1);
    long perSlice = entries * 5L / 4 / slices + 64;
    return ChronicleMapBuilder.of(byte[].class, byte[].class)
        .actualSegments(slices)
        .entriesPerSegment(perSlice)
        .entries(slices * perSlice)
        .actualChunkSize(CHUNK_BYTES)
        .actualChunksPerSegmentTier(perSlice * (entryBytes / CHUNK_BYTES + 1))
        .checksumEntries(false)
        .putReturnsNull(true)
        .skipCloseOnExitHook(true)
        .createPersistedTo(directory.resolve(name).toFile());
  }

  private static Void sync(Path path) throws IOException {
    try (FileChannel file = FileChannel.open(path, StandardOpenOption.WRITE)) {
      file.force(false);
    }
    return null;
  }

  private ByteBuffer newFrame() {
    int lengthMax = LZ4.fastCompressor().maxCompressedLength(content.capacity());
    return ByteBuffer.allocateDirect(HEAD_BYTES + lengthMax);
  }

  private static int checksum(ByteBuffer frame, int length) {
    CRC32C crc = new CRC32C();
    crc.update(frame.slice(HEAD_BYTES, length));
    return (int) crc.getValue();
  }

  private static void readFully(SocketChannel in, ByteBuffer into) throws IOException {
    while (into.hasRemaining()) {
      if (in.read(into) < 0) {
        throw new EOFException("the stream has ended early");
      }
    }
  }
}
