package io.starling.node.script;

import io.starling.node.catalog.Section;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.rdb.DumpPayload;
import io.starling.node.rdb.RdbException;
import io.starling.node.rdb.RdbInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The payload of FUNCTION DUMP and RESTORE in Redis' format: an opcode and an RDB string for each
 * library, then the RDB version and a CRC-64, both little-endian.
 */
public final class FunctionDump {
  private static final int LIBRARY = 0xF5;

  private FunctionDump() {}

  public static byte[] write(List<byte[]> sources) {
    return DumpPayload.write(out -> {
      for (byte[] source : sources) {
        out.unsignedByte(LIBRARY);
        out.string(source);
      }
    });
  }

  /** Returns the sources, or refuses the payload. */
  public static List<byte[]> read(byte[] payload) {
    RdbInput in;
    try {
      in = DumpPayload.open(payload, units -> {});
    } catch (RdbException badFooter) {
      throw new RefusedException(Objects.requireNonNull(badFooter.getMessage()));
    }
    try {
      return readLibraries(in);
    } catch (RdbException malformed) {
      throw new RefusedException("Failed loading library payload");
    }
  }

  private static List<byte[]> readLibraries(RdbInput in) {
    List<byte[]> sources = new ArrayList<>();
    long room = Section.FUNCTIONS.bytesMax();
    while (in.remaining() > 0) {
      if (in.unsignedByte() != LIBRARY) {
        throw new RefusedException("given type is not a function");
      }
      RdbInput source = in.openString();
      room -= source.remaining();
      if (room < 0 || sources.size() == Section.FUNCTIONS.entriesMax()) {
        throw new RefusedException("the payload exceeds the limits for functions");
      }
      sources.add(source.bytes(source.remaining()));
    }
    return sources;
  }
}
