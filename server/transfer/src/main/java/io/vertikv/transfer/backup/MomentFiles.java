package io.vertikv.transfer.backup;

import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.keyspace.OrderedKeySpace;
import io.vertikv.redis.rdb.KeyPart;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.transfer.copy.BulkLoader;
import io.vertikv.transfer.copy.PastReader;
import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * The files of a {@link BackupMoment}, numbered in the order of a restore, so that several processes can each read a range of them.
 * The files of the snapshot come first.
 *
 * <p>A large value continues over several files, and its parts must be stored in order. So a value belongs to the range in which it
 * begins: a reader skips the continuing parts at the start of its range, and reads those that follow its end. Any thread; blocks.
 */
public final class MomentFiles {
  /** @param restored by timestamp: whether a commit of the file belongs to the moment */
  private record StoredFile(BackupSet set, BackupManifest manifest, BackupManifest.Part part, LongPredicate restored) {}

  @FunctionalInterface
  private interface FileSink {
    void accept(int file, PastReader.Commit commit) throws IOException;
  }

  private final BackupStorage storage;
  private final Report report;
  private final List<StoredFile> files = new ArrayList<>();
  private final int snapshotCount;

  MomentFiles(BackupStorage storage, Report report, BackupSet full, BackupManifest manifest) {
    this.storage = storage;
    this.report = report;
    snapshotCount = full.full() ? manifest.parts().size() : 0;
    add(full, manifest, _ -> true);
  }

  /** The files of one complete set alone, which may be a set of changes. @throws DamagedBackup its manifest is, or a file is missing */
  public static MomentFiles ofSet(BackupSet set, BackupStorage storage, Report report) throws IOException {
    return new MomentFiles(storage, report, set, BackupManifest.of(set, storage));
  }

  /** Only before the first reading. */
  void add(BackupSet set, BackupManifest manifest, LongPredicate restored) {
    for (BackupManifest.Part part : manifest.files()) files.add(new StoredFile(set, manifest, part, restored));
  }

  public int count() { return files.size(); }

  public int snapshotCount() { return snapshotCount; }

  /** Of the stored file. */
  public long bytes(int file) {
    return files.get(file).part.bytes();
  }

  /** True if the file may begin within a value. A range that ends before such a file has to read that file too. */
  public boolean mayContinueValue(int file) {
    return file > 0 && file < snapshotCount && !PartFile.beginsSeries(files.get(file).part);
  }

  /** Reads and checks a range of files as a restore would. */
  public BackupContents check(int from, int to, CopyPace pace) throws IOException {
    BackupContents contents = new BackupContents(storage, report);
    read(from, to, pace,
        (file, commit) -> contents.take(files.get(file).set, commit, files.get(file).restored, file < snapshotCount));
    return contents;
  }

  /** {@link #check} for another process: {@code from varint | to varint | has functions u8 | needs}. See {@link #sumOfChecks}. */
  public Bytes checkForSum(int from, int to, CopyPace pace) throws IOException {
    BackupContents contents = check(from, to, pace);
    ByteWriter out = new ByteWriter().varint(from).varint(to).u8(contents.functions().isPresent() ? 1 : 0);
    contents.writeNeeds(out);
    return out.toBytes();
  }

  /** @param checks of {@link #checkForSum}, in the order of their files */
  public BackupContents sumOfChecks(List<Bytes> checks, CopyPace pace) throws IOException {
    BackupContents sum = new BackupContents(storage, report);
    boolean hasFunctions = false;
    for (Bytes check : checks.reversed()) {
      ByteReader in = new ByteReader(check.array());
      int from = (int) in.varint();
      int to = (int) in.varint();
      if (in.u8() != 0 && !hasFunctions) {
        sum.takeFunctionsOf(check(from, to, pace));
        hasFunctions = true;
      }
      sum.addNeeds(in);
    }
    return sum;
  }

  /** Reads a range of files, which authenticates encrypted ones. True: they have rows of a key space that keeps versions. */
  public boolean findVersions(int from, int to, CopyPace pace) throws IOException {
    boolean[] found = {false};
    read(from, to, pace, (file, commit) -> {
      report.progress(() -> "checking the files");
      found[0] |= files.get(file).restored.test(commit.ts()) && commit.commands().stream()
          .anyMatch(each -> KeySpaces.ofCommand(each.name()) instanceof OrderedKeySpace space && space.keepsVersions());
    });
    return found[0];
  }

  /** Gives a range of the snapshot's files to the loader, and returns the number of their keys. */
  public long load(int from, int to, CopyPace pace, BulkLoader loader) throws IOException {
    long[] keys = {0};
    read(from, to, pace, (_, page) -> {
      for (WriteCommand command : page.commands()) {
        loader.add(command);
        if (PartFile.isKey(command)) keys[0]++;
      }
    });
    return keys[0];
  }

  private void read(int from, int to, CopyPace pace, FileSink each) throws IOException {
    boolean[] skips = {true};
    for (int file = from; file < to; file++) {
      skips[0] &= mayContinueValue(file);
      readFile(file, pace, (own, commit) -> {
        int skipped = skips[0] ? continuingParts(commit) : 0;
        skips[0] &= skipped == commit.commands().size();
        each.accept(own, slice(commit, skipped, commit.commands().size()));
      });
    }
    boolean[] continues = {!skips[0]};
    for (int file = to; continues[0] && mayContinueValue(file); file++) {
      readFile(file, pace, (next, commit) -> {
        if (!continues[0]) return;
        int taken = continuingParts(commit);
        continues[0] = taken == commit.commands().size();
        each.accept(next, slice(commit, 0, taken));
      });
    }
  }

  private void readFile(int file, CopyPace pace, FileSink each) throws IOException {
    files.get(file).manifest.read(List.of(files.get(file).part), storage, commit -> {
      each.accept(file, commit);
      pace.pass(commit.commands().stream().mapToLong(WriteCommand::bytes).sum());
    });
  }

  /** How many commands at the start of the page continue a value. */
  private static int continuingParts(PastReader.Commit page) {
    return (int) page.commands().stream()
        .takeWhile(command -> KeyPart.of(command) instanceof KeyPart part && !part.isFirst()).count();
  }

  private static PastReader.Commit slice(PastReader.Commit commit, int from, int to) {
    return new PastReader.Commit(commit.ts(), commit.commands().subList(from, to));
  }
}
