package io.starling.node.settings;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedisConfTest {

  private static final String FILES =
      ";tls-cert-file a.crt;tls-key-file a.key;tls-ca-cert-file ca.crt";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "port 0;tls-port 6380" + FILES + " | tls-client-ca = ca.crt | is lost",
        "port 0;tls-port 6380;tls-auth-clients no" + FILES + " | port = 6380 | tls-client-ca",
        "port 0;tls-port 6380;tls-auth-clients optional"
            + FILES
            + " | optional is lost | tls-client-ca =",
        "port 0;tls-port 6380;tls-ca-cert-dir cas | need no certificate until | port = 0",
        "tls-port 6380" + FILES + " | port 6379 is lost | port = 6379",
        "port 7000;tls-port 0" + FILES + " | port = 7000 | tls-cert =",
        "port 0;unixsocket /run/redis | port 0 is lost | port = 0",
        "bind 127.0.0.1 10.0.0.5 | 10.0.0.5 is lost | without bind",
        "port 7000;cluster-enabled yes | cluster-port = 7000 | Not converted",
        "requirepass hunter2;user app on >hunter2 | protection of user | hunter2",
        "port 7000;include more.conf | were not read | protection"
      })
  void theAdviceNeitherWeakensNorDropsInSilence(String lines, String present, String absent) {
    String advice = RedisConf.advice(List.of(lines.split(";", -1))).orElseThrow();
    assertTrue(advice.contains(present), advice);
    assertFalse(advice.contains(absent), advice);
  }
}
