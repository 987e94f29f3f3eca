package io.starling.node.command;

import io.starling.antientropy.copy.SegmentCopy;

/** A primary's copy at the instant of a snapshot. */
public record SegmentCut(int segment, SegmentCopy copy, long wallMillis) {}
