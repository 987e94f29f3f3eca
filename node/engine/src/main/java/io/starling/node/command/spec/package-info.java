/**
 * What COMMAND reports and ACLs check beyond a row of the command table: categories and key
 * specifications. Derived from the rows, and equal to those of Redis 7.0. Immutable.
 */
@NullMarked
package io.starling.node.command.spec;

import org.jspecify.annotations.NullMarked;
