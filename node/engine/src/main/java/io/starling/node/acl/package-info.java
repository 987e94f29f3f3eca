/**
 * ACL users: their rules, the permission check and the log of denials. Names and patterns are
 * strings with one character for each byte. Users are immutable, and the public classes are
 * thread-safe.
 */
@NullMarked
package io.starling.node.acl;

import org.jspecify.annotations.NullMarked;
