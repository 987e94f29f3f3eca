package io.starling.node.replication.protocol;

import com.google.protobuf.ByteString;
import io.starling.antientropy.sync.SyncMessage;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.quota.Shortage;
import io.starling.node.replication.protocol.ReplicaMessage.VersionsWanted.Question;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the replicas of a segment tell each other while an epoch lasts. Each carries its epoch; a
 * receiver that knows a higher one answers with that configuration instead.
 */
public sealed interface ReplicaMessage {
  /** The segment whose replica this is for. */
  int segment();

  /** The sender's epoch. */
  long epoch();

  /**
   * Primary to member or learner: hold this write. Sent again until a majority does.
   *
   * @param after the write before it; null if that has the preceding sequence, and at feature level
   *     1
   */
  record Append(int segment, long epoch, Write write, @Nullable Version after)
      implements ReplicaMessage {
    public Append(int segment, long epoch, Write write) {
      this(segment, epoch, write, null);
    }

    /** The write that a copy must hold to stay complete with this one. */
    public Version predecessor() {
      return after != null ? after : new Version(epoch, write.version().sequence() - 1);
    }
  }

  /**
   * An {@link Append} that follows the preceding sequence, as a delta. From feature level 5.
   *
   * @param delta see {@link io.starling.antientropy.delta.DeltaEncoder}
   */
  record AppendDelta(int segment, long epoch, long sequence, ByteString delta)
      implements ReplicaMessage {}

  /** Answer to an {@link AppendDelta} whose bases the copy lacks: send the write whole. */
  record AppendWanted(int segment, long epoch, long sequence) implements ReplicaMessage {}

  /**
   * The write of this sequence, or something newer for each of its keys, is held.
   *
   * @param counts false if the copy is suspect: it then counts in no majority
   */
  record Appended(int segment, long epoch, long sequence, boolean counts)
      implements ReplicaMessage {}

  /** The write could not be stored for want of room. */
  record AppendRefused(int segment, long epoch, long sequence, Shortage shortage)
      implements ReplicaMessage {}

  /**
   * Backup to primary, ahead of an {@link Appended}: the node is too far over its memory limit to
   * be sent more data. Heartbeats tell when that ends. From feature level 3.
   */
  record MemoryFull(int segment, long epoch) implements ReplicaMessage {}

  /** New primary to members: adopt this epoch and say what you hold. */
  record Gather(Configuration configuration) implements ReplicaMessage {
    @Override
    public int segment() {
      return configuration.segment();
    }

    @Override
    public long epoch() {
      return configuration.epoch();
    }
  }

  /**
   * Answer to {@link Gather}, or to a sender whose epoch is right.
   *
   * @param highest the latest version in the copy
   */
  record CopySummary(
      int segment,
      long epoch,
      long base,
      boolean suspect,
      Version floor,
      long root,
      boolean lost,
      long formerBase,
      Completeness completeness,
      Version highest)
      implements ReplicaMessage {
    /** The summary of a copy that is not {@linkplain CopyMarks#lost lost} or damaged. */
    public CopySummary(
        int segment, long epoch, long base, boolean suspect, Version floor, long root) {
      this(
          segment,
          epoch,
          base,
          suspect,
          floor,
          root,
          false,
          0,
          Completeness.COMPLETE,
          Version.ZERO);
    }

    /** See {@link CopyMarks#asTorn}. */
    public boolean isTorn() {
      return base > 0 && formerBase > 0;
    }
  }

  /** A sealed primary to those who will hold the segment: do you hold your copy still? */
  record PresenceWanted(int segment, long epoch, long number) implements ReplicaMessage {}

  /** Answer to {@link PresenceWanted}, of whoever does. */
  record PresenceReply(int segment, long epoch, long number) implements ReplicaMessage {}

  /** A step of a synchronisation between two copies. */
  record Sync(int segment, long epoch, SyncMessage step) implements ReplicaMessage {}

  /** Primary to recipient: tell me when all that I sent up to here is synced to disk. */
  record Barrier(int segment, long epoch, long sequence) implements ReplicaMessage {}

  /**
   * Backup to primary: I am over my memory limit.
   *
   * @param bytes to evict from segments of which the sender is a member; at least 1
   */
  record EvictionWanted(int segment, long epoch, long bytes) implements ReplicaMessage {
    public EvictionWanted {
      if (bytes < 1) {
        throw new IllegalArgumentException("cannot evict " + bytes + " bytes");
      }
    }
  }

  /**
   * Backup or former primary to primary: accesses for its eviction policy. From feature level 5.
   *
   * @param reads the placement hashes of keys that the sender has read
   * @param sketchPart a part of the sender's access sketch; may be empty
   */
  record KeysUsed(int segment, long epoch, ByteString reads, ByteString sketchPart)
      implements ReplicaMessage {}

  /** Answer to {@link Barrier}. */
  record BarrierReached(int segment, long epoch, long sequence) implements ReplicaMessage {}

  /**
   * Primary to learner: I want you.
   *
   * @param term counts the learners of this primary: what was said in a lower one is void
   * @param durably whether I am about to propose you for a member: note it on disk, and say so
   */
  record Stage(int segment, long epoch, long term, boolean durably) implements ReplicaMessage {}

  /** Primary to one that is no learner of it, or no more: drop your copy. I do not propose you. */
  record Release(int segment, long epoch, long term) implements ReplicaMessage {}

  /** New primary to the one before it and to members: I serve. Nothing depends on its coming. */
  record NowOpen(int segment, long epoch) implements ReplicaMessage {}

  /** One that is no member any more to the members: this was decided, as you may not know. */
  record Departing(Configuration configuration) implements ReplicaMessage {
    @Override
    public int segment() {
      return configuration.segment();
    }

    @Override
    public long epoch() {
      return configuration.epoch();
    }
  }

  /** Answer to {@link Departing}: it is on disk here. */
  record DepartureNoted(int segment, long epoch) implements ReplicaMessage {}

  /** Learner to primary: this is the state of my copy. Asks whether it is wanted. */
  record LearnerReport(int segment, long epoch, long term, State state) implements ReplicaMessage {
    /** Of a copy outside of the configuration. */
    public enum State {
      EMPTY,
      LOADING,
      EQUAL,
      STAGED
    }
  }

  /**
   * Holder of a copy to primary: which versions do these keys have? Never sent again: a read that
   * is not answered in time goes to the primary.
   *
   * @param questions one for each read, 1 to {@link #READS_MAX}
   */
  record VersionsWanted(int segment, long epoch, List<Question> questions)
      implements ReplicaMessage {
    public static final int READS_MAX = 256;

    public VersionsWanted {
      questions = List.copyOf(questions);
      if (questions.isEmpty() || questions.size() > READS_MAX) {
        throw new IllegalArgumentException("read count out of range: " + questions.size());
      }
    }

    /**
     * About one read.
     *
     * @param id names it; never given twice, not even by two processes of a node
     * @param keys that it looks at, 1 to {@link #KEYS_MAX}
     */
    public record Question(long id, List<Key> keys) {
      public static final int KEYS_MAX = 64;

      public Question {
        keys = List.copyOf(keys);
        if (keys.isEmpty() || keys.size() > KEYS_MAX) {
          throw new IllegalArgumentException("key count out of range: " + keys.size());
        }
      }
    }
  }

  /**
   * Answer to {@link VersionsWanted}, or to some of its questions.
   *
   * @param wallMillis the primary's wall clock at the moment that the versions are of
   * @param quietNanos for how long before that no transaction across segments changed a key
   */
  record VersionsReply(int segment, long epoch, long wallMillis, long quietNanos, List<Word> words)
      implements ReplicaMessage {
    public VersionsReply {
      words = List.copyOf(words);
      if (words.isEmpty() || words.size() > VersionsWanted.READS_MAX) {
        throw new IllegalArgumentException("confirmation count out of range: " + words.size());
      }
    }

    /**
     * About one read.
     *
     * @param versions of its keys, in their order; {@link Version#ZERO} if a client sees nothing.
     *     Empty if the primary does not say
     */
    public record Word(long id, List<Version> versions) {
      public Word {
        versions = List.copyOf(versions);
        if (versions.size() > Question.KEYS_MAX) {
          throw new IllegalArgumentException("too many versions: " + versions.size());
        }
      }

      public static Word refusal(long id) {
        return new Word(id, List.of());
      }
    }
  }

  /** Primary to another holder: the entry of this key is damaged here, what do you hold for it? */
  record EntryWanted(int segment, long epoch, Key key) implements ReplicaMessage {}

  /**
   * Answer to {@link EntryWanted}.
   *
   * @param held null if it holds none that is sound
   */
  record EntryReply(int segment, long epoch, Key key, @Nullable Entry held)
      implements ReplicaMessage {}

  /** The receiver of a message does not know the sender's epoch yet: send the configuration. */
  record ConfigurationWanted(int segment, long epoch) implements ReplicaMessage {}
}
