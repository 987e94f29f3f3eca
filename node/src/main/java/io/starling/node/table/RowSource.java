package io.starling.node.table;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The rows of a file in one format. */
interface RowSource {
  /** The next row; null at the end, and from then on. */
  @Nullable Row next() throws IOException;
}
