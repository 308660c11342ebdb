package io.vertikv.transfer.backup;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;

/** Reads the file of {@code --encryption-key-file}. No message repeats its content. */
public final class BackupKeyFile {
  private static final int BYTES_MAX = 64 << 10;
  private static final String FORM = "A key is 32 random bytes in hex or Base64, as from: openssl rand -hex 32";

  private BackupKeyFile() {}

  /** At least one, in the file's order. @throws IllegalArgumentException the file cannot be used */
  public static List<BackupKey> read(Path file) {
    return secrets(file).stream().map(BackupKey::new).toList();
  }

  /** As {@link #read}, for keys that are sent to the nodes. */
  public static List<byte[]> secrets(Path file) {
    byte[] bytes;
    try (InputStream in = Files.newInputStream(file)) {
      bytes = in.readNBytes(BYTES_MAX + 1);
    } catch (IOException unreadable) {
      throw new IllegalArgumentException("the key file " + file + " cannot be read: " + unreadable, unreadable);
    }
    if (bytes.length > BYTES_MAX) throw new IllegalArgumentException(file + " is too long for a key file. " + FORM);
    String text = new String(bytes, StandardCharsets.UTF_8);
    // Text of that length is a password, or half a key.
    if (bytes.length == BackupKey.BYTES && text.contains("\ufffd")) return List.of(bytes);
    // PowerShell saves a command's output as UTF-16.
    if (text.startsWith("\ufffd\ufffd")) text = new String(bytes, StandardCharsets.UTF_16);
    List<String> lines = text.replace("\ufeff", "").lines().map(line -> line.split("#", 2)[0].strip()).toList();
    List<byte[]> keys = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      if (line.matches("\\p{XDigit}{64}")) keys.add(HexFormat.of().parseHex(line));
      else if (line.matches("[A-Za-z0-9+/]{43}=")) keys.add(Base64.getDecoder().decode(line));
      else if (!line.isEmpty())
        throw new IllegalArgumentException("line " + (i + 1) + " of " + file + " is no key. " + FORM);
    }
    if (keys.isEmpty()) throw new IllegalArgumentException(file + " has no key. " + FORM);
    return keys;
  }
}
