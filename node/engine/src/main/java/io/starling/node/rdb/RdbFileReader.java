package io.starling.node.rdb;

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
  private static final int KEY_METADATA = 0xF3;
  private static final int SLOT_INFO = 0xF4;
  private static final int FUNCTION = 0xF5;
  private static final int PRERELEASE_FUNCTION = 0xF6;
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
  private final int version;
  private boolean hasMetadata;
  private @Nullable String loss;
  private long database;
  private long expireAtMillis = EntryHeader.NEVER;
  private ValueType type = ValueType.STRING;
  private long parts;

  /** Why the current record cannot be taken. It is still read to its end. */
  private @Nullable String refusal;

  private RdbFileReader(InputStream source, RdbVisitor visitor) {
    this.visitor = visitor;
    InputStream checked = new CheckedInputStream(source, checksum);
    String header =
        new String(
            new RdbInput(checked, HEADER_BYTES, units -> {}).bytes(HEADER_BYTES),
            StandardCharsets.ISO_8859_1);
    RdbException.require(header.matches("REDIS\\d{4}|VALKEY\\d{3}"), "this is not an RDB file");
    // The version says only whether there is a checksum. An unknown record is refused when it
    // comes.
    this.version = Integer.parseInt(header.replaceFirst("\\D+", ""));
    boolean valkey = header.startsWith("VALKEY");
    RdbException.require(
        version >= (valkey ? FIRST_VERSION_WITH_CHECKSUM : 1), "the version is wrong");
    this.in =
        new RdbInput(
            checked,
            Long.MAX_VALUE,
            units -> {},
            new RdbInput.Origin(
                valkey,
                this::refuse,
                what -> loss = what,
                this::takesLong,
                visitor.readsLongElements()));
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
    for (int code = in.unsignedByte(); code != END; code = in.unsignedByte()) {
      refusal = null;
      loss = null;
      record(code);
    }
    long computed = checksum.getValue();
    long stored = version < FIRST_VERSION_WITH_CHECKSUM ? 0 : in.littleEndian(Long.BYTES);
    RdbException.require(stored == 0 || stored == computed, "the checksum is wrong");
    return stored != 0;
  }

  private void record(int code) {
    switch (code) {
      case SLOT_INFO -> skipNumbers(3);
      case TABLE_SIZES -> skipNumbers(2);
      case IDLE_TIME -> skipNumbers(1);
      case FREQUENCY -> in.skip(1);
      case FUNCTION -> text("a function library", visitor::function);
      case PRERELEASE_FUNCTION -> skipPrereleaseFunction();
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

  /**
   * A name, an engine, an optional description and the code, which lacks the line with its name.
   */
  private void skipPrereleaseFunction() {
    String name = new String(in.string(), StandardCharsets.US_ASCII).replaceAll("\\W", "?");
    in.skipString();
    if (in.number() != 0) {
      in.skipString();
    }
    in.skipString();
    visitor.unsupportedData(
        "function library \"" + name + "\" of a release candidate of Redis 7.0");
  }

  private void skipNumbers(int count) {
    for (int i = 0; i < count; i++) {
      in.number();
    }
  }

  private void text(String what, Consumer<byte[]> receiver) {
    RdbInput text = in.openString();
    if (refusal == null && text.remaining() <= Entry.VALUE_LENGTH_MAX) {
      receiver.accept(text.bytes(text.remaining()));
    } else {
      text.skip(text.remaining());
      visitor.unsupportedData(what + " above " + Entry.VALUE_LENGTH_MAX + " bytes");
    }
  }

  private void keyAndValue(int code) {
    boolean valkey = in.isOfValkey();
    if (code == KEY_METADATA && !valkey) {
      ForeignValues.skipKeyMetadata(in);
      hasMetadata = true;
      return;
    }
    if (code > Byte.MAX_VALUE) {
      throw RdbException.unsupported("RDB opcode " + code);
    }
    RdbKey key = key();
    if (hasMetadata) {
      hasMetadata = false;
      visitor.unsupportedData("module metadata of " + key);
    }
    try {
      if (ForeignValues.canSkip(code, valkey)) {
        refuse(RdbException.unsupported(ForeignValues.skip(code, in)));
      } else {
        value(code, key);
      }
    } catch (RdbException unreadable) {
      throw unreadable.in(key);
    }
    if (refusal == null) {
      if (loss != null) {
        visitor.warning(key, loss);
      }
      visitor.end();
    } else {
      visitor.unsupported(key, refusal);
    }
  }

  private RdbKey key() {
    RdbInput name = in.openString();
    if (name.remaining() > Key.LENGTH_MAX) {
      refuse(RdbException.tooLong("the key", name.remaining(), Key.LENGTH_MAX));
    }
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
    if (part instanceof Start start) {
      type = start.type();
    }
    if (part instanceof Start || visitor.elementBytesMax() <= Entry.VALUE_LENGTH_MAX) {
      PartLimits.check(type, part, this::refuse);
    }
    if (part instanceof ValuePart.HashField field
        && field.expires()
        && !visitor.takesFieldExpiry()) {
      refuse(RdbException.unsupported("a hash with field expiry, below feature level 3,"));
    }
    if (refusal == null) {
      visitor.part(part);
    }
  }

  /** Refuses first, so that the reason has the visitor's limit. */
  private boolean takesLong(long length) {
    int bytesMax = visitor.elementBytesMax();
    if (length > bytesMax && bytesMax > Entry.VALUE_LENGTH_MAX) {
      refuse(RdbException.tooLong("an element", length, bytesMax));
    }
    return length <= bytesMax;
  }

  private void refuse(RdbException reason) {
    if (refusal == null) {
      refusal = reason.getMessage();
    }
  }
}
