package io.starling.node.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.starling.node.client.limits.Credentials;
import io.starling.node.input.InputException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SavedSettingsTest {
  private static final String SECRET = "Zm9yLXRlc3RzLW9ubHktMDEyMw==";
  private static final String BOM = "\uFEFF";

  @TempDir private Path folder;

  private Path file(String text, String charset) throws IOException {
    return Files.writeString(folder.resolve("file"), text, Charset.forName(charset));
  }

  private static SettingSources sources(String... lines) {
    return SettingSources.of(Map.of(), Map.of(), SettingsFile.parse("f", List.of(lines)));
  }

  private static SecuritySettings security(String... lines) {
    return new SecurityReader(sources(lines)).read();
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE"})
  void readsFilesWithAByteOrderMark(String charset) throws IOException {
    assertEquals(SECRET, Secret.read(file(BOM + SECRET + " \r\nsecond\r\n", charset)).text());
    assertEquals(
        "7",
        SettingsFile.read(file(BOM + "Port = 7\r\n", charset)).values().get(Setting.PORT).text());
  }

  @Test
  void acceptsBothReadingsOfAPasswordAndNoOther() throws IOException {
    SecuritySettings read = security("secret-file = " + file(BOM + SECRET, "UTF-8"));
    assertEquals(BOM + SECRET, read.legacySecret());
    Credentials credentials = Credentials.ofPassword(read.password(), read.legacyPassword());
    assertEquals(
        List.of(true, true, false, false),
        Stream.of(SECRET, BOM + SECRET, BOM, "")
            .map(each ->
                credentials.accept(
                    "default".getBytes(StandardCharsets.UTF_8),
                    each.getBytes(StandardCharsets.UTF_8)))
            .toList());
  }

  @Test
  void aDoubtfulFileStillStartsANodeWithItsFirstLine() throws IOException {
    Path file = file("\n# first\nsecond\n", "UTF-8");
    assertEquals("# first", security("password-file = " + file).password());
    assertEquals(
        "the file has 2 non-blank lines, and can hold neither comments nor a second value",
        Secret.read(file).doubt());
    assertNull(Secret.read(file("\ncorrect horse battery\r\n\r\n", "UTF-8")).doubt());
  }

  @Test
  void removesQuotesAndRemembersTheOldReading() {
    SecuritySettings read = security("password = \"a b\" # \"comment\"");
    assertEquals("a b", read.password());
    assertEquals("\"a b\"", read.legacyPassword());
    assertEquals("my # data", sources("data = 'my # data'").value(Setting.DATA).text());
    assertEquals("#a", security("password=#a").password());
  }

  @Test
  void keepsQuotesWithoutWhichTheValueWouldBeInvalid() {
    assertEquals("\"\"", security("password = \"\"").password());
    assertEquals("'01234567890123'", security("secret = '01234567890123'").secret());
  }

  @Test
  void aFlagReplacesBothReadings() {
    SettingSources sources =
        SettingSources.of(
            Map.of(Setting.PASSWORD, "new"),
            Map.of(),
            SettingsFile.parse("f", List.of("password = 'old'")));
    assertNull(new SecurityReader(sources).read().legacyPassword());
  }

  @Test
  void keepsADataDirectoryThatExistsUnderTheOldReading() throws IOException {
    String quoted = "'" + folder.getFileName() + "'";
    assertEquals(
        folder.getFileName().toString(), sources("data = " + quoted).value(Setting.DATA).text());
    // A path that begins with a quote is always relative to the working directory.
    Path old = Files.createDirectory(Path.of(quoted));
    try {
      assertEquals(quoted, sources("data = " + quoted).value(Setting.DATA).text());
    } finally {
      Files.delete(old);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "requirepass ",
        "requirepass = ",
        "masterauth ",
        "password: ",
        "secret ",
        "pasword = ",
        "secret-file = ",
        "user default on >"
      })
  void neverPrintsASecret(String prefix) {
    String message =
        assertThrows(RuntimeException.class, () -> security(prefix + SECRET)).getMessage();
    assertFalse(message.contains(SECRET.substring(0, 8)), message);
  }

  @Test
  void convertsARedisConf() {
    String message =
        assertThrows(
                SettingsFileException.class,
                () ->
                    sources(
                        "bind 127.0.0.1 -::1",
                        "dir \"/d\"",
                        "appendfsync always",
                        "timeout 30",
                        "save 60 1"))
            .getMessage();
    assertEquals(
        List.of(
            "bind = 127.0.0.1",
            "data = /d",
            "durability = sync",
            "timeout = 30s",
            "Not converted: save",
            "Note: bind takes one address, so -::1 is lost; 0.0.0.0 listens on all."),
        message.lines().skip(1).map(String::strip).toList());
  }

  @Test
  void refusesASecretFileThatIsTooLargeOrInAnUnknownCodePage() throws IOException {
    assertEquals(4096, Secret.read(file("x".repeat(4096), "UTF-8")).text().length());
    assertThrows(InputException.class, () -> Secret.read(file("x".repeat(4097), "UTF-8")));
    assertThrows(InputException.class, () -> Secret.read(file("grün", "ISO-8859-1")));
  }
}
