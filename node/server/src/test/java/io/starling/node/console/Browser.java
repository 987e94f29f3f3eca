package io.starling.node.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.starling.node.server.Programs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.logging.Level;
import org.openqa.selenium.By;
import org.openqa.selenium.ElementNotInteractableException;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.json.Json;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.support.ui.WebDriverWait;

/** Headless Chromium showing the console. Selectors are CSS. */
final class Browser implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  final ChromeDriver driver;
  private final List<String> requests = new ArrayList<>();
  private String base = "";

  Browser() {
    ChromeDriverService service =
        new ChromeDriverService.Builder()
            .usingDriverExecutable(Programs.require("chromedriver").toFile())
            .build();
    ChromeOptions options =
        new ChromeOptions()
            .setBinary(Programs.require("chromium").toFile())
            .addArguments(
                "--headless",
                "--window-size=1400,1100",
                "--disable-gpu",
                "--disable-dev-shm-usage",
                "--disable-component-update",
                "--no-proxy-server",
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1");
    if (System.getProperty("user.name").equals("root")) {
      options.addArguments("--no-sandbox");
    }
    options.setCapability(
        ChromeOptions.LOGGING_PREFS, Map.of(LogType.BROWSER, "ALL", LogType.PERFORMANCE, "ALL"));
    driver = new ChromeDriver(service, options);
  }

  /** Loads the console afresh, and forgets earlier requests and errors. */
  void open(String url, String view) {
    driver.get("about:blank");
    driver.manage().logs().get(LogType.BROWSER);
    driver.manage().logs().get(LogType.PERFORMANCE);
    requests.clear();
    base = url;
    driver.get(url + "#/" + view);
  }

  /** Follows a link in the navigation, and waits for the view's data. */
  void show(String title) {
    find("nav").findElement(By.linkText(title)).click();
    awaitText("h1", title);
    awaitText("#freshness", "Live");
  }

  WebElement find(String selector) {
    await(selector, () -> count(selector) > 0);
    return driver.findElement(By.cssSelector(selector));
  }

  int count(String selector) {
    return driver.findElements(By.cssSelector(selector)).size();
  }

  String text(String selector) {
    return (String)
        driver.executeScript(
            "return document.querySelector(arguments[0])?.innerText ?? ''", selector);
  }

  void type(String name, CharSequence... keys) {
    WebElement input = find("[name=" + name + "]");
    input.clear();
    input.sendKeys(keys);
  }

  void choose(String name, String value) {
    find("[name=" + name + "] [value='" + value + "']").click();
  }

  /** Clicks the enabled button with this accessible name. */
  void press(String name) {
    By button =
        By.xpath("//button[not(@disabled)][.='%s' or @aria-label='%s']".formatted(name, name));
    await(
        "button " + name,
        () -> {
          driver.findElement(button).click();
          return true;
        });
  }

  void closeDialogWith(String name) {
    press(name);
    await("the dialog to close", () -> count("dialog") == 0);
  }

  void awaitText(String selector, String wanted) {
    await(wanted + " in " + selector, () -> text(selector).contains(wanted));
  }

  void await(String what, BooleanSupplier condition) {
    new WebDriverWait(driver, TIMEOUT, Duration.ofMillis(100))
        .ignoring(StaleElementReferenceException.class, ElementNotInteractableException.class)
        .withMessage(
            () -> what + "; errors: " + errors() + "; page: " + text("body").replace('\n', '|'))
        .until(_ -> condition.getAsBoolean());
  }

  /** How many requests since {@link #open} went to paths with this prefix. */
  long requestsTo(String path) {
    return requests().stream().filter(url -> url.startsWith(base + path)).count();
  }

  /**
   * Asserts that all requests stayed under the console's URL, and that the browser logged no error.
   * A busy node may always answer 503.
   *
   * @param expected parts of the messages that the test has provoked
   */
  void assertClean(String... expected) {
    assertFalse(requests().isEmpty());
    assertEquals(
        List.of(),
        requests().stream()
            .filter(url -> !url.startsWith(base) && !url.startsWith("data:"))
            .toList());
    assertEquals(
        List.of(),
        errors().stream()
            .filter(error -> !error.contains("status of 503"))
            .filter(error -> List.of(expected).stream().noneMatch(error::contains))
            .toList());
  }

  private List<String> errors() {
    return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
        .filter(entry -> entry.getLevel().equals(Level.SEVERE))
        .map(LogEntry::getMessage)
        .toList();
  }

  private List<String> requests() {
    for (LogEntry entry : driver.manage().logs().get(LogType.PERFORMANCE)) {
      if (entry.getMessage().contains("\"Network.requestWillBeSent\"")) {
        Object value = new Json().toType(entry.getMessage(), Json.MAP_TYPE);
        for (String key : List.of("message", "params", "request", "url")) {
          value = ((Map<?, ?>) value).get(key);
        }
        requests.add((String) value);
      }
    }
    return requests;
  }

  @Override
  public void close() {
    driver.quit();
  }
}
