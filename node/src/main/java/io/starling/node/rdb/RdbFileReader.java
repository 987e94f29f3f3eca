package io.starling.node.rdb;

import io.starling.node.rdb.ValuePart.HashField;
import io.starling.node.rdb.ValuePart.Start;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import io.starling.storage.keyspace.DatabaseMap;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.zip.CheckedInputStream;
import org.jspecify.annotations.Nullable;

/** Reads an RDB file of Redis or Valkey, one part of a value at a time. */
public final class RdbFileReader {
  private static final int HEADER_BYTES = 9;
  private static final int FIRST_VERSION_WITH_CHECKSUM = 5;
  private static final int SLOT_INFO = 0xF4;
  private static final int FUNCTION = 0xF5;
  private static final int MODULE_AUX = 0xF7;
  private static final int IDLE_TIME = 0xF8;
  private static final int FREQUENCY = 0xF9;
  private static final int AUX = 0xFA;
  private static final int TABLE_SIZES = 0xFB;
  private static final int EXPIRY_MILLIS = 0xFC;
  private static final int EXPIRY_SECONDS = 0xFD;
  private static final int DATABASE = 0xFE;
  private static final int END = 0xFF;

  private final Crc64 checksum = new Crc64();
  private final RdbVisitor visitor;
  private final RdbInput in;
  private boolean valkey;
  private long database;
  private long expireAtMillis = EntryHeader.NEVER;
  private ValueType type = ValueType.STRING;
  private long parts;

  /** Why the current record cannot be taken. It is still read to its end. */
  private @Nullable String refusal;

  private RdbFileReader(InputStream source, RdbVisitor visitor) {
    this.visitor = visitor;
    this.in =
        new RdbInput(
            new CheckedInputStream(source, checksum), Long.MAX_VALUE, units -> {}, this::refuse);
  }

  /**
   * Reads exactly one file. The source should be buffered.
   *
   * @return whether the file has a checksum; a server can be configured to write none
   * @throws IOException also in place of a visitor's {@link UncheckedIOException}
   * @throws RdbException if the file is damaged, or has a record of an unknown kind
   */
  public static boolean read(InputStream source, RdbVisitor visitor) throws IOException {
    try {
      return new RdbFileReader(source, visitor).file();
    } catch (UncheckedIOException e) {
      throw Objects.requireNonNull(e.getCause());
    }
  }

  private boolean file() {
    int version = header();
    for (int code = in.unsignedByte(); code != END; code = in.unsignedByte()) {
      refusal = null;
      record(code);
    }
    long computed = checksum.getValue();
    long stored = version < FIRST_VERSION_WITH_CHECKSUM ? 0 : in.littleEndian(Long.BYTES);
    RdbException.require(stored == 0 || stored == computed, "the checksum is wrong");
    return stored != 0;
  }

  private int header() {
    String header = new String(in.bytes(HEADER_BYTES), StandardCharsets.ISO_8859_1);
    RdbException.require(header.matches("(REDIS0|VALKEY)\\d{3}"), "this is not an RDB file");
    valkey = header.startsWith("VALKEY");
    int version = Integer.parseInt(header.substring("VALKEY".length()));
    RdbException.require(
        version >= (valkey ? DumpPayload.VALKEY_VERSION : 1), "the version is wrong");
    if (!DumpPayload.isReadable(version)) {
      throw RdbException.unsupported("RDB version " + version);
    }
    return version;
  }

  private void record(int code) {
    switch (code) {
      case SLOT_INFO -> skipNumbers(3);
      case TABLE_SIZES -> skipNumbers(2);
      case IDLE_TIME -> skipNumbers(1);
      case FREQUENCY -> in.skip(1);
      case FUNCTION -> text("a function library", visitor::function);
      case MODULE_AUX ->
          visitor.unsupportedData(
              "global data of the module type " + ForeignValues.skipModuleData(in));
      case AUX -> {
        String name = new String(in.string(), StandardCharsets.UTF_8);
        text("an auxiliary field", value -> visitor.aux(name, value));
      }
      // A deadline of 0 has passed, and must not be taken for none.
      case EXPIRY_MILLIS -> expireAtMillis = Math.max(1, in.littleEndian(Long.BYTES));
      case EXPIRY_SECONDS -> expireAtMillis = Math.max(1, 1000 * in.littleEndian(Integer.BYTES));
      case DATABASE -> database = in.count();
      default -> keyAndValue(code);
    }
  }

  private void skipNumbers(int count) {
    for (int i = 0; i < count; i++) {
      in.number();
    }
  }

  private void text(String what, Consumer<byte[]> receiver) {
    byte[] text = in.string();
    if (refusal == null) {
      receiver.accept(text);
    } else {
      visitor.unsupportedData(what + " above " + Entry.VALUE_LENGTH_MAX + " bytes");
    }
  }

  private void keyAndValue(int code) {
    if (code > Byte.MAX_VALUE) {
      throw RdbException.unsupported("RDB opcode " + code);
    }
    RdbKey key = key();
    if (ForeignValues.canSkip(code, valkey)) {
      refuse(RdbException.unsupported(ForeignValues.skip(code, valkey, in)));
    } else if (code > TypeCodes.STREAM_3 || code == TypeCodes.MODULE_1) {
      throw RdbException.unsupported(key + ": " + TypeCodes.describeUnsupported(code));
    } else {
      value(code, key);
    }
    if (refusal == null) {
      visitor.end();
    } else {
      visitor.unsupported(key, refusal);
    }
  }

  private RdbKey key() {
    RdbInput name = in.openString();
    limit("the key", name.remaining(), Key.LENGTH_MAX);
    if (database >= DatabaseMap.DATABASES) {
      refuse(RdbException.unsupported("a database above " + (DatabaseMap.DATABASES - 1)));
    }
    RdbKey key =
        new RdbKey(
            database,
            name.bytes(Math.min(name.remaining(), Entry.VALUE_LENGTH_MAX)),
            expireAtMillis);
    name.skip(name.remaining());
    expireAtMillis = EntryHeader.NEVER;
    return key;
  }

  private void value(int code, RdbKey key) {
    if (refusal == null) {
      visitor.begin(key);
    }
    parts = 0;
    ValueReader.read(code, in, this::part);
    if (parts == 1) {
      refuse(RdbException.unsupported("an empty collection"));
    }
  }

  private void part(ValuePart part) {
    parts++;
    switch (part) {
      case Start start -> {
        type = start.type();
        limit(
            "the string", type == ValueType.STRING ? start.size() : 0, PartCodec.STRING_BYTES_MAX);
      }
      case HashField field -> {
        limit(
            "a field",
            (long) ValuePart.OVERHEAD_BYTES + field.name().length,
            Entry.VALUE_LENGTH_MAX);
        limit("a field with its value", part.weight(), PartCodec.WEIGHT_MAX);
      }
      default -> {
        // The other types store a hash, a score or lengths with an element, which its weight
        // covers.
        if (type != ValueType.STRING && type != ValueType.LIST) {
          limit("an element", part.weight(), Entry.VALUE_LENGTH_MAX);
        }
      }
    }
    if (refusal == null) {
      visitor.part(part);
    }
  }

  private void limit(String what, long bytes, long bytesMax) {
    if (bytes > bytesMax) {
      refuse(RdbException.tooLong(what, bytes, bytesMax));
    }
  }

  private void refuse(RdbException reason) {
    if (refusal == null) {
      refusal = reason.getMessage();
    }
  }
}
