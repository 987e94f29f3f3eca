package io.starling.node.resp;

import io.netty.buffer.ByteBuf;
import io.starling.node.command.Command;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.spec.Trait;
import io.starling.node.command.table.CommandTable;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Takes requests out of the bytes of one connection, however these were cut into packets. Accepts
 * what Redis 7 accepts ({@code networking.c}: processMultibulkBuffer, processInlineBuffer),
 * including that the two bytes after an argument are skipped unread.
 *
 * <p>Arrays grow with the bytes that arrived. Beyond {@link #FREE_BYTES} of a request, each
 * argument first waits for its {@link Memory}. An incomplete line is left in the buffer (at most
 * {@link #LINE_LENGTH_MAX} bytes of it); everything else is consumed at once.
 *
 * <p>An argument that is longer than allowed is read past: {@link #takeTooLong} tells of it, and
 * the connection can go on. So is a request for which there is no memory ({@link #takeRefused}).
 *
 * <p>After an exception the decoder is of no further use.
 */
public final class RequestDecoder {
  /** Longest inline request and longest line that announces a length, in bytes. */
  public static final int LINE_LENGTH_MAX = 64 * 1024;

  /** The part of a request that needs no reservation. */
  public static final int FREE_BYTES = 1 << 20;

  /** Longest argument that can be read past, in bytes; that of Redis. */
  private static final long SKIPPED_LENGTH_MAX = 512L << 20;

  private static final int ARGUMENTS_AT_FIRST = 16;
  private static final int PARTIAL_BYTES_AT_FIRST = 16 * 1024;
  private static final int ALLOCATED_PER_ARRIVED_BYTE = 32;
  private static final int PAYLOAD_INDEX = 3;
  private static final int CRLF_LENGTH = 2;
  private static final int NO_LENGTH = -1;
  private static final byte[] EMPTY = {};
  private static final byte[][] NONE = {};

  private final Memory memory;

  /** Complete arguments of the request begun, {@code argumentCount} of them. */
  private byte[][] arguments = NONE;

  /** Takes the place of that array in a request with very many arguments. */
  private @Nullable ArgumentList many;

  private int argumentCount;

  /** Arguments that the request begun will have; 0 between requests. */
  private int announcedCount;

  /** Length of the argument begun, or {@link #NO_LENGTH}. */
  private int announcedLength = NO_LENGTH;

  /** The argument begun, as far as it arrived, when it did not arrive in one piece. */
  private byte @Nullable [] partial;

  private int partialLength;

  /** Bytes to come of an argument that is too long, with the two behind it. */
  private int skipped;

  private int tooLong;

  /** Bytes of an incomplete line that were searched for its end already. */
  private int searched;

  private long requestBytes;
  private long completedBytes;
  private @Nullable List<byte[]> putBack;
  private boolean refused;

  /** Provides for large requests. After a wait, the decoder asks again at its next call. */
  public interface Memory {
    Memory UNLIMITED = new Memory() {};

    /** Whether a request of this size can ever be received. */
    default boolean fits(long requestBytes) {
      return true;
    }

    /**
     * Whether the request may grow to this size now.
     *
     * @param last whether it will not grow further
     */
    default boolean reserve(long requestBytes, boolean last) {
      return true;
    }

    /** The array for an argument that has its reservation; null if it is not ready. */
    default byte @Nullable [] allocate(int length) {
      return new byte[length];
    }
  }

  public RequestDecoder() {
    this(Memory.UNLIMITED);
  }

  public RequestDecoder(Memory memory) {
    this.memory = memory;
  }

  /**
   * The next request, or null if it is not complete. The caller may keep the list and its arrays;
   * the list has at least one element.
   *
   * @param in consumed up to the end of the request, or as far as possible
   * @param limits for this request; one that was begun under other limits keeps the count it
   *     announced
   */
  public @Nullable List<byte[]> next(ByteBuf in, RequestLimits limits) throws ProtocolException {
    List<byte[]> again = putBack;
    if (again != null) {
      putBack = null;
      return again;
    }
    while (announcedCount == 0) {
      if (!in.isReadable()) {
        return null;
      }
      if (in.getByte(in.readerIndex()) == '*') {
        if (!beginArray(in, limits)) {
          return null;
        }
      } else {
        List<byte[]> inline = inlineRequest(in);
        if (inline == null || !inline.isEmpty()) {
          return inline;
        }
      }
    }
    while (argumentCount < announcedCount) {
      if (!readArgument(in, limits)) {
        return null;
      }
    }
    return complete();
  }

  /** Takes a request that another decoder has read. {@link #next} returns it. */
  public void adopt(List<byte[]> request) {
    putBack = request;
    completedBytes = 0;
    for (int i = 0; i < request.size(); i++) {
      completedBytes += ArgumentList.bytesOf(i, request.get(i).length);
    }
  }

  /** The latest request is the next one again. */
  public void putBack(List<byte[]> latest) {
    putBack = latest;
  }

  /**
   * Length of an argument of the latest request that was too long, in bytes, once; 0: none was. In
   * the request it is empty.
   */
  public int takeTooLong() {
    int length = tooLong;
    tooLong = 0;
    return length;
  }

  /** Whether the latest request was dropped because it could never fit into memory; once. */
  public boolean takeRefused() {
    boolean taken = refused;
    refused = false;
    return taken;
  }

  /** Whether a request has begun that is not complete. */
  public boolean inRequest() {
    return announcedCount != 0 || searched != 0;
  }

  /** Whether it holds nothing of a request, so that another decoder may take the next. */
  public boolean isBetweenRequests() {
    return announcedCount == 0 && searched == 0 && putBack == null;
  }

  /** Memory held for the request begun or put back, in bytes; about what was received for it. */
  public long heldBytes() {
    if (putBack != null) {
      return completedBytes;
    }
    return requestBytes == 0 ? 0 : requestBytes - outstandingBytes();
  }

  /**
   * The size that the incomplete request will have if its other arguments are like those so far.
   */
  public long expectedBytes() {
    return requestBytes * announcedCount / (argumentCount + 1);
  }

  /** Memory of the latest request, in bytes. */
  public long completedBytes() {
    return completedBytes;
  }

  private long outstandingBytes() {
    // Read once, since CLIENT LIST asks from other threads.
    byte[] received = partial;
    if (announcedLength == NO_LENGTH) {
      return 0;
    }
    return (long) announcedLength - (received == null ? 0 : received.length);
  }

  private List<byte[]> complete() {
    List<byte[]> request =
        refused ? List.of(EMPTY) : many != null ? many : Arrays.asList(arguments);
    arguments = NONE;
    many = null;
    argumentCount = 0;
    announcedCount = 0;
    completedBytes = requestBytes;
    requestBytes = 0;
    return request;
  }

  /**
   * Reads "*count": false if the line is incomplete. A count of zero or less is an empty request.
   */
  private boolean beginArray(ByteBuf in, RequestLimits limits) throws ProtocolException {
    long count = takeShortLine(in, '*');
    if (count == NO_LENGTH) {
      int end = lineEnd(in, "too big mbulk count string");
      if (end < 0) {
        return false;
      }
      count = takeLine(in, end);
    }
    if (count == DecimalNumber.INVALID || count > Integer.MAX_VALUE) {
      throw new ProtocolException("invalid multibulk length");
    }
    if (count > limits.argumentCountMax()) {
      throw new ProtocolException(
          limits.authenticated() ? "invalid multibulk length" : "unauthenticated multibulk length");
    }
    announcedCount = (int) Math.max(0, count);
    if (announcedCount > ArgumentList.UNPACKED_MAX) {
      many = new ArgumentList();
    } else if (announcedCount > 0) {
      arguments = new byte[Math.min(announcedCount, ARGUMENTS_AT_FIRST)][];
    }
    return true;
  }

  private boolean readArgument(ByteBuf in, RequestLimits limits) throws ProtocolException {
    if (announcedLength == NO_LENGTH && !beginArgument(in, limits)) {
      return false;
    }
    if (skipped > 0) {
      return skip(in);
    }
    if (requestBytes > FREE_BYTES
        && partial == null
        && !memory.reserve(requestBytes, argumentCount == announcedCount - 1)) {
      return false;
    }
    int length = announcedLength;
    if (partial == null && in.readableBytes() >= length + CRLF_LENGTH) {
      byte[] argument = length == 0 ? EMPTY : new byte[length];
      in.readBytes(argument).skipBytes(CRLF_LENGTH);
      add(argument);
      return true;
    }
    return (requestBytes <= FREE_BYTES || allocateWhole(in)) && readPartially(in);
  }

  /** Ends the growth of the argument's array once enough has arrived. False if it has to wait. */
  private boolean allocateWhole(ByteBuf in) {
    byte[] begun = partial == null ? EMPTY : partial;
    long arrived = (long) partialLength + in.readableBytes();
    if (begun.length == announcedLength || arrived * ALLOCATED_PER_ARRIVED_BYTE < announcedLength) {
      return true;
    }
    byte[] whole = memory.allocate(announcedLength);
    if (whole != null) {
      System.arraycopy(begun, 0, whole, 0, partialLength);
      partial = whole;
    }
    return whole != null;
  }

  /** Reads "$length": false if the line is incomplete. */
  private boolean beginArgument(ByteBuf in, RequestLimits limits) throws ProtocolException {
    long length = takeShortLine(in, '$');
    if (length == NO_LENGTH) {
      int end = lineEnd(in, "too big bulk count string");
      if (end < 0) {
        return false;
      }
      char mark = (char) in.getUnsignedByte(in.readerIndex());
      if (mark != '$') {
        throw new ProtocolException("expected '$', got '" + mark + "'");
      }
      length = takeLine(in, end);
    }
    boolean kept = length <= limits.argumentLengthMax() || isPayload(length, limits);
    checkLength(length, kept, limits);
    if (refused || (requestBytes > FREE_BYTES && !memory.fits(requestBytes))) {
      refused = true;
      arguments = NONE;
      many = null;
      requestBytes = 0;
    }
    if (!kept || refused) {
      tooLong = kept ? tooLong : (int) length;
      skipped = (int) length + CRLF_LENGTH;
      announcedLength = 0;
    } else {
      announcedLength = (int) length;
    }
    return true;
  }

  /** The number behind the first byte of a line that ends at {@code end}. */
  private static long takeLine(ByteBuf in, int end) {
    long number = DecimalNumber.parse(in, in.readerIndex() + 1, end);
    in.readerIndex(end + CRLF_LENGTH);
    return number;
  }

  /**
   * Takes a line as nearly all are, a mark and a number from 1 to 99,999, with one look at the
   * buffer, which checks each. Of any other nothing is taken: {@link #NO_LENGTH}.
   */
  private int takeShortLine(ByteBuf in, char mark) {
    if (searched != 0 || in.readableBytes() < Long.BYTES) {
      return NO_LENGTH;
    }
    int start = in.readerIndex();
    long bytes = in.getLongLE(start);
    if ((byte) bytes != mark) {
      return NO_LENGTH;
    }
    int number = 0;
    for (int at = 1; at + CRLF_LENGTH <= Long.BYTES; at++) {
      byte next = (byte) (bytes >>> (at * Byte.SIZE));
      if (next == '\r' && number > 0) {
        in.readerIndex(start + at + CRLF_LENGTH);
        return number;
      }
      if (next < (number == 0 ? '1' : '0') || next > '9') {
        break;
      }
      number = number * 10 + next - '0';
    }
    return NO_LENGTH;
  }

  private boolean skip(ByteBuf in) {
    int arrived = Math.min(in.readableBytes(), skipped);
    in.skipBytes(arrived);
    skipped -= arrived;
    if (skipped > 0) {
      return false;
    }
    add(EMPTY);
    return true;
  }

  /** A payload is longer than the value in it, so it may fill a whole request. */
  private boolean isPayload(long length, RequestLimits limits) {
    if (!limits.authenticated()
        || length > Limits.REQUEST_BYTES_MAX
        || argumentCount != PAYLOAD_INDEX) {
      return false;
    }
    Command command = CommandTable.find(arguments[0]);
    return command != null && command.has(Trait.LARGE_PAYLOAD);
  }

  private void checkLength(long length, boolean kept, RequestLimits limits)
      throws ProtocolException {
    if (length < 0) {
      throw new ProtocolException("invalid bulk length");
    }
    if (!kept && limits.authenticated() && length > SKIPPED_LENGTH_MAX) {
      throw new ProtocolException("invalid bulk length (above proto-max-bulk-len)");
    }
    if (!kept && !limits.authenticated()) {
      throw new ProtocolException("unauthenticated bulk length");
    }
    requestBytes += ArgumentList.bytesOf(argumentCount, kept ? length : 0);
    if (requestBytes > limits.requestBytesMax()) {
      throw new ProtocolException(
          "request is larger than "
              + limits.requestBytesMax()
              + " bytes (client-query-buffer-limit)");
    }
  }

  /** Takes what arrived of the argument begun; true when it, and what follows it, is complete. */
  private boolean readPartially(ByteBuf in) {
    int missing = announcedLength - partialLength;
    int arrived = Math.min(in.readableBytes(), missing);
    byte[] bytes = withRoomFor(partialLength + arrived);
    in.readBytes(bytes, partialLength, arrived);
    partialLength += arrived;
    if (arrived < missing || in.readableBytes() < CRLF_LENGTH) {
      return false;
    }
    in.skipBytes(CRLF_LENGTH);
    byte[] argument =
        bytes.length == announcedLength ? bytes : Arrays.copyOf(bytes, announcedLength);
    partial = null;
    partialLength = 0;
    add(argument);
    return true;
  }

  /** The array of the argument begun: at most twice what arrived, or a small one. */
  private byte[] withRoomFor(int length) {
    byte[] bytes = partial;
    if (bytes == null) {
      bytes = new byte[Math.min(announcedLength, Math.max(length, PARTIAL_BYTES_AT_FIRST))];
    } else if (bytes.length < length) {
      long doubled = Math.max(length, 2L * bytes.length);
      bytes = Arrays.copyOf(bytes, (int) Math.min(announcedLength, doubled));
    }
    partial = bytes;
    return bytes;
  }

  private void add(byte[] argument) {
    announcedLength = NO_LENGTH;
    if (many != null || refused) {
      argumentCount++;
      if (many != null) {
        many.add(argument);
      }
      return;
    }
    if (argumentCount == arguments.length) {
      int doubled = (int) Math.min(announcedCount, 2L * arguments.length);
      arguments = Arrays.copyOf(arguments, doubled);
    }
    arguments[argumentCount++] = argument;
  }

  /** A line split at blanks: null if it is incomplete, empty if it was blank. */
  private @Nullable List<byte[]> inlineRequest(ByteBuf in) throws ProtocolException {
    int end = find(in, (byte) '\n', "too big inline request");
    if (end < 0) {
      return null;
    }
    searched = 0;
    int start = in.readerIndex();
    boolean carriageReturn = end > start && in.getByte(end - 1) == '\r';
    byte[] line = new byte[(carriageReturn ? end - 1 : end) - start];
    completedBytes = line.length;
    in.readBytes(line).readerIndex(end + 1);
    return new InlineRequest(line).split();
  }

  /** Index of the carriage return that ends the line at the reader index, or -1. */
  private int lineEnd(ByteBuf in, String tooLong) throws ProtocolException {
    int end = find(in, (byte) '\r', tooLong);
    // The line feed counts as arrived only if it has, as what follows is read from behind it.
    if (end < 0 || end + 1 >= in.writerIndex()) {
      return -1;
    }
    searched = 0;
    return end;
  }

  /**
   * Each byte is looked at once, however small the packets: slow lines must not cost time squared.
   */
  private int find(ByteBuf in, byte wanted, String tooLong) throws ProtocolException {
    int start = in.readerIndex();
    int stop = Math.min(in.writerIndex(), start + LINE_LENGTH_MAX + 1);
    for (int i = start + searched; i < stop; i++) {
      if (in.getByte(i) == wanted) {
        searched = i - start;
        return i;
      }
    }
    if (in.readableBytes() > LINE_LENGTH_MAX) {
      throw new ProtocolException(tooLong);
    }
    searched = in.readableBytes();
    return -1;
  }
}
