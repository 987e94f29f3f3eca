package io.starling.node.lua.library;

import io.starling.node.lua.vm.Machine;
import io.starling.node.lua.vm.Numbers;
import io.starling.node.lua.vm.Output;
import io.starling.node.lua.vm.Parameters;
import io.starling.node.lua.vm.Strings;
import io.starling.node.lua.vm.Table;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.luaj.vm2.LuaNumber;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;
import org.msgpack.core.MessageFormat;
import org.msgpack.core.MessageFormatException;
import org.msgpack.core.MessagePack;
import org.msgpack.core.MessagePackException;
import org.msgpack.core.MessagePacker;
import org.msgpack.core.MessageUnpacker;

/** The library {@code cmsgpack}. Like Redis' it knows no binary or extension types. */
final class MessagePackLibrary {
  /** A deeper table is written as nil. */
  private static final int DEPTH_MAX = 16;

  private static final int SETUP_STEPS = 20;
  private static final String TRUNCATED = "Missing bytes in input.";
  private static final String MALFORMED = "Bad data format in input.";
  private static final MessagePack.PackerConfig PACKER =
      new MessagePack.PackerConfig().withBufferSize(256);

  private final Machine machine;

  MessagePackLibrary(Machine machine) {
    this.machine = machine;
  }

  Table table() {
    Table library = machine.table(0).define("_NAME", Strings.of("cmsgpack"));
    library.function("pack", this::pack);
    library.function("unpack", in -> unpack(in.string(1), 0, 0));
    library.function("unpack_one", in -> unpack(in.string(1), 1, in.integer(2, 0)));
    library.function("unpack_limit", in -> unpack(in.string(1), in.integer(2), in.integer(3, 0)));
    return library;
  }

  private LuaValue pack(Parameters in) {
    in.check(in.count() > 0, 0, "MessagePack pack needs input.");
    machine.budget().step(SETUP_STEPS);
    Output out = new Output(machine.budget());
    // Closing it after an exception would write again.
    MessagePacker packer = PACKER.newPacker(out);
    try {
      for (int i = 1; i <= in.count(); i++) {
        write(packer, in.get(i), 0);
      }
      packer.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return out.finish();
  }

  private void write(MessagePacker packer, LuaValue value, int depth) throws IOException {
    machine.budget().step(2);
    if (value instanceof LuaString string) {
      packer
          .packRawStringHeader(string.m_length)
          .writePayload(string.m_bytes, string.m_offset, string.m_length);
    } else if (value instanceof LuaNumber) {
      writeNumber(packer, value.todouble());
    } else if (value instanceof Table table && depth < DEPTH_MAX) {
      writeTable(packer, table, depth + 1);
    } else if (value.isboolean()) {
      packer.packBoolean(value.toboolean());
    } else {
      packer.packNil();
    }
  }

  private static void writeNumber(MessagePacker packer, double value) throws IOException {
    if ((double) Numbers.truncate(value) == value) {
      packer.packLong((long) value);
    } else if ((float) value == value) {
      packer.packFloat((float) value);
    } else {
      packer.packDouble(value);
    }
  }

  private void writeTable(MessagePacker packer, Table table, int depth) throws IOException {
    TableShape shape = TableShape.of(table);
    if (shape.arrayLength() == shape.count()) {
      packer.packArrayHeader(shape.count());
      for (int i = 1; i <= shape.count(); i++) {
        write(packer, table.rawget(i), depth);
      }
      return;
    }
    packer.packMapHeader(shape.count());
    for (Varargs pair = table.next(LuaValue.NIL);
        !pair.arg1().isnil();
        pair = table.next(pair.arg1())) {
      write(packer, pair.arg1(), depth);
      write(packer, pair.arg(2), depth);
    }
  }

  /** With a limit or offset, the first result is the next offset, or -1 at the end. */
  private Varargs unpack(LuaString data, int limit, int offset) {
    if (offset < 0 || limit < 0) {
      throw machine.error(
          "Invalid request to unpack with offset of " + offset + " and limit of " + limit + ".");
    }
    if (offset > data.length()) {
      throw machine.error(
          "Start offset " + offset + " greater than input length " + data.length() + ".");
    }
    machine.budget().step(SETUP_STEPS);
    boolean all = limit == 0 && offset == 0;
    int length = data.length() - offset;
    List<LuaValue> values = new ArrayList<>();
    try (MessageUnpacker unpacker =
        MessagePack.newDefaultUnpacker(data.m_bytes, data.m_offset + offset, length)) {
      while (unpacker.hasNext() && (all || values.size() < limit)) {
        if (values.size() == Machine.VALUES_MAX) {
          throw machine.error("stack overflow (too many return values at once)");
        }
        values.add(read(unpacker, length));
      }
      if (!all) {
        values.addFirst(
            LuaValue.valueOf(
                unpacker.hasNext() ? offset + (int) unpacker.getTotalReadBytes() : -1));
      }
    } catch (IOException | MessagePackException e) {
      machine.budget().step(1000 + 10L * machine.budget().levels());
      throw machine.error(e instanceof MessageFormatException ? MALFORMED : TRUNCATED);
    }
    return LuaValue.varargsOf(values.toArray(LuaValue[]::new));
  }

  private LuaValue read(MessageUnpacker unpacker, int inputBytes) throws IOException {
    machine.budget().step(2);
    MessageFormat format = unpacker.getNextFormat();
    return switch (format.getValueType()) {
      case NIL -> {
        unpacker.unpackNil();
        yield LuaValue.NIL;
      }
      case BOOLEAN -> LuaValue.valueOf(unpacker.unpackBoolean());
      case INTEGER ->
          LuaValue.valueOf(
              (double)
                  (format == MessageFormat.UINT64
                      ? unpacker.unpackBigInteger().longValue()
                      : unpacker.unpackLong()));
      case FLOAT -> LuaValue.valueOf(unpacker.unpackDouble());
      case STRING -> {
        int length = unpacker.unpackRawStringHeader();
        if (length > inputBytes - unpacker.getTotalReadBytes()) {
          throw machine.error(TRUNCATED);
        }
        machine.budget().allocateString(length);
        yield LuaString.valueUsing(unpacker.readPayload(length));
      }
      case ARRAY -> readTable(unpacker, inputBytes, false);
      case MAP -> readTable(unpacker, inputBytes, true);
      case BINARY, EXTENSION -> throw machine.error(MALFORMED);
    };
  }

  private Table readTable(MessageUnpacker unpacker, int inputBytes, boolean map)
      throws IOException {
    int count = map ? unpacker.unpackMapHeader() : unpacker.unpackArrayHeader();
    machine.budget().descend(2);
    Table table = machine.table(0);
    for (int i = 0; i < count; i++) {
      table.rawset(
          map ? read(unpacker, inputBytes) : LuaValue.valueOf(i + 1), read(unpacker, inputBytes));
    }
    machine.budget().ascend(2);
    return table;
  }
}
