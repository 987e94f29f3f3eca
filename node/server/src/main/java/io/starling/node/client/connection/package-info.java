/**
 * What the commands of a connection are written against. A feature in another package implements
 * {@link io.starling.node.client.connection.ConnectionExtension} and is listed where the ports are
 * created.
 *
 * <p>Thread rule: a connection belongs to one event loop; extensions are shared by all loops.
 */
@NullMarked
package io.starling.node.client.connection;

import org.jspecify.annotations.NullMarked;
