package io.starling.node.rdb;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.OutputStream;
import java.util.Locale;
import java.util.zip.CheckedOutputStream;

/** Writes an RDB file, without buffering. */
public final class RdbFileWriter {
  private static final int FUNCTION = 0xF5;
  private static final int AUX = 0xFA;
  private static final int END = 0xFF;
  private final CheckedOutputStream checked;
  private final RdbOutput out;

  /** Writes the header of Redis 7.0. */
  public RdbFileWriter(OutputStream file) {
    this(file, /* fieldsExpire= */ false);
  }

  /** Writes the header of the oldest version that can hold the data. */
  public RdbFileWriter(OutputStream file, boolean fieldsExpire) {
    this(file, String.format(Locale.ROOT, "REDIS%04d", DumpPayload.version(fieldsExpire)));
  }

  /** For values that are copied from payloads of Valkey 9, which has type codes of its own. */
  public static RdbFileWriter ofValkey(OutputStream file) {
    return new RdbFileWriter(file, "VALKEY080");
  }

  private RdbFileWriter(OutputStream file, String header) {
    checked = new CheckedOutputStream(file, new Crc64());
    out = new RdbOutput(checked);
    out.bytes(header.getBytes(US_ASCII));
  }

  /** A field that readers skip unless they know its name. */
  public void aux(String name, byte[] value) {
    out.unsignedByte(AUX);
    out.string(name.getBytes(US_ASCII));
    out.string(value);
  }

  public void aux(String name, long value) {
    aux(name, Long.toString(value).getBytes(US_ASCII));
  }

  public void function(byte[] librarySource) {
    out.unsignedByte(FUNCTION);
    out.string(librarySource);
  }

  /** Takes the output of {@link RdbRecordWriter}s. */
  public OutputStream records() {
    return checked;
  }

  public void finish() {
    out.unsignedByte(END);
    out.littleEndian(checked.getChecksum().getValue(), Long.BYTES);
  }
}
