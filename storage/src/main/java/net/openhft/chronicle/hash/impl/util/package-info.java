/**
 * A replacement for a class of Chronicle Map that does not load on JDK 26 or later. It precedes the
 * library on the class path, and the executable jars leave the library's out. Safe in any thread.
 */
@NullMarked
package net.openhft.chronicle.hash.impl.util;

import org.jspecify.annotations.NullMarked;
