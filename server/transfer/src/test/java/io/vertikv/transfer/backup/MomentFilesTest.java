package io.vertikv.transfer.backup;

import static io.vertikv.transfer.copy.CannedServer.assertFails;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.rdb.KeyPart;
import io.vertikv.redis.rdb.RdbFunctions;
import io.vertikv.redis.rdb.RdbPayload;
import io.vertikv.redis.rdb.RdbValue;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.transfer.copy.CopyRuntime;
import io.vertikv.transfer.copy.PastReader;
import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Several processes read the files of one backup. */
class MomentFilesTest {
  private static final int MIB = 1 << 20;
  private static final String ID = BackupSet.newId(1, true, "0000000a", CopyRuntime.SYSTEM);

  @TempDir
  private Path folder;
  private final SplittableRandom random = new SplittableRandom(1);
  private final Report report = new Report(new PrintWriter(Writer.nullWriter()), new PrintWriter(Writer.nullWriter()));

  private static PastReader.Commit page(String key, long offset, byte[] value) {
    return new PastReader.Commit(1, List.of(new KeyPart(0, key.getBytes(StandardCharsets.UTF_8), offset, 0,
        RdbPayload.encode(new RdbValue.Text(value))).toCommand()));
  }

  private byte[] noise(int bytes) {
    byte[] noise = new byte[bytes];
    random.nextBytes(noise);
    return noise;
  }

  private MomentFiles finish(PartFile file) throws IOException {
    new BackupManifest(ID, 1, BackupManifest.Source.UNKNOWN, file.finish(), List.of(), List.of(), ClusterSettings.NONE)
        .writeTo(new FolderStorage(folder));
    return new BackupMoment(new FolderStorage(folder), null, Long.MAX_VALUE, report).files();
  }

  /** The large value begins in the first file, fills the second, and ends in the third. */
  @Test
  void aValueBelongsToTheRangeInWhichItBegins() throws IOException {
    PartFile file = new PartFile(new FolderStorage(folder), ID, 0, true);
    for (int part = 0; part < 40; part++)
      file.add(page("large", part == 0 ? KeyPart.NEW : part * (long) MIB, new byte[MIB]));
    file.add(page("last", KeyPart.NEW, new byte[MIB]));
    MomentFiles files = finish(file);
    List<Long> mebibytes = new ArrayList<>();
    for (int i = 0; i < files.count(); i++) mebibytes.add(files.check(i, i + 1, _ -> {}).bytes() / MIB);
    assertEquals(List.of(40L, 0L, 1L), mebibytes);
    assertEquals(1, files.check(1, 3, _ -> {}).bytes() / MIB);
    List<Bytes> checks = List.of(files.checkForSum(0, 2, _ -> {}), files.checkForSum(2, 3, _ -> {}));
    BackupContents whole = files.check(0, 3, _ -> {});
    BackupContents sum = files.sumOfChecks(checks, _ -> {});
    assertEquals(List.of(whole.bytes(), whole.wordBytes().amount()), List.of(sum.bytes(), sum.wordBytes().amount()));
  }

  @Test
  void noiseIsStoredAsItIsAndTheRestOfItsFileIsCompressed() throws IOException {
    PartFile file = new PartFile(new FolderStorage(folder), ID, 0, true);
    // Deflate would save about 7 % of this, for most of a backup's processor time.
    byte[] nearlyNoise = new byte[MIB];
    for (int i = 0; i < MIB; i++) nearlyNoise[i] = (byte) random.nextInt(170);
    for (byte[] value : List.of(new byte[MIB], nearlyNoise, new byte[MIB], noise(MIB)))
      file.add(page("k" + random.nextInt(), KeyPart.NEW, value));
    MomentFiles files = finish(file);
    assertTrue(files.bytes(0) > 2L * MIB && files.bytes(0) < 2.1 * MIB, files.bytes(0) + " bytes");
    assertEquals(4, files.check(0, 1, _ -> {}).bytes() / MIB);
  }

  /** The files are of one series. */
  private MomentFiles filesOf(List<List<PastReader.Commit>> pagesOfFiles) throws IOException {
    FolderStorage storage = new FolderStorage(folder);
    List<BackupManifest.Part> parts = new ArrayList<>();
    for (List<PastReader.Commit> pages : pagesOfFiles) {
      PartFile file = new PartFile(storage, ID, 0, true);
      for (PastReader.Commit page : pages) file.add(page);
      BackupManifest.Part part = file.finish().getFirst();
      String name = "part-00001-0000" + parts.size() + ".gz";
      storage.put(ID + "/" + name, storage.get(ID + "/" + part.name()));
      parts.add(new BackupManifest.Part(name, part.bytes(), part.count(), part.sha256()));
    }
    new BackupManifest(ID, 1, BackupManifest.Source.UNKNOWN, parts, List.of(), List.of(), ClusterSettings.NONE)
        .writeTo(storage);
    return new BackupMoment(storage, null, Long.MAX_VALUE, report).files();
  }

  private static PastReader.Commit command(Object... words) {
    return new PastReader.Commit(1, List.of(WriteCommand.of(WriteCommand.NO_DATABASE, words)));
  }

  @Test
  void aRangeTakesNothingAfterTheEndOfItsLastValue() throws IOException {
    MomentFiles files = filesOf(List.of(List.of(page("a", KeyPart.NEW, new byte[1])),
        List.of(page("a", 1, new byte[1]), command("RAW.SET", "k", "v"), page("b", KeyPart.NEW, new byte[1]),
            page("b", 1, new byte[1]))));
    assertEquals(files.check(0, 2, _ -> {}).bytes(),
        files.check(0, 1, _ -> {}).bytes() + files.check(1, 2, _ -> {}).bytes());
  }

  @Test
  void theFunctionsOfTheLastRangeThatHasAnyCount() throws IOException {
    byte[] last = RdbFunctions.encode(List.of(new byte[2]));
    MomentFiles files = filesOf(
        List.of(List.of(command("FUNCTION", "RESTORE", RdbFunctions.encode(List.of()), "FLUSH")),
            List.of(command("FUNCTION", "RESTORE", last, "FLUSH")), List.of(command("FUNCTION", "FLUSH"))));
    List<Bytes> checks = new ArrayList<>();
    for (int i = 0; i < files.count(); i++) checks.add(files.checkForSum(i, i + 1, _ -> {}));
    assertArrayEquals(last, files.sumOfChecks(checks, _ -> {}).functions().orElseThrow().words().get(2));
  }

  @Test
  void onlyAChangeMayContinueAValueThatHasNotBegun() throws IOException {
    BackupSet set = new BackupSet(ID, 1, true, "0000000a", 1, 0, List.of());
    PastReader.Commit rest = page("a", 1, new byte[1]);
    new BackupContents(null, report).take(set, rest, _ -> true, false);
    assertFails("continues a value that has not begun",
        () -> new BackupContents(null, report).take(set, rest, _ -> true, true));
  }

  @ParameterizedTest
  @CsvSource({"COPY a b, 2", "COPY a b REPLACE, 2", "COPY a b DB 5 REPLACE, 5"})
  void aCopyWritesToItsOwnDatabaseUnlessItNamesAnother(String line, int db) {
    assertEquals(db, BackupContents.targetDatabase(WriteCommand.of(2, List.of(line.split(" ", -1)))));
  }
}
