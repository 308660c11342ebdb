package io.vertikv.store.rpc;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The keys with which nodes prove that they belong to a cluster. A proof is an HMAC-SHA-256 of a purpose and a message. A node has two
 * keys while the secret is being changed, and one shared key is enough. Immutable; any thread.
 *
 * <p>The secret is often a password, and a proof allows guessing it offline, so keys are derived with PBKDF2 (RFC 8018).
 */
public final class ClusterSecret {
  public static final ClusterSecret NONE = new ClusterSecret(List.of(), false);
  public static final int KEYS_MAX = 2;
  public static final int PROOF_BYTES = 32;
  /** For messages that report a mismatch. */
  public static final String ADVICE = "give all nodes the same cluster-secret, which defaults to server.requirepass";
  private static final String HMAC = "HmacSHA256";
  /** Part of the protocol. Each start of a node pays for them once. */
  private static final int ITERATIONS = 100_000;

  /** Keeps a proof from being reflected or used elsewhere. */
  public enum Purpose {
    DIALER(1), ACCEPTOR(2), DISCOVERY(3);

    private final byte code;

    Purpose(int code) { this.code = (byte) code; }
  }

  private final List<SecretKeySpec> keys;
  private final boolean required;

  private ClusterSecret(List<SecretKeySpec> keys, boolean required) {
    this.keys = keys;
    this.required = required;
  }

  /**
   * Computes for a fraction of a second: not for an event loop.
   *
   * @param cluster  its name, the salt
   * @param secrets  none is empty; at most {@link #KEYS_MAX}
   * @param optional peers without a proof are accepted too
   */
  public static ClusterSecret of(String cluster, List<String> secrets, boolean optional) {
    if (secrets.size() > KEYS_MAX) throw new IllegalArgumentException(secrets.size() + " secrets");
    return new ClusterSecret(secrets.stream().map(secret -> derive(cluster, secret)).toList(),
        !secrets.isEmpty() && !optional);
  }

  /** 32 bytes that no proof uses: a cluster's name has no space, so the salt differs. As slow as {@link #of}. */
  public static byte[] storageKey(String secret) {
    return derive("stored passwords", secret).getEncoded();
  }

  private static SecretKeySpec derive(String cluster, String secret) {
    byte[] salt = ("vertikv-" + cluster).getBytes(StandardCharsets.UTF_8);
    try {
      return new SecretKeySpec(SecretKeyFactory.getInstance("PBKDF2With" + HMAC)
          .generateSecret(new PBEKeySpec(secret.toCharArray(), salt, ITERATIONS, Byte.SIZE * PROOF_BYTES)).getEncoded(),
          HMAC);
    } catch (GeneralSecurityException missing) {
      throw new IllegalStateException("this Java has no PBKDF2", missing);
    }
  }

  public boolean isSet() { return !keys.isEmpty(); }

  /** Peers must prove it. */
  public boolean isRequired() { return required; }

  /** One for each key. */
  public List<byte[]> proofs(Purpose purpose, byte[] message) {
    return IntStream.range(0, keys.size()).mapToObj(key -> proof(key, purpose, message)).toList();
  }

  /** @param key as {@link #keyOf} returned it */
  public byte[] proof(int key, Purpose purpose, byte[] message) {
    try {
      Mac mac = Mac.getInstance(HMAC);
      mac.init(keys.get(key));
      mac.update(purpose.code);
      return mac.doFinal(message);
    } catch (GeneralSecurityException missing) {
      throw new IllegalStateException("this Java has no " + HMAC, missing);
    }
  }

  /** The key with which one of the proofs was made; empty: none. Compares in constant time. */
  public OptionalInt keyOf(List<byte[]> proofs, Purpose purpose, byte[] message) {
    List<byte[]> own = proofs(purpose, message);
    return IntStream.range(0, own.size())
        .filter(key -> proofs.stream().anyMatch(proof -> MessageDigest.isEqual(own.get(key), proof))).findFirst();
  }
}
