package io.vertikv.transfer.job;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.transfer.backup.BackupManifest;
import io.vertikv.transfer.backup.BackupSet;
import io.vertikv.transfer.backup.BackupStorage;
import io.vertikv.transfer.backup.ClusterSettings;
import io.vertikv.transfer.backup.FolderStorage;
import io.vertikv.transfer.backup.MomentFiles;
import io.vertikv.transfer.copy.CopyRuntime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the files of a backup are cut into pieces. Only their manifest tells their sizes. */
class FileDivisionTest {
  private static final String ID = BackupSet.newId(1, true, "0000000a", CopyRuntime.SYSTEM);

  @TempDir
  private Path folder;

  private MomentFiles files(int count, int perSeries, long mebibytes) throws IOException {
    List<BackupManifest.Part> parts = IntStream.range(0, count).mapToObj(i -> new BackupManifest.Part(
        String.format(Locale.ROOT, "part-%05d-%05d.gz", i / perSeries, i % perSeries), mebibytes << 20, 1, "ab"))
        .toList();
    BackupStorage storage = new FolderStorage(folder);
    new BackupManifest(ID, 1, BackupManifest.Source.UNKNOWN, parts, List.of(), List.of(), ClusterSettings.NONE)
        .writeTo(storage);
    List<String> names = parts.stream().map(part -> ID + "/" + part.name()).toList();
    return MomentFiles.ofSet(new BackupSet(ID, 1, true, "0000000a", 1, 0, names), storage, null);
  }

  @ParameterizedTest
  @CsvSource({"1, 16, 4", "6, 16, 6", "1000, 16, 32", "1, 1, 32"})
  void aPieceOfARestoreEndsBetweenTwoSeriesIfItCan(int perSeries, long mebibytes, long filesPerPiece)
      throws IOException {
    WorkDivision division = new WorkDivision.ByFiles(files(480, perSeries, mebibytes), 480);
    assertEquals(
        LongStream.range(0, 480 / filesPerPiece).mapToObj(i -> JobRanges.of(i * filesPerPiece, (i + 1) * filesPerPiece))
            .toList(),
        division.cut(division.whole(), 1).stream().map(WorkDivision.Piece::range).toList());
  }

  @ParameterizedTest
  @CsvSource({"1, 5", "32, 2"})
  void thePiecesOfAPruneNameEachFileOnce(long mebibytes, int filesPerPiece) throws IOException {
    SetFileRanges division = new SetFileRanges(new TreeMap<>(Map.of(ID, files(77, 1, mebibytes))));
    int next = 0;
    for (WorkDivision.Piece piece : division.cut(division.whole(), 1)) {
      int to = next + filesPerPiece < 77 ? next + filesPerPiece : Integer.MAX_VALUE;
      assertEquals(new SetFileRanges.FileSpan(ID, next, to), SetFileRanges.filesOf(piece.range()));
      next = to;
    }
    assertEquals(Integer.MAX_VALUE, next);
  }
}
