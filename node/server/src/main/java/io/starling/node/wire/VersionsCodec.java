package io.starling.node.wire;

import io.starling.node.replication.protocol.ReplicaMessage.VersionsReply;
import io.starling.node.replication.protocol.ReplicaMessage.VersionsReply.Word;
import io.starling.node.replication.protocol.ReplicaMessage.VersionsWanted;
import io.starling.node.replication.protocol.ReplicaMessage.VersionsWanted.Question;
import java.util.List;

/** What the holder of a copy asks its primary before it answers reads, and the primary's word. */
final class VersionsCodec {
  private VersionsCodec() {}

  static VersionsWantedProto toProto(VersionsWanted message) {
    VersionsWantedProto.Builder proto = VersionsWantedProto.newBuilder();
    for (Question question : message.questions()) {
      QuestionProto.Builder one = QuestionProto.newBuilder().setId(question.id());
      question.keys().forEach(key -> one.addKeys(WriteCodec.toProto(key)));
      proto.addQuestions(one);
    }
    return proto.build();
  }

  static VersionsToldProto toProto(VersionsReply message) {
    VersionsToldProto.Builder proto =
        VersionsToldProto.newBuilder()
            .setWallMillis(message.wallMillis())
            .setQuietNanos(message.quietNanos());
    for (Word word : message.words()) {
      WordProto.Builder one = WordProto.newBuilder().setId(word.id());
      word.versions().forEach(version -> one.addVersions(WriteCodec.toProto(version)));
      proto.addWords(one);
    }
    return proto.build();
  }

  static VersionsWanted wanted(int segment, long epoch, VersionsWantedProto proto) {
    List<Question> questions =
        proto.getQuestionsList().stream()
            .map(one ->
                new Question(one.getId(), one.getKeysList().stream().map(WriteCodec::key).toList()))
            .toList();
    return new VersionsWanted(segment, epoch, questions);
  }

  static VersionsReply told(int segment, long epoch, VersionsToldProto proto) {
    List<Word> words =
        proto.getWordsList().stream()
            .map(one ->
                new Word(
                    one.getId(),
                    one.getVersionsList().stream().map(WriteCodec::fromProto).toList()))
            .toList();
    return new VersionsReply(segment, epoch, proto.getWallMillis(), proto.getQuietNanos(), words);
  }
}
