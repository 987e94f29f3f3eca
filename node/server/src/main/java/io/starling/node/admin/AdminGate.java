package io.starling.node.admin;

import org.jspecify.annotations.Nullable;

/**
 * The part of the admin port that needs no running node: access checks, liveness and the console's
 * files. Thread-safe.
 */
final class AdminGate {
  private static final ConsoleAssets CONSOLE = new ConsoleAssets();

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
    return fixedResponse(request.path()) != null;
  }

  private static @Nullable AdminResponse fixedResponse(String path) {
    return path.equals("/healthz") ? AdminResponse.text(200, "alive") : CONSOLE.find(path);
  }

  AdminResponse answer(AdminRequest request) {
    return guard.refusal(request).orElseGet(() -> route(request));
  }

  private AdminResponse route(AdminRequest request) {
    AdminResponse fixed = fixedResponse(request.path());
    if (fixed != null) {
      return request.reads() ? fixed : AdminSite.wrongVerb();
    }
    AdminSite open = site;
    return open == null
        ? AdminResponse.text(503, "the node is starting: " + phase)
        : open.answer(request);
  }
}
