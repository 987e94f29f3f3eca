/**
 * Keeps an nginx upstream file in step with the nodes' weights. State belongs to the command's
 * thread; only HTTP requests run on others.
 */
@NullMarked
package io.starling.node.cli.upstream;

import org.jspecify.annotations.NullMarked;
