package io.starling.node.loop;

import io.starling.storage.buffer.WriteBehind;
import io.starling.storage.journal.JournalBuffer;

/**
 * What one event loop has written and not yet given to the disk: changes of its stores, and journal
 * records.
 */
public record LoopBuffers(WriteBehind stores, JournalBuffer journal) {}
