package io.starling.node.controlloop;

import io.starling.node.dimensions.TrackedValues.Saved;
import io.starling.node.history.HistoryPart;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Saves the histories of dimension values as the checksummed records of a {@link HistoryFile}. */
final class DimensionFile {
  private final HistoryFile file;

  DimensionFile(Path path) {
    this.file = new HistoryFile(path);
  }

  /**
   * Reads the records; a missing file has none.
   *
   * @throws IOException if the file is damaged, after the intact records were passed on
   */
  void load(Consumer<Saved> receiver) throws IOException {
    HistoryFile.Loaded loaded = file.load();
    for (HistoryPart part : loaded.parts()) {
      DataInputStream in = new DataInputStream(new ByteArrayInputStream(part.history()));
      receiver.accept(new Saved(in.readUTF(), in.readUTF(), in.readAllBytes()));
    }
    if (loaded.damaged()) {
      throw new IOException("the file is damaged");
    }
  }

  void replace(List<Saved> histories) throws IOException {
    List<HistoryPart> parts = new ArrayList<>();
    for (Saved saved : histories) {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      DataOutputStream out = new DataOutputStream(bytes);
      out.writeUTF(saved.dimension());
      out.writeUTF(saved.value());
      out.write(saved.history());
      parts.add(new HistoryPart(0, bytes.toByteArray()));
    }
    file.replace(parts);
  }
}
