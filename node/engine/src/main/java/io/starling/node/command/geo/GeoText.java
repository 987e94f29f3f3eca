package io.starling.node.command.geo;

import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.ArgumentReader;
import io.starling.node.command.argument.Doubles;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/** Positions, units and distances in arguments and replies. */
final class GeoText {
  /** The work of writing one position or distance. */
  static final int FORMAT_UNITS = 15;

  private static final int DISTANCE_DECIMALS = 4;
  private static final int ERROR_DECIMALS = 6;
  private static final int COORDINATE_DECIMALS = 17;

  private GeoText() {}

  static void chargeParsing(SegmentView view, List<byte[]> arguments) {
    arguments.forEach(text -> view.charge(Doubles.parseUnits(text)));
  }

  static GeoPoint readPoint(ArgumentReader reader) {
    double longitude = Doubles.parse(reader.next());
    double latitude = Doubles.parse(reader.next());
    if (!Axis.LONGITUDE.contains(longitude) || !Axis.LATITUDE.contains(latitude)) {
      throw new RefusedException(
          "invalid longitude,latitude pair " + echo(longitude) + ',' + echo(latitude));
    }
    return new GeoPoint(longitude, latitude);
  }

  /** Returns the unit's length in meters. */
  static double readUnit(ArgumentReader reader) {
    return switch (new String(reader.next(), StandardCharsets.ISO_8859_1)
        .toLowerCase(Locale.ROOT)) {
      case "m" -> 1;
      case "km" -> 1000;
      case "ft" -> 0.3048;
      case "mi" -> 1609.34;
      default -> throw new RefusedException("unsupported unit provided. please use M, KM, FT, MI");
    };
  }

  static Reply distance(double distance) {
    return Reply.Bulk.of(rounded(distance, DISTANCE_DECIMALS).toPlainString());
  }

  static Reply position(GeoPoint point) {
    return Reply.array(coordinate(point.longitude()), coordinate(point.latitude()));
  }

  private static Reply coordinate(double degrees) {
    String text = rounded(degrees, COORDINATE_DECIMALS).stripTrailingZeros().toPlainString();
    return new Reply.Scalar(Reply.Scalar.Kind.DOUBLE, text.getBytes(StandardCharsets.US_ASCII));
  }

  private static String echo(double degrees) {
    return (degrees < 0 ? "-" : "")
        + (Double.isInfinite(degrees)
            ? "inf"
            : rounded(Math.abs(degrees), ERROR_DECIMALS).toPlainString());
  }

  private static BigDecimal rounded(double value, int decimals) {
    return new BigDecimal(value).setScale(decimals, RoundingMode.HALF_EVEN);
  }
}
