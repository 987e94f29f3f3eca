/**
 * Finds the servers behind the address of an import, and reads those that refuse replicas.
 * Blocking; nothing here changes a source.
 */
@NullMarked
package io.starling.node.importing.source;

import org.jspecify.annotations.NullMarked;
