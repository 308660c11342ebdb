package io.vertikv.store.bytes;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** The cryptographic hashes that OpenJDK has. Any thread. */
public enum Digest {
  MD5("MD5"), SHA_1("SHA-1"), SHA_224("SHA-224"), SHA_256("SHA-256"), SHA_384("SHA-384"), SHA_512("SHA-512");

  private final String algorithm;

  Digest(String algorithm) { this.algorithm = algorithm; }

  public byte[] of(byte[] bytes) { return start().digest(bytes); }

  /** For input that comes in parts. */
  public MessageDigest start() {
    try {
      return MessageDigest.getInstance(algorithm);
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("OpenJDK has " + algorithm, impossible);
    }
  }

  /** In lower case. */
  public String hex(byte[] bytes) { return HexFormat.of().formatHex(of(bytes)); }
}
