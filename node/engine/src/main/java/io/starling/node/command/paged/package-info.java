/**
 * Values that consist of a head, stored under the client's key, and pages
 * (docs/design/collections.md). An object of this package serves one command, in the segment's
 * event loop.
 */
@NullMarked
package io.starling.node.command.paged;

import org.jspecify.annotations.NullMarked;
