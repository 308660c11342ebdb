package io.vertikv.transfer.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.rdb.KeyPart;
import io.vertikv.redis.rdb.RdbPayload;
import io.vertikv.redis.rdb.RdbValue;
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
}
