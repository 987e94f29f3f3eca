/**
 * The terms in which a row of the command table describes its command: keys, ACL categories, tips,
 * the size of the reply and so on. Nothing here knows a command by name. What {@code COMMAND}
 * reports equals what Redis 7.0 reports. Immutable.
 */
@NullMarked
package io.starling.node.command.spec;

import org.jspecify.annotations.NullMarked;
