package io.starling.node.admin;

import static io.starling.node.admin.RequestSource.DIRECT;
import static io.starling.node.admin.RequestSource.OTHER_LOOPBACK;
import static io.starling.node.admin.RequestSource.REMOTE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.admin.AdminRequest.Headers;
import io.starling.node.settings.SecuritySettings.AdminAuth;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RequestGuardTest {
  private static final String SECRET = "0123456789abcdef";

  private final RequestGuard guard = guard(SECRET, null, AdminAuth.REMOTE);

  @Test
  void readingFromAnotherMachineNeedsNoSecret() {
    assertEquals(0, refusal(guard, "GET", REMOTE, null));
    assertEquals(0, refusal(guard, "HEAD", REMOTE, null));
  }

  @Test
  void aChangeFromAnotherMachineNeedsTheSecret() {
    assertEquals(401, refusal(guard, "POST", REMOTE, null));
    assertEquals(401, refusal(guard, "POST", REMOTE, "Bearer wrong"));
    assertEquals(401, refusal(guard, "POST", REMOTE, SECRET));
    assertEquals(0, refusal(guard, "POST", REMOTE, "Bearer " + SECRET));
  }

  @Test
  void eitherReadingOfTheSecretAuthorisesAChange() {
    RequestGuard both = guard(SECRET, "'" + SECRET + "'", AdminAuth.REMOTE);
    assertEquals(0, refusal(both, "POST", REMOTE, "Bearer " + SECRET));
    assertEquals(0, refusal(both, "POST", REMOTE, "Bearer '" + SECRET + "'"));
    assertEquals(401, refusal(guard, "POST", REMOTE, "Bearer '" + SECRET + "'"));
  }

  @Test
  void aChangeFromThisMachineNeedsNone() {
    assertEquals(0, refusal(guard, "POST", DIRECT, null));
    assertEquals(0, refusal(guard, "DELETE", DIRECT, null));
  }

  @Test
  void withoutASecretNoOtherMachineChangesAnything() {
    RequestGuard open = guard(null, null, AdminAuth.REMOTE);
    assertEquals(401, refusal(open, "POST", REMOTE, "Bearer "));
    assertEquals(401, refusal(open, "POST", REMOTE, "Bearer null"));
  }

  @Test
  void aLocalProxyNeedsTheSecretIfTheNodeHasOne() {
    assertEquals(401, refusal(guard, "POST", OTHER_LOOPBACK, null));
    assertEquals(0, refusal(guard, "POST", OTHER_LOOPBACK, "Bearer " + SECRET));
    assertEquals(0, refusal(guard(null, null, AdminAuth.REMOTE), "POST", OTHER_LOOPBACK, null));
  }

  @Test
  void withAdminAuthAlwaysNoSourceIsExemptButReadingStaysOpen() {
    RequestGuard always = guard(SECRET, null, AdminAuth.ALWAYS);
    for (RequestSource source : RequestSource.values()) {
      assertEquals(401, refusal(always, "POST", source, null));
      assertEquals(0, refusal(always, "POST", source, "Bearer " + SECRET));
      assertEquals(0, refusal(always, "GET", source, null));
    }
  }

  private static RequestGuard guard(
      @Nullable String secret, @Nullable String legacy, AdminAuth auth) {
    return new RequestGuard(
        List.of("one.example"),
        () -> Stream.of(secret, legacy).flatMap(Stream::ofNullable).toList(),
        auth);
  }

  private static int refusal(
      RequestGuard guard, String method, RequestSource source, @Nullable String authorization) {
    Headers headers = new Headers(source, "10.0.0.1:9379", null, authorization, "application/json");
    return guard
        .refusal(new AdminRequest(method, "/api/x", "", headers, ""))
        .map(AdminResponse::status)
        .orElse(0);
  }
}
