package io.starling.node.importing.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.Words;
import io.starling.node.importing.TargetLimits;
import io.starling.node.rdb.RdbFileWriter;
import io.starling.node.rdb.RdbKey;
import io.starling.node.rdb.RdbRecordWriter;
import io.starling.node.rdb.RdbVisitor;
import io.starling.node.rdb.ValuePart;
import io.starling.node.rdb.ValueWriter;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.ValueType;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileSourceTest {
  private static final String BASE = "a.aof.1.base.rdb";
  private static final String INCREMENT = "a.aof.1.incr.aof";
  private static final String MANIFEST =
      "file " + BASE + " seq 1 type b\nfile " + INCREMENT + " seq 1 type i\n";

  @TempDir private Path directory;
  @TempDir private Path scratch;
  private final List<String> remarks = new ArrayList<>();
  private TargetLimits limits = TargetLimits.OLDER;

  @Test
  void appliesTheIncrementsOfADirectoryToItsBase() throws IOException {
    write(BASE, snapshot("balance", "100", "revoked", "1", "idle", "x"));
    write("a.aof.0.incr.aof", commands("SET history 1"));
    write(
        INCREMENT,
        "#TS:1700000000\r\n"
            + commands("DECRBY balance 60", "DEL revoked", "SELECT 3", "RPUSH l a"));
    write("with space", commands("MULTI", "RPUSH l b", "SELECT 3", "RPUSH l c", "EXEC"));
    write(
        "a.aof.manifest",
        "# note\r\nfile a.aof.0.incr.aof seq 0 type h\n"
            + MANIFEST
            + "type i file \"with\\x20space\" seq 2 startoffset 7\n");
    Map<String, String> expected =
        Map.of("0 balance", "40", "0 idle", "x", "0 l", "b", "3 l", "ac");
    assertEquals(expected, read(directory));
    assertEquals(expected, read(directory.resolve("a.aof.manifest")));
    assertEquals(List.of(), remarks);
    assertEquals(0, scratch.toFile().list().length);
  }

  @Test
  void readsASingleFileWithOrWithoutASnapshotAndInGzip() throws IOException {
    String log = commands("APPEND k b", "SWAPDB 0 1", "SET gone 1", "FLUSHDB");
    assertEquals(Map.of("1 k", "b"), read(write("plain", log)));
    try (OutputStream out =
        new GZIPOutputStream(Files.newOutputStream(directory.resolve("packed")))) {
      out.write((snapshot("k", "a", "other", "o") + log).getBytes(ISO_8859_1));
    }
    assertEquals(Map.of("1 k", "ab", "1 other", "o"), read(directory.resolve("packed")));
    assertEquals(
        Map.of("0 new", "1"),
        read(write("flushed", snapshot("k", "a") + commands("FLUSHALL", "SET new 1"))));
  }

  @Test
  void expiresNothingUntilTheEndOfTheLog() throws IOException {
    long before = System.currentTimeMillis();
    Map<String, String> keys =
        read(
            write(
                "log",
                commands(
                    "SET kept 1 PXAT 5000",
                    "INCR kept",
                    "PERSIST kept",
                    "SET past 1 PXAT 5000",
                    "INCR past",
                    "SETEX relative 100 1")));
    assertEquals("2", keys.get("0 kept"));
    assertEquals("2 until 5000", keys.get("0 past"));
    assertTrue(
        Long.parseLong(keys.getOrDefault("0 relative", "").substring("1 until ".length()))
            >= before + 100_000);
  }

  @Test
  void leavesOutAnUnfinishedTailWithAWarningWhereverItIsCut() throws IOException {
    String whole = commands("SET a 1");
    String tail = commands("MULTI", "SET b 1", "EXEC");
    for (int length = 1; length < tail.length(); length += 3) {
      remarks.clear();
      assertEquals(Map.of("0 a", "1"), read(write("log", whole + tail.substring(0, length))));
      assertLinesMatch(
          List.of("Warning: .* last " + length + " bytes, from byte 27 on, .*"), remarks);
    }
    assertTrue(remarks.getFirst().endsWith("SET key \"b\" in database 0"), remarks::toString);
  }

  @Test
  void refusesAFileWhoseOtherWritesLieBesideIt() throws IOException {
    Path base = write(BASE, snapshot("k", "old"));
    Path manifest = write("a.aof.manifest", MANIFEST);
    assertRefused(directory, INCREMENT + ", which is missing");
    write(INCREMENT, "");
    assertEquals(Map.of("0 k", "old"), read(base));
    assertEquals(List.of(), remarks);

    Path increment = write(INCREMENT, commands("SET k new"));
    assertRefused(base, "later writes are in " + INCREMENT);
    assertRefused(increment, "earlier writes are in " + BASE);
    write("a.aof.2.incr.aof", commands("SET k newer"));
    assertRefused(directory, "a.aof.2.incr.aof has later writes");
    Files.delete(manifest);
    assertRefused(base, "later writes are in " + INCREMENT);
    assertRefused(directory, "has no manifest");
  }

  @Test
  void refusesDamageBeforeTheEnd() throws IOException {
    assertRefused(
        write("log", commands("SET a 1") + "\0\0" + commands("SET b 1")),
        "byte 28: a command is malformed");
    write(BASE, commands("MULTI", "SET a 1"));
    write(INCREMENT, commands("SET b 1"));
    write("a.aof.manifest", MANIFEST);
    assertRefused(directory, BASE + " is truncated");
  }

  @ParameterizedTest
  @CsvSource({
    "file ../x seq 1 type i, line 3: a file's name must not be a path",
    "file x seq 1 type i, out of order",
    "file x seq 2 type b, second base",
    "file x seq 2, expected `file"
  })
  void refusesAMalformedManifest(String line, String reason) throws IOException {
    assertRefused(write("a.aof.manifest", MANIFEST + line), reason);
  }

  @Test
  void namesEachKeyThatACommandLeavesIncompleteUnlessItIsGoneByTheEnd() throws IOException {
    String expire = " 9000000000000 FIELDS 1 f";
    Path log =
        write(
            "log",
            commands(
                "HSET h f v",
                "HPEXPIREAT h" + expire,
                "HSET h g v",
                "RENAME h moved",
                "HSET deleted f v",
                "HPEXPIREAT deleted" + expire,
                "DEL deleted",
                "SET big " + "x".repeat((8 << 20) + 1),
                "SET mask m",
                "BITOP AND derived big mask",
                "JSON.SET j . 1",
                "JSON.SET j . 2",
                "SELECT 16",
                "SET far 1"));
    assertEquals(Map.of("0 mask", "m"), read(log));
    assertLinesMatch(
        List.of(
            "JSON.SET key \"j\" .* no such write command",
            "SET key \"far\" in database 16: Starling has 16 databases",
            "key \"big\" .* 8 MiB.*",
            "key \"derived\" .* BITOP cannot be applied: it uses key \"big\".*",
            "key \"moved\" .* field expiry needs feature level 3.*"),
        remarks.stream().sorted().toList());
  }

  @Test
  void namesCommandsThatNoServerWouldLog() throws IOException {
    List<String> lines =
        List.of(
            "SET",
            "ZUNIONSTORE a x",
            "ZUNIONSTORE b 9 c",
            "XADD c IDMP",
            "XGROUP",
            "XGROUP nothing d",
            "XNACK e",
            "XDELEX",
            "MSETEX 1",
            "FUNCTION",
            "FUNCTION RESTORE junk",
            "SWAPDB 0 99",
            "LMPOP -1 f LEFT",
            "BLPOP",
            "LOADPIECE g 1 KEEP 5 LAST x");
    for (String line : lines) {
      remarks.clear();
      assertEquals(Map.of("0 k", "v"), read(write("log", commands(line, "SET k v"))), line);
      assertTrue(remarks.stream().anyMatch(remark -> !remark.startsWith("Warning")), line);
    }
  }

  @Test
  void keepsTheLastStateOfEachFunctionLibrary() throws IOException {
    assertEquals(
        Map.of("#!lua\tname=a\n2", ""),
        read(
            write(
                "log",
                commands(
                    "FUNCTION LOAD #!lua\tname=a\n1",
                    "FUNCTION LOAD #!lua\tname=b\n1",
                    "FUNCTION LOAD REPLACE #!lua\tname=a\n2",
                    "FUNCTION DELETE b"))));
  }

  @Test
  void refusesAnEmptyBaseSnapshot() throws IOException {
    write(BASE, "");
    write(INCREMENT, commands("INCR counter"));
    write("a.aof.manifest", MANIFEST);
    assertRefused(directory, "empty");
  }

  @ParameterizedTest
  @CsvSource({
    "SET k v;MOVE k 20;SET k w, {0 k=w}, database 20",
    "SET k HUGE PXAT 9000000000000;SET k v KEEPTTL, {}, \"k\"",
    "SET k HUGE;RPUSH l k;SORT l BY nosort GET * STORE out;DEL k l, {}, \"out\"",
    "SET a old;SET b old;MSET a HUGE b new, {}, \"b\""
  })
  void namesTheKeysThatDependOnARefusedCommand(String log, String imported, String named)
      throws IOException {
    Path file = write("log", commands(log.replace("HUGE", "x".repeat(9 << 20)).split(";")));
    assertEquals(imported, read(file).toString());
    assertTrue(remarks.stream().anyMatch(remark -> remark.contains(named)), remarks.toString());
  }

  @Test
  void replaysCommandsOfAnySizeForATargetWithLargeRequests() throws IOException {
    limits = TargetLimits.LATEST;
    String huge = "x".repeat(17 << 20);
    Path file =
        write(
            "log",
            commands(
                "SET s " + huge, "RENAME s t", "RPUSH l a " + huge, "COPY l m", "LPOP m", "DEL l"));
    Map<String, String> imported = read(file);
    assertEquals(List.of(), remarks);
    assertEquals(Set.of("0 m", "0 t"), imported.keySet());
    imported.values().forEach(value -> assertTrue(value.strip().equals(huge)));
  }

  private void assertRefused(Path path, String reason) {
    String message = String.valueOf(assertThrows(IOException.class, () -> read(path)).getMessage());
    assertTrue(message.contains(reason), message);
  }

  /** Strings and lists by database and name, and function libraries by their code. */
  private Map<String, String> read(Path path) throws IOException {
    Contents contents = new Contents();
    try (FileSource source = FileSource.open(path, remarks::add)) {
      source.inspect(limits, new RdbVisitor() {});
      if (source.hasCommands()) {
        source.replay(scratch, omission -> remarks.add(omission.toString()));
      }
      source.read(contents);
    }
    return contents.values;
  }

  private final class Contents implements RdbVisitor {
    private final Map<String, String> values = new TreeMap<>();
    private final StringBuilder value = new StringBuilder();
    private RdbKey key = new RdbKey(0, new byte[0], 0);

    @Override
    public void function(byte[] code) {
      values.put(Words.text(code), "");
    }

    @Override
    public void begin(RdbKey next) {
      key = next;
      value.setLength(0);
    }

    @Override
    public void part(ValuePart part) {
      if (part instanceof ValuePart.StringRange range) {
        value.append(Words.text(range.bytes()));
      } else if (part instanceof ValuePart.Element element) {
        value.append(Words.text(element.bytes()));
      }
    }

    @Override
    public void end() {
      String deadline =
          key.expireAtMillis() == EntryHeader.NEVER ? "" : " until " + key.expireAtMillis();
      assertNull(values.put(key.database() + " " + Words.text(key.name()), value + deadline));
    }

    @Override
    public void unsupported(RdbKey refused, String reason) {
      remarks.add(refused + ": " + reason);
    }
  }

  private Path write(String name, String content) throws IOException {
    return Files.writeString(directory.resolve(name), content, ISO_8859_1);
  }

  private static String commands(String... lines) {
    StringBuilder log = new StringBuilder();
    for (String line : lines) {
      String[] words = line.split(" ", -1);
      log.append("*" + words.length + "\r\n");
      for (String word : words) {
        log.append("$" + word.length() + "\r\n" + word + "\r\n");
      }
    }
    return log.toString();
  }

  private static String snapshot(String... keysAndValues) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    RdbFileWriter file = new RdbFileWriter(bytes);
    RdbRecordWriter records = new RdbRecordWriter(file.records());
    for (int i = 0; i < keysAndValues.length; i += 2) {
      ValueWriter value =
          records.key(0, Words.bytes(keysAndValues[i]), ValueType.STRING, EntryHeader.NEVER);
      value.accept(new ValuePart.Start(ValueType.STRING, keysAndValues[i + 1].length()));
      value.accept(new ValuePart.StringRange(0, Words.bytes(keysAndValues[i + 1])));
    }
    file.finish();
    return bytes.toString(ISO_8859_1);
  }
}
