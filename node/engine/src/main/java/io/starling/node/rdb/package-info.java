/**
 * Reads and writes values in Redis' RDB format, part by part. It knows nothing of the server. An
 * instance belongs to one thread, and a failing stream gives an {@link
 * java.io.UncheckedIOException}.
 */
@NullMarked
package io.starling.node.rdb;

import org.jspecify.annotations.NullMarked;
