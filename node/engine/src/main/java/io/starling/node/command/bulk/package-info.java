/**
 * Working memory for commands on whole collections. It lies in few arrays, is reserved with the
 * view, and charges its work as it goes. An object serves one command.
 */
@NullMarked
package io.starling.node.command.bulk;

import org.jspecify.annotations.NullMarked;
