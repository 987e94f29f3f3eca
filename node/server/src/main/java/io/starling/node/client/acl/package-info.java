/**
 * The ACL command, and the enforcement of users on client connections. Runs in the event loop of
 * each connection.
 */
@NullMarked
package io.starling.node.client.acl;

import org.jspecify.annotations.NullMarked;
