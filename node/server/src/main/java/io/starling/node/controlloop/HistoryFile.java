package io.starling.node.controlloop;

import io.starling.forecast.history.HistoryCodec;
import io.starling.node.history.HistoryPart;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Histories in one file. What is new is appended; when that has made the file twice as long, all is
 * to be written anew. Nothing is synced: after a power failure the end may be missing, or all.
 *
 * <p>Each part has its length, a checksum, the segment and the history.
 */
final class HistoryFile {
  /** Below that a shorter file would gain nothing. */
  private static final long LENGTH_SMALL = 4 << 20;

  private final Path path;
  private long lengthWhenWhole;
  private volatile boolean wantsAll = true;

  HistoryFile(Path path) {
    this.path = path;
  }

  /**
   * What there was in the file.
   *
   * @param damaged whether there was more that could not be read
   */
  record Loaded(List<HistoryPart> parts, boolean damaged) {}

  /** Reads the file; one that is not there holds nothing. */
  Loaded load() throws IOException {
    List<HistoryPart> parts = new ArrayList<>();
    if (!Files.exists(path)) {
      return new Loaded(parts, false);
    }
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(Files.newInputStream(path)))) {
      while (in.available() > 0) {
        parts.add(read(in));
      }
      return new Loaded(parts, false);
    } catch (EOFException | IllegalArgumentException damaged) {
      return new Loaded(parts, true);
    }
  }

  private static HistoryPart read(DataInputStream in) throws IOException {
    int length = in.readInt();
    int checksum = in.readInt();
    int segment = in.readInt();
    if (length < 0 || length > HistoryCodec.BYTES_MAX) {
      throw new IllegalArgumentException("invalid history record length: " + length);
    }
    byte[] history = new byte[length];
    in.readFully(history);
    HistoryPart part = new HistoryPart(segment, history);
    if (checksum != checksum(part)) {
      throw new IllegalArgumentException("history record checksum mismatch");
    }
    return part;
  }

  /** Whether the next that is written should be all there is; any thread. */
  boolean wantsAll() {
    return wantsAll;
  }

  /** Writes all that there is, instead of what was there. */
  void replace(List<HistoryPart> all) throws IOException {
    Path unfinished = path.resolveSibling(path.getFileName() + ".unfinished");
    write(unfinished, all, StandardOpenOption.TRUNCATE_EXISTING);
    Files.move(unfinished, path, StandardCopyOption.ATOMIC_MOVE);
    lengthWhenWhole = Files.size(path);
    wantsAll = false;
  }

  /** Writes what is new, behind what is there. */
  void append(List<HistoryPart> news) throws IOException {
    wantsAll = true; // If it fails, the end of the file is not to be built upon.
    write(path, news, StandardOpenOption.APPEND);
    wantsAll = Files.size(path) > LENGTH_SMALL + 2 * lengthWhenWhole;
  }

  private static void write(Path to, List<HistoryPart> parts, StandardOpenOption how)
      throws IOException {
    try (DataOutputStream out =
        new DataOutputStream(
            new BufferedOutputStream(
                Files.newOutputStream(
                    to, StandardOpenOption.CREATE, StandardOpenOption.WRITE, how)))) {
      for (HistoryPart part : parts) {
        out.writeInt(part.history().length);
        out.writeInt(checksum(part));
        out.writeInt(part.segment());
        out.write(part.history());
      }
    }
  }

  private static int checksum(HistoryPart part) {
    CRC32C crc = new CRC32C();
    crc.update(part.segment());
    crc.update(part.history());
    return (int) crc.getValue();
  }
}
