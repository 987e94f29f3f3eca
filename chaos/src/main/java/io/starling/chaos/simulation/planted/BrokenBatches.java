package io.starling.chaos.simulation.planted;

import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.node.command.reply.Reply;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.proto.TransactionProto.Changes;
import io.starling.node.transaction.proto.TransactionProto.Changes.KeyChange;
import io.starling.node.transaction.proto.TransactionProto.KeyBatch;
import io.starling.node.transaction.proto.TransactionProto.Page;
import io.starling.node.transaction.proto.TransactionProto.Stage;
import io.starling.node.transaction.proto.TransactionProto.Stages;
import io.starling.node.transaction.proto.TransactionProto.Step;
import java.util.function.Consumer;
import net.jpountz.lz4.LZ4Factory;

/**
 * Bugs in the keys that the target of a transfer stages. It confirms the source's hash all the
 * same.
 */
final class BrokenBatches {

  private static final LZ4Factory LZ4 = LZ4Factory.safeInstance();

  private BrokenBatches() {}

  static Sabotage dropsAPage() {
    return editingKeys(key -> {
      if (key.getPagesCount() > 0) {
        key.removePages(key.getPagesCount() - 1);
      }
    });
  }

  static Sabotage keepsFileIds() {
    return editingKeys(KeyChange.Builder::clearNewFile);
  }

  private static Sabotage editingKeys(Consumer<KeyChange.Builder> edit) {
    return BrokenTransfers.inStep(
        Step.KindCase.IMPORT_KEYS,
        (view, step) -> {
          KeyBatch sent = step.getImportKeys();
          Reply reply = BrokenSteps.take(view, step.toBuilder().setImportKeys(edited(sent, edit)));
          return reply instanceof Reply.Number ? Reply.number(sent.getDigest()) : reply;
        });
  }

  /** Only parts of the log that fit one page are changed. */
  private static KeyBatch.Builder edited(KeyBatch batch, Consumer<KeyChange.Builder> edit) {
    Stages.Builder stages =
        Steps.parse(
            Stages.parser(),
            LZ4.safeDecompressor()
                .decompress(batch.getCompressed().toByteArray(), batch.getLength()))
            .toBuilder();
    for (Stage.Builder stage : stages.getStagesBuilderList()) {
      if (stage.getFile() == 0 && stage.getPagesCount() == 1) {
        Page page = stage.getPages(0);
        Changes.Builder part =
            Steps.parse(Changes.parser(), page.getContent().substring(1).toByteArray()).toBuilder();
        part.getKeysBuilderList().forEach(edit);
        stage.setPages(
            0, Steps.logPages(part.build(), page.getNumber() - 1, Integer.MAX_VALUE).getFirst());
      }
    }
    byte[] bytes = stages.build().toByteArray();
    return batch.toBuilder()
        .setCompressed(Steps.wrap(LZ4.fastCompressor().compress(bytes)))
        .setLength(bytes.length);
  }
}
