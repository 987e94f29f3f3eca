package io.starling.node.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.starling.node.command.table.CommandTable;
import io.starling.node.resp.ReplyWriter;
import io.starling.node.resp.RespVersion;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Assumptions;

/**
 * Runs each command on a real Redis 7.0 and on a segment with tiny pages, and compares the replies.
 */
public final class Differential implements AutoCloseable {
  private final RedisProcess redis;
  private final RespVersion version;
  private final FakeSegment segment = new FakeSegment(0);
  private int commands;

  /** Odd seeds use RESP3. Skips the test if Redis 7.0 is not installed. */
  public Differential(long seed) throws IOException {
    this(startRedis7(), seed);
  }

  /** Compares with another server, which it closes. */
  public Differential(RedisProcess server, long seed) throws IOException {
    redis = server;
    version = seed % 2 == 0 ? RespVersion.RESP2 : RespVersion.RESP3;
    redis.callTyped(Words.of("HELLO", seed % 2 == 0 ? "2" : "3"));
  }

  private static RedisProcess startRedis7() throws IOException {
    Optional<Path> program = RedisProcess.program();
    assumeTrue(program.isPresent(), "there is no redis-server to compare with");
    RedisProcess redis = RedisProcess.start(program.get());
    if (!redis.call("INFO", "server").contains("redis_version:7.0.")) {
      redis.close();
      Assumptions.abort("not a redis-server 7.0");
    }
    return redis;
  }

  public FakeSegment segment() {
    return segment;
  }

  public RedisProcess redis() {
    return redis;
  }

  public WireReply compare(String... words) throws IOException {
    return compare(Words.of(words), UnaryOperator.identity());
  }

  /** Returns Starling's reply as it was before normalising. */
  public WireReply compare(List<byte[]> command, UnaryOperator<WireReply> normalise)
      throws IOException {
    commands++;
    WireReply expected = redis.callTyped(command);
    WireReply actual = callStarling(command);
    assertEquals(
        normalise.apply(expected),
        normalise.apply(actual),
        () -> "command " + commands + ": " + Words.show(command));
    return actual;
  }

  public WireReply callStarling(List<byte[]> command) throws IOException {
    segment.setNow(System.currentTimeMillis());
    ByteBuf bytes = Unpooled.buffer();
    ReplyWriter.write(CommandTable.evaluate(segment, command), version, bytes);
    return WireReply.read(new ByteArrayInputStream(ByteBufUtil.getBytes(bytes)));
  }

  @Override
  public void close() throws IOException {
    redis.close();
  }
}
