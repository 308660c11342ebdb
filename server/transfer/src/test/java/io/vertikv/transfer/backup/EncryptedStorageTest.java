package io.vertikv.transfer.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.copy.CopyRuntime;
import io.vertikv.transfer.copy.PastReader;
import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Key files, and the bytes of an encrypted storage. */
class EncryptedStorageTest {
  private static final String KEY = "ab".repeat(32);

  @TempDir
  private Path folder;
  @TempDir
  private Path secrets;

  private Path keyFile(String text) throws IOException { return Files.writeString(secrets.resolve("key"), text); }

  private BackupStorage storage(String keys) throws IOException {
    return new EncryptedStorage(new FolderStorage(folder), BackupKeyFile.read(keyFile(keys)));
  }

  private static void backUp(BackupStorage storage, long seconds) throws IOException {
    long ts = Timestamps.of(1000 * seconds, 0);
    String id = BackupSet.newId(ts, true, "aaaaaaaa", CopyRuntime.SYSTEM);
    PartFile file = new PartFile(storage, id, 0, true);
    file.add(new PastReader.Commit(ts, List.of(WriteCommand.of(0, "RAW.SET", "k", "v"))));
    new BackupManifest(id, ts, BackupManifest.Source.UNKNOWN, file.finish(), List.of(), List.of("user alice on"),
        ClusterSettings.NONE).writeTo(storage);
  }

  private List<String> files() throws IOException { return List.copyOf(new FolderStorage(folder).list().keySet()); }

  /** The bytes were made with Python's cryptography, from the description in formats.md. */
  @Test
  void aStoredFileOpens() throws IOException {
    String id = "0000000000000000001-full-aaaaaaaa-bbbbbbbb";
    new FolderStorage(folder).put(id + "-key-a3bbc6fcc1efc2b9/part",
        HexFormat.of().parseHex("01000102030405060708090a0bb6dcde1a86794abdf8ecd97e6140c20f9b2e96bd"));
    assertEquals("text", new String(storage(KEY).get(id + "/part"), StandardCharsets.UTF_8));
  }

  @Test
  void aKeyIsReadAsPeopleSaveIt() throws IOException {
    byte[] key = HexFormat.of().parseHex(KEY);
    String id = BackupKeyFile.read(keyFile(KEY)).getFirst().id();
    for (byte[] saved : List.of(key, Base64.getEncoder().encode(key),
        ("\ufeff# 2027\r\n\r\n " + KEY.toUpperCase(Locale.ROOT) + " # ours\r\n").getBytes(StandardCharsets.UTF_8),
        ("\ufeff" + KEY + "\r\n").getBytes(StandardCharsets.UTF_16LE)))
      assertEquals(id, BackupKeyFile.read(Files.write(secrets.resolve("key"), saved)).getFirst().id());
  }

  @Test
  void everyChangedByteAndEveryCutIsNoticed() throws IOException {
    BackupStorage storage = storage(KEY);
    backUp(storage, 10);
    String name = storage.list().lastKey();
    Path part = folder.resolve(files().getLast());
    byte[] whole = Files.readAllBytes(part);
    for (int i = 0; i < whole.length; i++) {
      byte[] changed = whole.clone();
      changed[i] ^= 1;
      for (byte[] bad : List.of(changed, Arrays.copyOf(whole, i))) {
        Files.write(part, bad);
        assertThrows(DamagedBackup.class, () -> storage.get(name));
      }
    }
  }

  @Test
  void aFileThatIsTooLongIsNoKeyFileThoughItBeginsWithAKey() throws IOException {
    Path file = keyFile(KEY + "\n".repeat(64 << 10));
    String message = assertThrows(IllegalArgumentException.class, () -> BackupKeyFile.read(file)).getMessage();
    assertTrue(message.contains("is too long for a key file"), message);
  }

  @Test
  void aFolderThatOnlyEndsLikeAnEncryptedSetIsIgnored() throws IOException {
    BackupStorage bucket = new WatchedFiles();
    for (String name : List.of("notes-key-0123456789abcdef/file", "notes/file")) bucket.put(name, new byte[1]);
    assertEquals(List.of(), BackupSet.allIn(bucket));
    assertEquals(Map.of(), new EncryptedStorage(bucket, BackupKeyFile.read(keyFile(KEY))).list());
  }

  @Test
  void aBackupIsFoundByTheNameOfItsFolder() throws IOException {
    BackupStorage storage = storage(KEY);
    backUp(storage, 10);
    backUp(storage, 20);
    Report report = new Report(new PrintWriter(Writer.nullWriter()), new PrintWriter(Writer.nullWriter()));
    String name = files().getLast().substring(0, files().getLast().indexOf('/'));
    assertEquals(Timestamps.of(20_000, 0), new BackupMoment(storage, name, Long.MAX_VALUE, report).ts());
  }
}
