package io.starling.node.lua.library;

import io.starling.node.lua.vm.Builtin;
import io.starling.node.lua.vm.Machine;
import io.starling.node.lua.vm.Parameters;
import io.starling.node.lua.vm.Table;
import java.util.function.DoubleBinaryOperator;
import java.util.function.DoubleUnaryOperator;
import java.util.function.LongSupplier;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** The library {@code math}. Its generator is POSIX' lrand48, so a seed gives Redis' numbers. */
final class MathLibrary {
  private static final long UNSEEDED = -1;
  private static final long STATE_MASK = (1L << 48) - 1;

  private final Machine machine;
  private final LongSupplier seeds;
  private long state = UNSEEDED;

  MathLibrary(Machine machine, LongSupplier seeds) {
    this.machine = machine;
    this.seeds = seeds;
  }

  void reset() {
    state = UNSEEDED;
  }

  Table table() {
    Table library = machine.table(0);
    library.define("pi", LuaValue.valueOf(Math.PI));
    library.define("huge", LuaValue.valueOf(Double.POSITIVE_INFINITY));
    library.function("abs", unary(Math::abs));
    library.function("ceil", unary(Math::ceil));
    library.function("floor", unary(Math::floor));
    library.function("sqrt", unary(Math::sqrt));
    library.function("exp", unary(Math::exp));
    library.function("log", unary(Math::log));
    library.function("log10", unary(Math::log10));
    library.function("sin", unary(Math::sin));
    library.function("cos", unary(Math::cos));
    library.function("tan", unary(Math::tan));
    library.function("asin", unary(Math::asin));
    library.function("acos", unary(Math::acos));
    library.function("atan", unary(Math::atan));
    library.function("sinh", unary(Math::sinh));
    library.function("cosh", unary(Math::cosh));
    library.function("tanh", unary(Math::tanh));
    library.function("deg", unary(Math::toDegrees));
    library.function("rad", unary(Math::toRadians));

    library.function("atan2", binary(Math::atan2));
    library.function("pow", binary(Math::pow));
    library.function("fmod", binary(this::remainder));
    library.function("mod", binary(this::remainder));
    library.function("ldexp", binary((x, exponent) -> Math.scalb(x, (int) exponent)));
    library.function("min", fold((least, x) -> x < least ? x : least));
    library.function("max", fold((greatest, x) -> x > greatest ? x : greatest));
    library.function("modf", MathLibrary::integerAndFraction);
    library.function("frexp", MathLibrary::mantissaAndExponent);
    library.function("random", this::random);
    library.function("randomseed", this::seed);
    return library;
  }

  private static Builtin.Body unary(DoubleUnaryOperator operator) {
    return in -> LuaValue.valueOf(operator.applyAsDouble(in.number(1)));
  }

  private static Builtin.Body binary(DoubleBinaryOperator operator) {
    return in -> LuaValue.valueOf(operator.applyAsDouble(in.number(1), in.number(2)));
  }

  private static Builtin.Body fold(DoubleBinaryOperator operator) {
    return in -> {
      double result = in.number(1);
      for (int i = 2; i <= in.count(); i++) {
        result = operator.applyAsDouble(result, in.number(i));
      }
      return LuaValue.valueOf(result);
    };
  }

  private double remainder(double x, double y) {
    machine.budget().scan(Math.max(0, Math.getExponent(x) - Math.getExponent(y)));
    return x % y;
  }

  private static Varargs integerAndFraction(Parameters in) {
    double x = in.number(1);
    double integer = x < 0 ? Math.ceil(x) : Math.floor(x);
    return LuaValue.varargsOf(
        LuaValue.valueOf(integer), LuaValue.valueOf(Double.isInfinite(x) ? 0 : x - integer));
  }

  private static Varargs mantissaAndExponent(Parameters in) {
    double x = in.number(1);
    int shift = Math.abs(x) < Double.MIN_NORMAL ? Double.SIZE : 0;
    int exponent =
        x == 0 || !Double.isFinite(x) ? 0 : Math.getExponent(Math.scalb(x, shift)) + 1 - shift;
    return LuaValue.varargsOf(
        LuaValue.valueOf(Math.scalb(x, -exponent)), LuaValue.valueOf(exponent));
  }

  private Varargs seed(Parameters in) {
    state = (((long) in.number(1) << 16) | 0x330E) & STATE_MASK;
    return LuaValue.NONE;
  }

  private LuaValue random(Parameters in) {
    state = ((state == UNSEEDED ? seeds.getAsLong() : state) * 0x5DEECE66DL + 11) & STATE_MASK;
    double fraction = (double) ((state >>> 17) % Integer.MAX_VALUE) / Integer.MAX_VALUE;
    if (in.count() == 0) {
      return LuaValue.valueOf(fraction);
    }
    if (in.count() > 2) {
      throw machine.error("wrong number of arguments");
    }
    double low = in.count() == 1 ? 1 : in.integer(1);
    double high = in.integer(in.count());
    in.check(low <= high, in.count(), "interval is empty");
    return LuaValue.valueOf(Math.floor(fraction * (high - low + 1)) + low);
  }
}
