/**
 * DUMP and RESTORE, and the translation between stored values and the parts of {@link
 * io.starling.node.rdb}. An instance belongs to the thread of its view.
 */
@NullMarked
package io.starling.node.command.dump;

import org.jspecify.annotations.NullMarked;
