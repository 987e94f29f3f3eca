package io.starling.gossip.transport;

import com.google.protobuf.ByteString;
import io.starling.gossip.transport.wire.Handshake;
import io.starling.gossip.transport.wire.Proof;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.List;
import java.util.function.Function;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * The keys of one connection, derived from the secret and everything both Hello steps say (see the
 * package documentation).
 */
final class SessionKeys {
  static final int NONCE_BYTES = 32;

  private static final String HMAC = "HmacSHA256";

  private final byte[] pseudoRandomKey;
  private final byte[] transcriptHash;
  private final boolean checksLengths;

  /** Null if a checksum is enough. */
  private final @Nullable PeerMac mac;

  /** The keys under the next value of the secret: an earlier one, or another reading. */
  private final @Nullable SessionKeys alternative;

  private SessionKeys(
      byte[] pseudoRandomKey,
      byte[] transcriptHash,
      boolean checksLengths,
      @Nullable PeerMac mac,
      @Nullable SessionKeys alternative) {
    this.pseudoRandomKey = pseudoRandomKey;
    this.transcriptHash = transcriptHash;
    this.checksLengths = checksLengths;
    this.mac = mac;
    this.alternative = alternative;
  }

  static SessionKeys derive(SharedSecret secret, Greeting dialer, Greeting acceptor) {
    return derive(secret.values(), agreedMac(secret, dialer, acceptor), dialer, acceptor);
  }

  private static SessionKeys derive(
      List<String> secrets, @Nullable PeerMac mac, Greeting dialer, Greeting acceptor) {
    byte[] salt = new byte[2 * NONCE_BYTES];
    System.arraycopy(dialer.nonce(), 0, salt, 0, NONCE_BYTES);
    System.arraycopy(acceptor.nonce(), 0, salt, NONCE_BYTES, NONCE_BYTES);
    List<String> others = secrets.subList(1, secrets.size());
    return new SessionKeys(
        hmac(salt).doFinal(secrets.getFirst().getBytes(StandardCharsets.UTF_8)),
        hash(dialer, acceptor),
        dialer.checksLengths() && acceptor.checksLengths(),
        mac,
        others.isEmpty() ? null : derive(others, mac, dialer, acceptor));
  }

  private static @Nullable PeerMac agreedMac(
      SharedSecret secret, Greeting dialer, Greeting acceptor) {
    if (secret.isEmpty() && dialer.takesChecksums() && acceptor.takesChecksums()) {
      return null;
    }
    return dialer.terms().mac() == acceptor.terms().mac() ? dialer.terms().mac() : PeerMac.HMAC;
  }

  /** The dialer's handshake step: a proof for each reading of the secret. */
  byte[] dialerProofStep() {
    return dialerProofStep(/* declines= */ false);
  }

  byte[] dialerProofStep(boolean declines) {
    Proof.Builder proof =
        Proof.newBuilder().setMac(ByteString.copyFrom(dialerProof())).setDeclines(declines);
    if (alternative != null) {
      proof.setAlternativeMac(ByteString.copyFrom(alternative.dialerProof()));
    }
    return Handshake.newBuilder().setProof(proof).build().toByteArray();
  }

  /** The keys of the reading that the dialer proved; null if it proved none. */
  @Nullable SessionKeys provedByDialer(Proof proof) {
    SessionKeys first = matching(proof.getMac(), SessionKeys::dialerProof);
    return first != null ? first : matching(proof.getAlternativeMac(), SessionKeys::dialerProof);
  }

  /** The keys of the reading under which a MAC is the expected one; null if there is none. */
  @Nullable SessionKeys matching(ByteString mac, Function<SessionKeys, byte[]> expected) {
    if (MessageDigest.isEqual(expected.apply(this), mac.toByteArray())) {
      return this;
    }
    return alternative == null ? null : alternative.matching(mac, expected);
  }

  byte[] dialerProof() {
    return hmac(key("dialer")).doFinal(transcriptHash);
  }

  byte[] acceptorProof() {
    return hmac(key("acceptor")).doFinal(transcriptHash);
  }

  /** Authenticates the answer to a probe. */
  byte[] answerProof(byte[] answer) {
    return hmac(key("answer")).doFinal(answer);
  }

  /** Authenticates the refusal of a removed node. */
  byte[] removalProof() {
    return hmac(key("removed")).doFinal(transcriptHash);
  }

  /** The seal of the dialer's frames, at sequence 0. Each end makes its own. */
  FrameAuthenticator frameSeal() {
    return seal("frames");
  }

  /** The same for the acceptor's frames, on a lane. */
  FrameAuthenticator returnSeal() {
    return seal("returned frames");
  }

  private FrameAuthenticator seal(String use) {
    FrameDigest digest =
        switch (mac) {
          case null -> new FrameDigest.Checksum();
          case HMAC -> new FrameDigest.Keyed(hmac(key(use)));
          case SIPHASH -> new SipHash(key(use));
        };
    return new FrameAuthenticator(digest, checksLengths);
  }

  private byte[] key(String use) {
    Mac expansion = hmac(pseudoRandomKey);
    expansion.update(("starling peer 1 " + use).getBytes(StandardCharsets.US_ASCII));
    expansion.update(transcriptHash);
    expansion.update((byte) 1);
    return expansion.doFinal();
  }

  /** Lengths come first, so that no two transcripts read the same. */
  private static byte[] hash(Greeting dialer, Greeting acceptor) {
    try {
      MessageDigest sha = MessageDigest.getInstance("SHA-256");
      for (Greeting greeting : new Greeting[] {dialer, acceptor}) {
        int length = greeting.asSent().length;
        sha.update((byte) (length >>> 8));
        sha.update((byte) length);
        sha.update(greeting.asSent());
      }
      return sha.digest();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("SHA-256 is not available", e);
    }
  }

  private static Mac hmac(byte[] key) {
    try {
      Mac mac = Mac.getInstance(HMAC);
      mac.init(new SecretKeySpec(key, HMAC));
      return mac;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(HMAC + " is not available", e);
    }
  }
}
