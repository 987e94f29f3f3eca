package io.starling.node.lua.library;

import io.starling.node.lua.vm.Builtin;
import io.starling.node.lua.vm.Machine;
import io.starling.node.lua.vm.Parameters;
import io.starling.node.lua.vm.Table;
import java.util.HexFormat;
import java.util.function.IntBinaryOperator;
import org.luaj.vm2.LuaValue;

/** The library {@code bit}: operations on signed 32-bit numbers. */
final class BitLibrary {
  private BitLibrary() {}

  static Table table(Machine machine) {
    Table library = machine.table(0);
    library.function("tobit", in -> LuaValue.valueOf(bits(in, 1)));
    library.function("bnot", in -> LuaValue.valueOf(~bits(in, 1)));
    library.function("bswap", in -> LuaValue.valueOf(Integer.reverseBytes(bits(in, 1))));
    library.function("band", fold((a, b) -> a & b));
    library.function("bor", fold((a, b) -> a | b));
    library.function("bxor", fold((a, b) -> a ^ b));
    library.function("lshift", binary((a, b) -> a << b));
    library.function("rshift", binary((a, b) -> a >>> b));
    library.function("arshift", binary((a, b) -> a >> b));
    library.function("rol", binary(Integer::rotateLeft));
    library.function("ror", binary(Integer::rotateRight));
    library.function("tohex", BitLibrary::toHex);
    return library;
  }

  /** The addition rounds, and leaves the integer in the low bits of the mantissa. */
  private static int bits(Parameters in, int index) {
    return (int) Double.doubleToRawLongBits(in.number(index) + 0x1.8p52);
  }

  private static Builtin.Body binary(IntBinaryOperator operator) {
    return in -> LuaValue.valueOf(operator.applyAsInt(bits(in, 1), bits(in, 2)));
  }

  private static Builtin.Body fold(IntBinaryOperator operator) {
    return in -> {
      int result = bits(in, 1);
      for (int i = 2; i <= in.count(); i++) {
        result = operator.applyAsInt(result, bits(in, i));
      }
      return LuaValue.valueOf(result);
    };
  }

  private static LuaValue toHex(Parameters in) {
    int value = bits(in, 1);
    int digits = in.count() < 2 ? 8 : Math.clamp(bits(in, 2), -8, 8);
    HexFormat format = digits < 0 ? HexFormat.of().withUpperCase() : HexFormat.of();
    return in.machine().string(format.toHexDigits(value, Math.abs(digits)));
  }
}
