package io.starling.node.admin;

import org.jspecify.annotations.Nullable;

/**
 * The part of the admin port that needs no running node: access checks and liveness. Thread-safe.
 */
final class AdminGate {
  private final RequestGuard guard;
  private volatile String phase = "initializing";
  private volatile @Nullable AdminSite site;

  AdminGate(RequestGuard guard) {
    this.guard = guard;
  }

  void starting(String phase) {
    this.phase = phase;
  }

  void open(AdminSite site) {
    this.site = site;
  }

  /** Whether the response never blocks. */
  static boolean answersAtOnce(AdminRequest request) {
    return request.path().equals("/healthz");
  }

  AdminResponse answer(AdminRequest request) {
    return guard.refusal(request).orElseGet(() -> route(request));
  }

  private AdminResponse route(AdminRequest request) {
    if (answersAtOnce(request)) {
      return request.reads() ? AdminResponse.text(200, "alive") : AdminSite.wrongVerb();
    }
    AdminSite open = site;
    return open == null
        ? AdminResponse.text(503, "the node is starting: " + phase)
        : open.answer(request);
  }
}
