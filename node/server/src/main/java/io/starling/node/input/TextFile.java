package io.starling.node.input;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/**
 * Reads a user's file as text, in one pass, so that pipes work too.
 *
 * <p>Gzip, UTF-8, UTF-16 and UTF-32 are recognised by content. A byte that is not valid UTF-8 is
 * read as Windows-1252, which spreadsheets write. No error message quotes the content.
 */
public final class TextFile extends Reader {
  private static final int LINE_CHARS_MAX = 32 << 20;
  private static final int BUFFER_SIZE = 1 << 16;
  private static final Charset WINDOWS = Charset.forName("windows-1252");

  private final Path path;
  private final long bytesMax;
  private final InputStream source;
  private final PushbackInputStream plain;
  private final CharsetDecoder decoder;
  private final ByteBuffer bytes = ByteBuffer.allocate(BUFFER_SIZE).limit(0);
  private final CharBuffer chars = CharBuffer.allocate(BUFFER_SIZE).limit(0);
  private long bytesRead;
  private long line = 1;
  private int lineChars;

  private TextFile(Path path, InputStream source, long bytesMax) throws IOException {
    this.path = path;
    this.bytesMax = bytesMax;
    this.source = source;
    PushbackInputStream raw = new PushbackInputStream(source, Encoding.HEAD_BYTES);
    boolean gzip = Arrays.equals(peek(raw, 2), new byte[] {0x1f, (byte) 0x8b});
    this.plain =
        gzip
            ? new PushbackInputStream(new GZIPInputStream(raw, BUFFER_SIZE), Encoding.HEAD_BYTES)
            : raw;
    Encoding encoding = Encoding.detect(path, peek(plain, Encoding.HEAD_BYTES));
    plain.skipNBytes(encoding.markBytes());
    this.decoder = encoding.charset().newDecoder();
  }

  /** Opens a file of at most {@code bytesMax}, both before and after decompression. */
  public static TextFile open(Path path, long bytesMax) throws IOException {
    InputStream source = stream(path, bytesMax);
    try {
      return new TextFile(path, source, bytesMax);
    } catch (IOException e) {
      source.close();
      throw explain(path, e);
    }
  }

  /** The whole text of a small file. */
  public static String read(Path path, int bytesMax) throws InputException {
    return decode(path, bytes(path, bytesMax), bytesMax);
  }

  /** The undecoded content of a small file. */
  public static byte[] bytes(Path path, int bytesMax) throws InputException {
    try (InputStream in = new BufferedInputStream(stream(path, bytesMax))) {
      byte[] content = in.readNBytes(bytesMax + 1);
      if (content.length > bytesMax) {
        throw tooLarge(path, bytesMax);
      }
      return content;
    } catch (IOException e) {
      throw explain(path, e);
    }
  }

  /** The text of what {@link #bytes} returned. */
  public static String decode(Path path, byte[] content, int bytesMax) throws InputException {
    try (TextFile file = new TextFile(path, new ByteArrayInputStream(content), bytesMax)) {
      StringWriter text = new StringWriter();
      file.transferTo(text);
      return text.toString();
    } catch (IOException e) {
      throw explain(path, e);
    }
  }

  /** Whether the bytes are well-formed UTF-8. */
  public static boolean isUtf8(byte[] content) {
    return Arrays.equals(
        content, new String(content, StandardCharsets.UTF_8).getBytes(StandardCharsets.UTF_8));
  }

  /** Strips white space, including the invisible characters that copying and pasting leaves. */
  public static String trim(String text) {
    int from = 0;
    int to = text.length();
    while (from < to && isInvisible(text.charAt(from))) {
      from++;
    }
    while (from < to && isInvisible(text.charAt(to - 1))) {
      to--;
    }
    return text.substring(from, to);
  }

  private static boolean isInvisible(char c) {
    return Character.isWhitespace(c) || Character.isSpaceChar(c) || c == 0xFEFF || c == 0x200B;
  }

  /** How much of the file has been read, from 0 to 100; 0 for a pipe. */
  public long percentRead() throws IOException {
    return source instanceof FileInputStream file && Files.isRegularFile(path)
        ? 100 * file.getChannel().position() / Math.max(1, file.getChannel().size())
        : 0;
  }

  @Override
  public int read(char[] into, int offset, int length) throws InputException {
    try {
      while (!chars.hasRemaining()) {
        if (!fill()) {
          return -1;
        }
      }
    } catch (IOException e) {
      throw explain(path, e);
    }
    int count = Math.min(length, chars.remaining());
    chars.get(into, offset, count);
    return count;
  }

  /** Decodes the next block; false at the end. No block has more characters than bytes. */
  private boolean fill() throws IOException {
    bytes.compact();
    byte[] block = plain.readNBytes(bytes.remaining());
    bytes.put(block).flip();
    bytesRead += block.length;
    if (bytesRead > bytesMax) {
      throw tooLarge(path, bytesMax);
    }
    if (!bytes.hasRemaining()) {
      return false;
    }
    chars.clear();
    while (decoder.reset().decode(bytes, chars, block.length == 0).isError()) {
      if (!decoder.charset().equals(StandardCharsets.UTF_8)) {
        throw new InputException(path, "the text is not valid " + decoder.charset());
      }
      chars.put(new String(new byte[] {bytes.get()}, WINDOWS));
    }
    chars.flip();
    checkLines();
    return true;
  }

  private void checkLines() throws InputException {
    for (int i = 0; i < chars.limit(); i++) {
      char c = chars.get(i);
      if (c == '\n' || c == '\r') {
        line += c == '\n' ? 1 : 0;
        lineChars = 0;
      } else if (++lineChars > LINE_CHARS_MAX) {
        throw new InputException(
            path, "line " + line, "longer than the limit of " + size(LINE_CHARS_MAX));
      }
    }
  }

  @Override
  public void close() throws IOException {
    plain.close();
  }

  private static byte[] peek(PushbackInputStream in, int count) throws IOException {
    byte[] head = in.readNBytes(count);
    in.unread(head);
    return head;
  }

  private static InputStream stream(Path path, long bytesMax) throws IOException {
    if (Files.isDirectory(path)) {
      throw new InputException(path, "this is a directory, not a file");
    }
    if (!Files.isReadable(path)) {
      throw new InputException(
          path,
          Files.notExists(path)
              ? "no such file"
              : "cannot be read; check the path and its permissions");
    }
    if (Files.size(path) > bytesMax) {
      throw tooLarge(path, bytesMax);
    }
    return new FileInputStream(path.toFile());
  }

  private static InputException explain(Path path, IOException failure) {
    if (failure instanceof InputException explained) {
      return explained;
    }
    boolean gzip = failure instanceof ZipException || failure instanceof EOFException;
    return new InputException(
        path,
        gzip ? "the gzip data is truncated or corrupt" : "cannot be read: " + failure.getMessage());
  }

  private static InputException tooLarge(Path path, long bytesMax) {
    return new InputException(path, "larger than the limit of " + size(bytesMax));
  }

  private static String size(long bytes) {
    if (bytes >= 1 << 30) {
      return (bytes >> 30) + " GiB";
    }
    return bytes >= 1 << 20 ? (bytes >> 20) + " MiB" : (bytes >> 10) + " KiB";
  }
}
