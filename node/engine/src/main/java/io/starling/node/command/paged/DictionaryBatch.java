package io.starling.node.command.paged;

/**
 * Many changes to a {@link Dictionary}, as a {@link TreeBatch}. They show after {@link #finish}.
 */
public final class DictionaryBatch {
  private final Dictionary dictionary;
  private final TreeBatch batch;

  public DictionaryBatch(Dictionary dictionary) {
    this.dictionary = dictionary;
    this.batch = new TreeBatch(dictionary.tree());
  }

  public void put(byte[] key, byte[] value) {
    if (dictionary.isHashed()) {
      batch.put(dictionary.hashed(key), value);
    } else {
      dictionary.put(key, value);
    }
  }

  public void remove(byte[] key) {
    if (dictionary.isHashed()) {
      batch.remove(dictionary.hashed(key));
    } else {
      dictionary.remove(key);
    }
  }

  public void finish() {
    batch.finish();
  }
}
