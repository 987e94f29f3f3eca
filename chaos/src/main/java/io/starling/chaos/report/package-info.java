/** Writes results into report files and documents. */
@NullMarked
package io.starling.chaos.report;

import org.jspecify.annotations.NullMarked;
