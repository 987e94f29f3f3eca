/**
 * The script of {@code starling demo}. It generates history and load, and reports what it observes
 * through the admin API and the client ports. It never orders a move.
 *
 * <p>Threads: one runs the script, one writes orders, and the load runs on its own event loops.
 */
@NullMarked
package io.starling.node.cli.demo;

import org.jspecify.annotations.NullMarked;
