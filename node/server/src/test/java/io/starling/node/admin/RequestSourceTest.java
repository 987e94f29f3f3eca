package io.starling.node.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.handler.codec.http.EmptyHttpHeaders;
import java.net.InetSocketAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestSourceTest {
  @ParameterizedTest
  @CsvSource({
    "127.0.0.1, DIRECT",
    "::1, DIRECT",
    "::ffff:127.0.0.1, DIRECT",
    "127.0.0.6, OTHER_LOOPBACK",
    "127.1.0.1, OTHER_LOOPBACK",
    "::6, REMOTE",
    "192.0.2.1, REMOTE"
  })
  void onlyTheTwoLocalhostAddressesAreDirect(String address, RequestSource expected) {
    assertEquals(
        expected, RequestSource.of(new InetSocketAddress(address, 1), EmptyHttpHeaders.INSTANCE));
  }
}
