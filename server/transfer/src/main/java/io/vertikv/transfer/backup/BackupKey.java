package io.vertikv.transfer.backup;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.random.RandomGenerator;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts files with the AES-256-GCM of Java's library. The tag also covers a file's name, so no file can take the place of
 * another. Random nonces are safe for 2^32 files (NIST SP 800-38D, 8.3). Any thread.
 *
 * <pre>
 * version u8 = 1 | nonce, 12 bytes | cipher text | tag, 16 bytes
 * </pre>
 */
public final class BackupKey {
  public static final int BYTES = 32;
  private static final byte VERSION = 1;
  private static final int ID_BYTES = 8;
  private static final int NONCE_BYTES = 12;
  private static final int HEAD_BYTES = 1 + NONCE_BYTES;
  private static final int TAG_BYTES = 16;

  private final RandomGenerator nonces;
  private final SecretKeySpec key;
  private final String id;

  public BackupKey(byte[] secret) { this(secret, new SecureRandom()); }

  /** @param nonces thread-safe. A seeded generator repeats its nonces, so it is only for files without secrets */
  public BackupKey(byte[] secret, RandomGenerator nonces) {
    this.nonces = nonces;
    key = new SecretKeySpec(derive(secret, "vertikv backup files", BYTES), "AES");
    id = HexFormat.of().formatHex(derive(secret, "vertikv backup key id", ID_BYTES));
  }

  private static byte[] derive(byte[] secret, String purpose, int bytes) {
    try {
      return KDF.getInstance("HKDF-SHA256").deriveData(
          HKDFParameterSpec.ofExtract().addIKM(secret).thenExpand(purpose.getBytes(StandardCharsets.UTF_8), bytes));
    } catch (GeneralSecurityException absent) {
      throw new IllegalStateException("this Java lacks HKDF", absent);
    }
  }

  /** It is no secret. */
  public String id() { return id; }

  byte[] encrypt(String name, byte[] content) {
    byte[] head = new byte[HEAD_BYTES];
    nonces.nextBytes(head);
    head[0] = VERSION;
    ByteBuffer file = ByteBuffer.allocate(HEAD_BYTES + content.length + TAG_BYTES).put(head);
    try {
      cipher(Cipher.ENCRYPT_MODE, name, head).doFinal(ByteBuffer.wrap(content), file);
      return file.array();
    } catch (GeneralSecurityException absent) {
      throw new IllegalStateException("this Java lacks AES-GCM", absent);
    }
  }

  byte[] decrypt(String name, byte[] file) throws DamagedBackup {
    if (file.length < HEAD_BYTES + TAG_BYTES) throw new DamagedBackup(name + " is damaged: it is cut short");
    if (file[0] != VERSION)
      throw new DamagedBackup(name + " is damaged, is not encrypted, or was written by a later version of VertiKV");
    try {
      return cipher(Cipher.DECRYPT_MODE, name, file).doFinal(file, HEAD_BYTES, file.length - HEAD_BYTES);
    } catch (AEADBadTagException wrong) {
      throw new DamagedBackup(name + " is damaged: it was changed, cut short or renamed after its encryption", wrong);
    } catch (GeneralSecurityException absent) {
      throw new IllegalStateException("this Java lacks AES-GCM", absent);
    }
  }

  private Cipher cipher(int mode, String name, byte[] head) throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(mode, key, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, head, 1, NONCE_BYTES));
    cipher.updateAAD(head, 0, 1);
    cipher.updateAAD(name.getBytes(StandardCharsets.UTF_8));
    return cipher;
  }
}
