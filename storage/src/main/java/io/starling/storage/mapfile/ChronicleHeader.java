package io.starling.storage.mapfile;

import com.dynatrace.hash4j.hashing.Hashing;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import net.openhft.chronicle.bytes.Bytes;
import net.openhft.chronicle.bytes.BytesStore;
import net.openhft.chronicle.core.OS;
import net.openhft.chronicle.hash.impl.SizePrefixedBlob;
import net.openhft.chronicle.hash.impl.VanillaChronicleHash;
import net.openhft.chronicle.map.ChronicleMapBuilder;
import net.openhft.chronicle.map.VanillaChronicleMap;
import net.openhft.chronicle.wire.TextWire;

/**
 * Computes the first page of an empty Chronicle map; the rest of such a file is zeros.
 *
 * <p>When the library creates the file itself, it touches every slice and waits for msync, and on
 * Linux it fails without fallocate or {@code /proc}. A test compares both files byte for byte.
 */
public final class ChronicleHeader {
  /** The global state follows the configuration and an 8-byte lock. */
  private static final int GLOBAL_STATE_OFFSET = 8;

  private ChronicleHeader() {}

  /** The page for {@link FileHead#lay}. All low-level sizes of the builder must be set. */
  // Byteable has raw types, and a new map uses its file only when it is mapped.
  // Chronicle Map compares keys by their bytes.
  @SuppressWarnings({"unchecked", "NullAway", "UndefinedEquals"})
  public static byte[] of(ChronicleMapBuilder<byte[], byte[]> builder) throws IOException {
    // Never mapped: it holds no resources, and the library cannot close it.
    var map = new VanillaChronicleMap<byte[], byte[], Object>(builder);
    ByteBuffer page = ByteBuffer.allocate(FileHead.LENGTH).order(ByteOrder.LITTLE_ENDIAN);
    int end = putConfiguration(map, page.array());
    map.initBeforeMapping(null, null, end, false);
    long length = map.dataStoreSize();
    var state = map.globalMutableState();
    state.bytesStore(
        BytesStore.wrap(page.array()), map.headerSize + GLOBAL_STATE_OFFSET, state.maxSize());
    state.setSegmentHeadersOffset(
        OS.pageAlign(map.headerSize + VanillaChronicleHash.RESERVED_GLOBAL_MUTABLE_STATE_BYTES));
    state.setDataStoreSize(length);
    FileHead.seal(page, OS.mapAlign(length));
    return page.array();
  }

  /** Writes hash, length and text of the configuration, and returns the offset of its end. */
  private static int putConfiguration(VanillaChronicleMap<?, ?, ?> map, byte[] bytes) {
    ByteBuffer page = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    Bytes<?> text = Bytes.wrapForWrite(bytes);
    text.writePosition(SizePrefixedBlob.SELF_BOOTSTRAPPING_HEADER_OFFSET);
    new TextWire(text).getValueOut().typedMarshallable(map);
    int end = Math.toIntExact(text.writePosition());
    int sizeAt = SizePrefixedBlob.SIZE_WORD_OFFSET;
    page.putInt(sizeAt, end - SizePrefixedBlob.SELF_BOOTSTRAPPING_HEADER_OFFSET);
    page.putLong(0, Hashing.xxh64().hashBytesToLong(bytes, sizeAt, end - sizeAt));
    return end;
  }
}
