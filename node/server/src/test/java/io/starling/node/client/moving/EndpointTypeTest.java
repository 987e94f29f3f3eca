package io.starling.node.client.moving;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetSocketAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndpointTypeTest {

  @ParameterizedTest
  @CsvSource({
    "internal-ip, 10.0.0.2, 10.0.0.1, true",
    "internal-ip, node2, 10.0.0.1, true",
    "internal-ip, fd00::2, fd00::1, false",
    "internal-fqdn, node2, 10.0.0.1, true",
    "internal-fqdn, 10.0.0.2, 10.0.0.1, false",
    "external-ip, 127.0.0.1, 127.0.0.1, true",
    "external-ip, 203.0.113.2, 10.0.0.1, true",
    "external-ip, 10.0.0.2, 10.0.0.1, false",
    "external-ip, container2, 172.18.0.2, false",
    "external-ip, 100.64.3.2, 100.64.3.1, false",
    "external-fqdn, node2, fd00::1, false",
    "external-fqdn, node2, 203.0.113.1, true",
    "none, fd00::2, fd00::1, true"
  })
  void aClientGetsOnlyAnAddressThatItCanUse(String type, String host, String local, boolean suits) {
    assertEquals(
        suits,
        EndpointType.named(type).orElseThrow().suits(host, new InetSocketAddress(local, 6379)));
  }
}
