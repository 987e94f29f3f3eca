package io.starling.node.command.geo;

import io.starling.node.command.CommandTemplates;
import io.starling.node.command.Differential;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GeoAgainstRedisTest {
  private static final String COMMANDS =
      """
      geoadd k X Y M X Y M X Y M X Y M
      geoadd k [nx] [xx] [ch] X Y M
      geopos|geohash|zmscore k M M
      geodist k M M [U]
      georadius|georadius_ro k X Y R U [withdist] [withhash] [withcoord] [count 5] [asc|desc]
      georadiusbymember|georadiusbymember_ro k|none M R U [count 3] [any] [withdist] [store d]
      geosearch k fromlonlat X Y bybox R R U [withdist] [count 4 any] [asc|desc]
      geosearch k|none [frommember M] [fromlonlat X Y] [byradius R U] [bybox R R U] withhash asc
      geosearchstore d k|none frommember M byradius R U [count 9] [withcoord]
      geosearchstore e k fromlonlat X Y bybox R R U storedist
      zrange d 0 -1 withscores
      zrangebyscore e 0 R limit 0 5
      """;

  private final Random random = new Random();

  /** Points lie within {@code spread} degrees; some are beyond the valid latitudes. */
  @ParameterizedTest
  @CsvSource({"1,0,0,100", "2,13.4,52.5,0.05", "3,179.5,-20,3", "4,-60,80,6"})
  void answersAsRedisDoes(long seed, double longitude, double latitude, double spread)
      throws IOException {
    random.setSeed(seed);
    CommandTemplates commands =
        new CommandTemplates(
            COMMANDS,
            random,
            word ->
                switch (word) {
                  case "X" ->
                      String.valueOf(
                          Math.IEEEremainder(
                              longitude + 2 * random.nextDouble(-spread, spread), 360));
                  case "Y" -> String.valueOf(latitude + random.nextDouble(-spread, spread));
                  case "R" -> String.valueOf(spread * 200 * Math.pow(random.nextDouble(), 2));
                  case "U" -> List.of("km", "KM", "mi", "m", "ft").get(random.nextInt(5));
                  case "M" -> "m" + random.nextInt(160);
                  default -> word;
                });
    try (Differential both = new Differential(seed)) {
      both.compare("set", "string", "x");
      both.compare("geoadd", "k", "180", "85.05112878", "m0", "-180", "-85.05112878", "m1");
      both.compare("geopos", "k", "m0", "m1");
      both.compare("zmscore", "k", "m0", "m1");
      for (int i = 0; i < 1_500; i++) {
        both.compare(commands.next(), UnaryOperator.identity());
      }
    }
  }
}
