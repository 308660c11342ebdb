package io.vertikv.transfer.job;

import io.vertikv.resp.shared.PasswordCipher;
import io.vertikv.transfer.backup.BackupKey;
import io.vertikv.transfer.backup.BackupStorage;
import io.vertikv.transfer.backup.EncryptedStorage;
import io.vertx.core.json.JsonArray;
import java.io.IOException;
import java.util.HexFormat;
import java.util.stream.Stream;

/**
 * What opens a {@link JobTarget}. It is stored only sealed: {@link PasswordCipher} encrypts it as a JSON array of these four texts.
 *
 * @param accessKeyId  empty: the nodes use their own credentials
 * @param sessionToken empty: the credentials are not temporary
 * @param keys         of the backups' encryption, in hex with commas between them; empty: the backups are plain
 */
public record TargetSecrets(String accessKeyId, String secretAccessKey, String sessionToken, String keys) {
  static final TargetSecrets NONE = new TargetSecrets("", "", "", "");

  /** Blocks, unless the cipher is prepared. */
  String seal(PasswordCipher cipher) {
    return cipher.encrypt(JsonArray.of(accessKeyId, secretAccessKey, sessionToken, keys).encode());
  }

  /** Blocks. */
  static TargetSecrets of(JobTarget target, PasswordCipher cipher) throws IOException {
    if (target.sealed().isEmpty()) return NONE;
    JsonArray texts = new JsonArray(cipher.decrypt(target.sealed()).orElseThrow(() -> new IOException(
        "the credentials and keys for " + target.location() + " are encrypted with another cluster secret")));
    return new TargetSecrets(texts.getString(0), texts.getString(1), texts.getString(2), texts.getString(3));
  }

  BackupStorage withEncryption(BackupStorage plain) {
    if (keys.isEmpty()) return plain;
    return new EncryptedStorage(plain,
        Stream.of(keys.split(",", -1)).map(key -> new BackupKey(HexFormat.of().parseHex(key))).toList());
  }

  @Override
  public String toString() { return "TargetSecrets"; }
}
