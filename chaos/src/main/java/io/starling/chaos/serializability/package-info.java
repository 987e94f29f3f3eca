/**
 * Checks histories of transactions that append to lists and read them for strict serializability.
 * It reads no clock and starts no thread.
 */
@NullMarked
package io.starling.chaos.serializability;

import org.jspecify.annotations.NullMarked;
