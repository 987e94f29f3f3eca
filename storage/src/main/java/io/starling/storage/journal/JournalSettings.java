package io.starling.storage.journal;

/**
 * The measures of a journal.
 *
 * @param fileLength bytes of one file, 64 KiB to 1 GiB. A record that does not fit gets a larger
 *     file of its own
 */
public record JournalSettings(int fileLength) {
  private static final int LENGTH_MIN = 64 * 1024;
  private static final int LENGTH_MAX = 1 << 30;

  /** Files of 16 MiB. */
  public static final JournalSettings DEFAULT = new JournalSettings(16 * 1024 * 1024);

  public JournalSettings {
    if (fileLength < LENGTH_MIN || fileLength > LENGTH_MAX || fileLength % 4096 != 0) {
      throw new IllegalArgumentException(
          "journal file size must be a multiple of 4 KiB from 64 KiB to 1 GiB, not " + fileLength);
    }
  }

  /** The length of a file for which a nearly full disk still has room. */
  public static int shortLength(int fileLength) {
    return Math.max(LENGTH_MIN, fileLength / 16 / 4096 * 4096);
  }
}
