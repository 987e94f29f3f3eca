/**
 * The commands {@code backup} and {@code restore}, and their archive. All calls block, on the
 * thread of the command.
 */
@NullMarked
package io.starling.node.cli.backup;

import org.jspecify.annotations.NullMarked;
