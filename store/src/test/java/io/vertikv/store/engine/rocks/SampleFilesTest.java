package io.vertikv.store.engine.rocks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Crc;
import io.vertikv.store.bytes.KeyRange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SampleFilesTest {
  private static final long TABLE_BYTES = 2 << 20;
  private static final LiveTable TABLE = table(7, TABLE_BYTES, 90);

  @TempDir
  Path folder;

  private static LiveTable table(long number, long size, long sequence) {
    return new LiveTable("/00000" + number + ".sst", 1, size, new byte[]{'a'}, new byte[]{'z'}, sequence, 0, 0);
  }

  private static BlobSample sample() {
    BlobSample.Builder sample = new BlobSample.Builder();
    sample.add(new byte[]{'b'}, 1, 5, 100_000);
    sample.add(new byte[]{'m', 'm'}, 2, 3, 20_000);
    return sample.build();
  }

  private Path file(long number) { return folder.resolve(SampleFiles.FOLDER).resolve(Long.toString(number)); }

  @Test
  void theNextStartFindsASampleOnlyForTheSameTable() {
    new SampleFiles(folder).write(TABLE, sample());
    SampleFiles restarted = new SampleFiles(folder);
    BlobSample read = restarted.read(TABLE);
    assertEquals(List.of(3L, 120_000L, 20_000L),
        List.of(read.oldestFile(), read.bytes(), read.bytesIn(KeyRange.prefix(new byte[]{'m'}))));
    assertNull(restarted.read(table(7, TABLE_BYTES + 1, 90)));
    assertNull(restarted.read(table(7, TABLE_BYTES, 91)));
  }

  @Test
  void aFileThatIsCutOffOrGoneHoldsNoSample() throws IOException {
    SampleFiles files = new SampleFiles(folder);
    files.write(TABLE, sample());
    byte[] whole = Files.readAllBytes(file(7));
    for (int length = 0; length < whole.length; length++) {
      Files.write(file(7), Arrays.copyOf(whole, length));
      assertNull(files.read(TABLE), length + " bytes");
    }
    Files.delete(file(7));
    assertNull(files.read(TABLE));
  }

  @Test
  void samplesOfTablesThatAreGoneAreDeletedAsSoonAsThatIsPossible() throws IOException {
    SampleFiles files = new SampleFiles(folder);
    files.write(TABLE, sample());
    Path inTheWay = Files.createDirectories(file(8).resolve("in the way"));
    files.write(table(8, TABLE_BYTES, 95), sample());
    files.keepOnly(Set.of(7L));
    Files.delete(inTheWay);
    files.keepOnly(Set.of(7L));
    assertTrue(Files.exists(file(7)));
    assertFalse(Files.exists(file(8)));
  }

  @Test
  void aFileOfALaterVersionHoldsNoSample() throws IOException {
    new SampleFiles(folder).write(TABLE, sample());
    byte[] whole = Files.readAllBytes(file(7));
    byte[] later = Arrays.copyOf(whole, whole.length - Integer.BYTES);
    later[0]++;
    Files.write(file(7), new ByteWriter().raw(later).u32(Crc.of(later)).toByteArray());
    assertNull(new SampleFiles(folder).read(TABLE));
  }
}
