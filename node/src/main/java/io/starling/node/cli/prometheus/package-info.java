/** Reads range queries from a Prometheus server. Called from the command's thread. */
@NullMarked
package io.starling.node.cli.prometheus;

import org.jspecify.annotations.NullMarked;
