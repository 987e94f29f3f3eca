/**
 * What a client connection needs of its surroundings: a socket, and a loop with timers and a clock.
 * The server provides them with Netty, and the simulator in virtual time.
 */
@NullMarked
package io.starling.node.client.io;

import org.jspecify.annotations.NullMarked;
