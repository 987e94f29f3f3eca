package io.starling.node.command;

import io.starling.node.command.reply.Reply;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the usual calls of a command on one key without a {@link SegmentView}
 * (docs/design/request-path.md#shortcuts). It must do exactly what the command's evaluator would,
 * or decline; every error is left to that.
 */
@FunctionalInterface
public interface Shortcut {
  /**
   * @param arguments of an accepted number, with the only key at index 1
   * @return null to decline; a change that it asked for is then dropped
   */
  @Nullable Reply run(PackedArguments arguments, OneKey key);

  /** What a shortcut has found. */
  enum Found {
    NOTHING,
    /** A string in a single, small entry that is committed and has not expired. */
    STRING,
    /** Anything else: the shortcut must decline. */
    OTHER
  }

  /** The key of a request. */
  interface OneKey {
    /** See {@link SegmentView#nowMillis}. */
    long nowMillis();

    /** Looks the key up without its value. */
    Found header();

    /** Looks the key up with its value. */
    Found get();

    /** Of the string that {@link #get} has found. */
    byte[] value();

    /** Of the string that was found. */
    long expireAtMillis();

    /** See {@link SegmentView#quietNanos}. */
    long quietNanos();

    /** Sets the key to a string in part of an array, which nobody changes any more. */
    void set(byte[] bytes, int offset, int length, long expireAtMillis);

    /** Removes the string that was found. */
    void delete();
  }
}
