package io.starling.node.cli.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.Screen;
import io.starling.node.rdb.RdbFileWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import net.jpountz.lz4.LZ4FrameInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupCommandTest {
  private static final String MARK = "m".repeat(40);
  private static final String START = "+OK\r\n\n\n$EOF:" + MARK + "\r\n";
  private static final String RDB = snapshot();

  @TempDir private Path directory;
  private Screen screen;
  private final ByteArrayOutputStream piped = new ByteArrayOutputStream();
  private String noted = "";

  @Test
  void replacesABackupWithAPrivateLz4FileOfTheSnapshot() throws Exception {
    Path file = Fixture.copyTo(directory);
    assertEquals(0, backUp(file, START + RDB + MARK), screen::toString);
    try (InputStream in = new LZ4FrameInputStream(Files.newInputStream(file))) {
      assertEquals(RDB, new String(in.readAllBytes(), ISO_8859_1));
    }
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    assertEquals(List.of(file), files());
  }

  @Test
  void aFailureKeepsTheEarlierBackupAndLeavesNothing() throws Exception {
    Path file = Fixture.copyTo(directory);
    byte[] before = Files.readAllBytes(file);
    Map<String, String> answers =
        Map.of(
            "BUSY now", "+OK\r\n-BUSY now\r\n",
            "closed the connection", START + RDB,
            "segment 3 moved",
                START + RDB.substring(0, 300_000) + "\r\n-SNAPSHOTFAILED segment 3 moved\r\n",
            "checksum", START + RDB.replaceFirst("xx", "xy") + MARK);
    for (Map.Entry<String, String> answer : answers.entrySet()) {
      assertEquals(1, backUp(file, answer.getValue()));
      assertTrue(screen.err.toString().contains(answer.getKey()), screen::toString);
      assertArrayEquals(before, Files.readAllBytes(file));
      assertEquals(List.of(file), files());
    }
  }

  @Test
  void replacesNoOtherKindOfFile() throws IOException {
    Path notes = Files.writeString(directory.resolve("notes"), "notes");
    assertThrows(CommandFailedException.class, () -> PendingFile.replacing(notes));
    assertThrows(CommandFailedException.class, () -> PendingFile.replacing(directory));
    assertEquals(List.of(notes), files());
  }

  @Test
  void deletesTheFileOfAKilledBackupButNotOfARunningOne() throws Exception {
    Path file = directory.resolve("running");
    try (PendingFile running = PendingFile.replacing(file)) {
      running.output().write(1);
      Files.writeString(directory.resolve(".starling-backup-1.unfinished"), "killed");
      PendingFile.replacing(directory.resolve("next")).close();
      assertEquals(1, running.commit());
    }
    assertEquals(List.of(file), files());
  }

  @Test
  void aStreamIsVerifiedWholeAndRefusedWhereverItIsCutOff() throws Exception {
    assertEquals(0, backUp(Path.of("-"), START + RDB + MARK), screen::toString);
    assertEquals("", screen.out.toString());
    assertTrue(noted.contains("backup-stored"), noted);
    byte[] whole = piped.toByteArray();

    assertEquals(0, verify(whole), screen::toString);
    for (int length : new int[] {0, 10, whole.length / 2, whole.length - 1}) {
      assertEquals(1, verify(Arrays.copyOf(whole, length)));
      assertTrue(screen.err.toString().contains("standard input is"), screen::toString);
    }
  }

  @Test
  void theOutputOfAFailedBackupIsNoBackup() throws Exception {
    assertEquals(1, backUp(Path.of("-"), START + RDB));
    assertEquals(1, verify(piped.toByteArray()));
  }

  private int verify(byte[] input) {
    screen = new Screen();
    return screen.run(
        new BackupCommand(
            new StandardStreams(new ByteArrayInputStream(input), OutputStream.nullOutputStream())),
        "--verify",
        "-");
  }

  private int backUp(Path file, String answer) throws Exception {
    screen = new Screen();
    try (ServerSocket node = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      node.setSoTimeout(20_000);
      FutureTask<Integer> command =
          new FutureTask<>(() ->
              screen.run(
                  new BackupCommand(new StandardStreams(InputStream.nullInputStream(), piped)),
                  file.toString(),
                  "--port=" + node.getLocalPort()));
      new Thread(command).start();
      try (Socket client = node.accept()) {
        client.getOutputStream().write(answer.getBytes(ISO_8859_1));
        client.shutdownOutput();
        if (answer.equals(START + RDB + MARK)) {
          try (Socket second = node.accept()) {
            second.getOutputStream().write("+OK\r\n".getBytes(ISO_8859_1));
            noted = new String(second.getInputStream().readAllBytes(), ISO_8859_1);
          }
        }
        return command.get();
      }
    }
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    }
  }

  private static String snapshot() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    RdbFileWriter writer = new RdbFileWriter(bytes);
    writer.aux("starling-instant", 1);
    writer.aux("starling-script", "x".repeat(600_000).getBytes(UTF_8));
    writer.finish();
    return bytes.toString(ISO_8859_1);
  }
}
