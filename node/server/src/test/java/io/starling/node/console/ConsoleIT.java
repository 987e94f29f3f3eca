package io.starling.node.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.admin.AdminClient;
import io.starling.node.admin.EventsReport;
import io.starling.node.admin.EventsReport.EventReport;
import io.starling.node.admin.GuardedProxy;
import io.starling.node.admin.NodeHealth;
import io.starling.node.server.RealNode;
import io.starling.node.settings.Setting;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WindowType;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;

/** The console in a browser, on one cluster of three nodes. Tests that remove a node run last. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConsoleIT {
  private static final String MARKUP = "<img src=x onerror=alert(1)>\"&amp;</td>";
  private static final String SECRET = "0123456789abcdef";
  private static final List<RealNode> nodes = new ArrayList<>();
  private static final List<String> ids = new ArrayList<>();

  @TempDir private static Path data;
  private static Browser browser;

  @BeforeAll
  static void start() throws Exception {
    browser = new Browser();
    Map<Setting, String> settings =
        Map.of(Setting.LEASE, "2s", Setting.WARM_UP, "0s", Setting.MOVE_BANDWIDTH, "1mb");
    nodes.add(RealNode.found(data.resolve("0"), settings));
    nodes.add(first().join(data.resolve("1"), settings));
    nodes.add(first().join(data.resolve("2"), settings));
    for (RealNode node : nodes) {
      ids.add(node.awaitReady(3).nodeId());
    }
  }

  @AfterAll
  static void stop() {
    try {
      if (browser != null) {
        browser.close();
      }
    } finally {
      nodes.forEach(RealNode::close);
    }
  }

  @Test
  void everyViewShowsItsDataAndFitsANarrowWindow() {
    browser.driver.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", 380, "height", 800, "deviceScaleFactor", 1, "mobile", false));
    try {
      open("unknown-view");
      assertShows("Overview", "3 of 3");
      assertShows("Nodes", shortId(2));
      assertShows("Segments", "commands/s");
      assertShows("Moves", "On 3 of 3 nodes");
      recordLoad();
      assertShows("History and forecast", "Measured");
      assertShows("Hot keys", "Trending");
      assertShows("Decisions", "Recent decisions");
      assertShows("Events", "No events are announced");
      assertShows("Scaling", "3 nodes");
      browser.assertClean();
    } finally {
      browser.driver.executeCdpCommand("Emulation.clearDeviceMetricsOverride", Map.of());
    }
  }

  @Test
  void historyFollowsTheChosenNodeOrSegment() {
    open("history");
    browser.choose("scope", ids.get(1));
    browser.awaitText("#freshness", "Live");
    assertTrue(browser.requestsTo("api/cluster/history?step=second&node=" + ids.get(1)) > 0);
    browser.choose("scope", "segment");
    browser.type("segment", "3", Keys.TAB);
    browser.choose("step", "hour");
    browser.driver.navigate().refresh();
    browser.awaitText("#freshness", "Live");
    assertEquals("Commands per second of segment 3", browser.text("h2"));
    assertTrue(browser.requestsTo("api/cluster/history?step=hour&segment=3") > 0);
    browser.assertClean();
  }

  @Test
  void pausesBalancingMovesASegmentAndResumes() throws Exception {
    open("moves");
    cancelThenReopen("Pause balancing…", "api/cluster/pause-moves");
    browser.closeDialogWith("Pause balancing");
    String primary =
        first()
            .await(status ->
                status.nodes().stream()
                    .map(node -> node.load().moveTotals())
                    .allMatch(moves -> moves.paused() && moves.underWay() == 0))
            .segments()
            .get(2)
            .primary();
    String target = ids.get((ids.indexOf(primary) + 1) % 3);

    browser.show("Segments");
    browser.type("find", "2", Keys.ENTER);
    browser.awaitText("#segment-detail", "Primary\n" + primary.substring(0, 8));
    cancelThenReopen("Move…", "api/cluster/move");
    browser.choose("to", target);
    browser.closeDialogWith("Move segment");
    browser.show("Moves");
    browser.awaitText("#view", "primary role to " + target.substring(0, 8));
    first().await(status -> status.segments().get(2).primary().equals(target));

    cancelThenReopen("Resume balancing…", "api/cluster/resume-moves");
    browser.closeDialogWith("Resume balancing");
    first()
        .await(
            status -> status.nodes().stream().noneMatch(node -> node.load().moveTotals().paused()));

    browser.show("Decisions");
    browser.type("filter", "segment 2");
    browser.awaitText("tbody", "Operator");
    browser.type("filter", "no such words");
    browser.awaitText("#view", "No decisions to show");
    browser.assertClean();
  }

  @Test
  void addsAndRemovesAnEventWhoseNameIsMarkup() throws Exception {
    open("events");
    cancelThenReopen("Add event…", "api/event-add");
    browser.type("name", MARKUP);
    browser.type("factor", "2.5");
    browser.type("first-slot", "200");
    browser.type("last-slot", "100", Keys.ENTER);
    browser.awaitText("dialog [role=alert]", "must not be below");
    browser.type("last-slot", "300");
    browser.closeDialogWith("Add event");
    browser.awaitText("tbody", MARKUP);
    EventReport added = events().getFirst();
    assertEquals(
        new EventReport(
            MARKUP,
            added.fromMillis(),
            added.toMillis(),
            2.5,
            0,
            "none",
            200,
            300,
            null,
            null,
            0.0,
            0.0),
        added);

    cancelThenReopen("Remove…", "api/event-remove");
    browser.awaitText("dialog", MARKUP);
    assertEquals(0, browser.count("main img, dialog img"));
    browser.closeDialogWith("Remove event");
    browser.awaitText("#view", "No events are announced");
    assertEquals(List.of(), events());
    browser.assertClean();
  }

  @Test
  void showsAHotKeyThatIsMarkupAsText() {
    open("keys");
    try (Jedis client = nodes.get(1).client()) {
      browser.await(
          "the hot key",
          () -> {
            try (Pipeline pipeline = client.pipelined()) {
              for (int i = 0; i < 500; i++) {
                pipeline.get(MARKUP);
              }
            }
            return browser.text("tbody").contains(MARKUP);
          });
    }
    assertEquals(0, browser.count("main img"));
    browser.assertClean();
  }

  @Test
  void asksARemoteUserForTheSecretAndKeepsItOnlyInTheTab() throws Exception {
    try (GuardedProxy proxy = new GuardedProxy(first().admin(), SECRET)) {
      browser.open(proxy.url(), "keys");
      browser.closeDialogWith("Cancel");
      browser.press("Enter secret");
      browser.type("secret", "wrong", Keys.ENTER);
      browser.awaitText("dialog", "did not accept");
      browser.type("secret", SECRET, Keys.ENTER);
      browser.awaitText("#freshness", "Live");
      browser.driver.navigate().refresh();
      browser.awaitText("#freshness", "Live");

      String tab = browser.driver.getWindowHandle();
      browser.driver.switchTo().newWindow(WindowType.TAB).get(proxy.url() + "#/moves");
      browser.press("Pause balancing…");
      browser.press("Pause balancing");
      browser.type("secret", Keys.ESCAPE);
      browser.awaitText("dialog [role=alert]", "needs the cluster's shared secret");
      browser.driver.close();
      browser.driver.switchTo().window(tab);

      browser.press("Forget secret");
      browser.awaitText("dialog", "Enter the shared secret");
      browser.assertClean("status of 401");
    }
  }

  @Test
  void pollsOnlyForTheVisibleViewOfAVisibleTab() {
    open("decisions");
    browser.show("Nodes");
    long decisions = browser.requestsTo("api/cluster/decisions");
    browser.driver.manage().window().minimize();
    browser.await(
        "a hidden tab", () -> (Boolean) browser.driver.executeScript("return document.hidden"));
    long all = browser.requestsTo("api/");
    // Timers fire in order, so a pending poll would come before this one.
    browser.driver.executeAsyncScript("setTimeout(arguments[0], 2500)");
    long allWhileHidden = browser.requestsTo("api/");
    browser.driver.manage().window().setSize(new Dimension(1400, 1100));
    assertEquals(all, allWhileHidden);
    browser.await("polling to resume", () -> browser.requestsTo("api/") >= all + 2);
    assertEquals(decisions, browser.requestsTo("api/cluster/decisions"));
    browser.assertClean();
  }

  @Test
  @Order(Order.DEFAULT + 3)
  void drainsByForceAfterARefusalAndShowsTheMovesOfAnUndrain() throws Exception {
    open("nodes");
    cancelThenReopen("Drain " + shortId(2), "api/cluster/drain");
    browser.press("Drain node");
    browser.awaitText("dialog [role=alert]", "2 other nodes are available");
    browser.find("[name=force]").click();
    browser.closeDialogWith("Drain node");
    first()
        .await(status ->
            status.nodes().stream()
                .anyMatch(
                    node -> node.id().equals(ids.get(2)) && node.health() == NodeHealth.DRAINED));
    writeDataThatIsSlowToCopy();
    cancelThenReopen("Undrain " + shortId(2), "api/cluster/drain");
    browser.closeDialogWith("Undrain node");
    browser.show("Moves");
    String moves = "tbody:has(a[href*=segments])";
    browser.awaitText(moves, "Copying data");
    browser.awaitText(moves, shortId(2));
    browser.awaitText("tbody", "B/s");
    browser.assertClean("status of 409");
  }

  @Test
  @Order(Order.DEFAULT + 1)
  void keepsTheDataMarkedStaleUntilItsNodeReturns() throws Exception {
    open("nodes");
    assertFalse(browser.find("#banner").isDisplayed());
    first().close();
    browser.awaitText("#banner", "Stale data");
    assertTrue(browser.find("#banner").isDisplayed());
    assertTrue(browser.text("tbody").contains(shortId(1)));
    nodes.set(0, first().restart());
    first().awaitReady(3);
    browser.awaitText("#freshness", "Live");
    browser.assertClean("net::ERR_");
  }

  @Test
  @Order(Order.DEFAULT + 2)
  void showsAnotherNodeAsDownUntilItReturns() throws Exception {
    open("overview");
    nodes.get(1).close();
    browser.awaitText(".stats", "1 down");
    browser.awaitText("tbody", "Down");
    browser.awaitText("#banner", shortId(1));
    nodes.set(1, nodes.get(1).restart());
    browser.awaitText(".stats", "3 of 3");
    nodes.get(1).awaitReady(3);
    nodes.get(2).awaitReady(3);
    browser.assertClean();
  }

  /** A history starts with the first request that is measured. */
  private static void recordLoad() {
    browser.show("History and forecast");
    try (Jedis client = first().client()) {
      browser.await(
          "a load history",
          () -> !client.exists("absent") && browser.text("#view").contains("Measured"));
    }
  }

  private static void writeDataThatIsSlowToCopy() {
    byte[] value = new byte[100_000];
    Random random = new Random(1);
    try (Jedis client = first().client()) {
      for (int key = 0; key < 150; key++) {
        random.nextBytes(value);
        client.set(new byte[] {(byte) key}, value);
      }
    }
  }

  private static void assertShows(String view, String text) {
    browser.show(view);
    browser.awaitText("#view", text);
    assertEquals(0, browser.count(".pending"), view);
    assertEquals(
        true,
        browser.driver.executeScript("return document.documentElement.scrollWidth <= innerWidth"),
        view);
  }

  /** Checks that neither opening nor cancelling the dialog sends the action. */
  private static void cancelThenReopen(String button, String route) {
    long before = browser.requestsTo(route);
    browser.press(button);
    browser.closeDialogWith("Cancel");
    browser.press(button);
    assertEquals(before, browser.requestsTo(route));
  }

  private static void open(String view) {
    browser.open("http://" + first().admin() + "/", view);
    browser.awaitText("#freshness", "Live");
  }

  private static List<EventReport> events() throws Exception {
    return EventsReport.read(new AdminClient(first().admin()).act("events", Map.of(), null))
        .events();
  }

  private static RealNode first() {
    return nodes.getFirst();
  }

  private static String shortId(int node) {
    return ids.get(node).substring(0, 8);
  }
}
