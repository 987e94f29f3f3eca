package io.starling.antientropy.copy;

import io.starling.storage.segment.StoreFullException;

/**
 * A batch would replace more than can be kept to undo it. Nothing has changed. To whoever only
 * passes writes on it is as if there were no room; but no room that is made helps.
 */
public final class BatchTooLargeException extends StoreFullException {
  private static final long serialVersionUID = 1L;

  BatchTooLargeException(long bytesMax) {
    super("a batch may replace at most " + bytesMax + " bytes of values; set fewer keys at once");
  }
}
