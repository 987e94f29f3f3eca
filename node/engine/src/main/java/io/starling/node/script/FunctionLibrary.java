package io.starling.node.script;

import io.starling.node.command.engine.FunctionInfo;
import io.starling.node.command.engine.ScriptFlag;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.msgpack.core.MessageBufferPacker;
import org.msgpack.core.MessagePack;
import org.msgpack.core.MessageUnpacker;

/**
 * A library with the functions that it registers, so that a node can list them without running it.
 *
 * @param digest of the source
 */
public record FunctionLibrary(
    String name, String digest, byte[] source, List<FunctionInfo> functions) {
  /** The value in the catalog, as MessagePack. A later release may append to it. */
  byte[] encode() {
    try (MessageBufferPacker out = MessagePack.newDefaultBufferPacker()) {
      out.packString(digest).packBinaryHeader(source.length).writePayload(source);
      out.packInt(functions.size());
      for (FunctionInfo function : functions) {
        out.packString(function.name());
        if (function.description() == null) {
          out.packNil();
        } else {
          out.packString(function.description());
        }
        out.packArrayHeader(function.flags().size());
        for (ScriptFlag flag : function.flags()) {
          out.packString(flag.redisName());
        }
      }
      return out.toByteArray();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static FunctionLibrary decode(String name, byte[] value) {
    try (MessageUnpacker in = MessagePack.newDefaultUnpacker(value)) {
      String digest = in.unpackString();
      byte[] source = in.readPayload(Objects.checkIndex(in.unpackBinaryHeader(), value.length));
      List<FunctionInfo> functions = new ArrayList<>();
      for (int left = in.unpackInt(); left > 0; left--) {
        functions.add(
            new FunctionInfo(
                in.unpackString(), in.tryUnpackNil() ? null : in.unpackString(), readFlags(in)));
      }
      return new FunctionLibrary(name, digest, source, functions);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Set<ScriptFlag> readFlags(MessageUnpacker in) throws IOException {
    Set<ScriptFlag> flags = EnumSet.noneOf(ScriptFlag.class);
    for (int left = in.unpackArrayHeader(); left > 0; left--) {
      ScriptFlag.named(in.unpackString()).ifPresent(flags::add);
    }
    return flags;
  }
}
