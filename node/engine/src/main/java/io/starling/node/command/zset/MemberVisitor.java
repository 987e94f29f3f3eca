package io.starling.node.command.zset;

/** Receives members of a sorted set, and may end the iteration. */
@FunctionalInterface
public interface MemberVisitor {
  /** Returns whether to continue. */
  boolean visit(byte[] member, double score);
}
