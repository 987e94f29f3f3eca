/**
 * The one reader of users' tables and time series: CSV in its dialects, monitoring JSON and Redis
 * MONITOR output. See docs/reference/input-files.md.
 *
 * <p>A {@link io.starling.node.table.Table} streams rows of text, which typed columns interpret. A
 * cell with two readings is settled by looking ahead in its column, by an option, or refused.
 *
 * <p>Thread rule: calls block, and a table belongs to one thread.
 */
@NullMarked
package io.starling.node.table;

import org.jspecify.annotations.NullMarked;
