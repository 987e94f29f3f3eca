/**
 * Measurements and tuning of the operating system and the JVM. Facilities that a platform lacks are
 * skipped.
 */
@NullMarked
package io.starling.node.platform;

import org.jspecify.annotations.NullMarked;
