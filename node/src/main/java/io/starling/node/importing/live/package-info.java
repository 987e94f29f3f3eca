/**
 * Follows a Redis or Valkey as a replica until cut-over (docs/design/live-import.md). One thread
 * applies writes; others receive the stream, renew the hold and report progress.
 */
@NullMarked
package io.starling.node.importing.live;

import org.jspecify.annotations.NullMarked;
