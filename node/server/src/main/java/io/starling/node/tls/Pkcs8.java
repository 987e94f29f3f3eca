package io.starling.node.tls;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.PublicKey;

/**
 * Wraps PKCS#1 and SEC1 private keys in PKCS#8, the form that the JDK reads for every algorithm.
 */
final class Pkcs8 {
  private static final int SEQUENCE = 0x30;
  private static final int OCTET_STRING = 0x04;
  private static final int LONG_FORM = 0x80;
  private static final byte[] VERSION_ZERO = {0x02, 0x01, 0x00};

  private Pkcs8() {}

  /** The algorithm identifier, which includes the curve, is the first field of the public key. */
  static byte[] wrap(byte[] privateKey, PublicKey publicKey) {
    ByteBuffer info = ByteBuffer.wrap(publicKey.getEncoded());
    int _ = readHeader(info);
    int start = info.position();
    int length = readHeader(info);
    ByteArrayOutputStream fields = new ByteArrayOutputStream();
    fields.writeBytes(VERSION_ZERO);
    fields.write(publicKey.getEncoded(), start, info.position() + length - start);
    fields.writeBytes(element(OCTET_STRING, privateKey));
    return element(SEQUENCE, fields.toByteArray());
  }

  /** Skips the tag and length of a DER element, and returns the length. */
  private static int readHeader(ByteBuffer der) {
    int first = der.getShort() & 0xff;
    if (first < LONG_FORM) {
      return first;
    }
    int length = 0;
    for (int i = LONG_FORM; i < first; i++) {
      length = (length << 8) | (der.get() & 0xff);
    }
    return length;
  }

  private static byte[] element(int tag, byte[] content) {
    ByteArrayOutputStream der = new ByteArrayOutputStream();
    der.write(tag);
    if (content.length < LONG_FORM) {
      der.write(content.length);
    } else {
      int bytes = Integer.BYTES - Integer.numberOfLeadingZeros(content.length) / 8;
      der.write(LONG_FORM | bytes);
      for (int i = bytes - 1; i >= 0; i--) {
        der.write(content.length >>> (8 * i));
      }
    }
    der.writeBytes(content);
    return der.toByteArray();
  }
}
