/**
 * Recovery from the permanent loss of a majority (docs/operate/recovery.md): the survivors are
 * surveyed, fence off the lost nodes, and adopt forced configurations.
 *
 * <p>Thread rule: nothing here changes once it is made, and nothing has a clock, file or socket.
 */
@NullMarked
package io.starling.node.recovery;

import org.jspecify.annotations.NullMarked;
