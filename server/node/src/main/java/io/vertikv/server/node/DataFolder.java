package io.vertikv.server.node;

import io.vertikv.store.file.AtomicFiles;
import io.vertikv.store.version.Feature;
import io.vertikv.transfer.backup.FolderIdentity;
import io.vertikv.transfer.backup.FolderOrigin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The data folder, held by this process alone. LOCK is locked by the operating system for as long as the process lives
 * (a crash cannot leave it locked) and names the holder; VERSION says which format the folder has, so that a program
 * never touches data that it does not understand.
 */
public final class DataFolder implements AutoCloseable {
  /** The oldest and the newest that this program reads: a folder's format is the cluster version that a program must understand. */
  static final int FORMAT_OLDEST = Feature.OLDEST;
  static final int FORMAT_NEWEST = Feature.NEWEST;

  private static final String LOCK = "LOCK";
  private static final String ORIGIN = "ORIGIN";
  /** A new folder has this format or a later one from its first start on. */
  private static final int FORMAT_WITH_ORIGIN = 32;
  public static final String VERSION = "VERSION";
  private static final String VERSION_DRAFT = "VERSION.new";
  private static final String HEADER = "vertikv data ";
  /** What may lie in a folder that is about to become ours; lost+found is in the root of a fresh disk. */
  private static final Set<String> HARMLESS = Set.of(LOCK, VERSION_DRAFT, "lost+found");

  private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rwx------");
  private static final Logger LOG = LoggerFactory.getLogger(DataFolder.class);
  /**
   * The real paths of the folders that this process holds. Static, because the lock belongs to the process: POSIX releases it
   * when any channel to LOCK is closed, so a second node must be refused before it opens one.
   */
  private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

  private final Path path;
  private final Path realPath;
  private final FileChannel lockFile;

  private DataFolder(Path path, Path realPath, FileChannel lockFile) {
    this.realPath = realPath;
    this.path = path;
    this.lockFile = lockFile;
  }

  /** Makes the folder when it is not there, and takes it. */
  public static DataFolder open(Path folder) {
    Path path = folder.toAbsolutePath().normalize();
    try {
      Files.createDirectories(path);
      Path realPath = path.toRealPath();
      if (!HELD.add(realPath)) throw inUse(path, String.valueOf(ProcessHandle.current().pid()));
      try {
        return new DataFolder(path, realPath, lock(path));
      } catch (IOException | RuntimeException failed) {
        HELD.remove(realPath);
        throw failed;
      }
    } catch (IOException failed) {
      throw FullDiskStart.refused("the data folder " + path + " cannot be used: " + failed, failed);
    }
  }

  public Path path() { return path; }

  @Override
  public void close() throws IOException {
    if (!lockFile.isOpen()) return;
    try {
      lockFile.close();
    } finally {
      HELD.remove(realPath);
    }
  }

  private static StartRefused inUse(Path path, String process) {
    return new StartRefused("the data folder " + path + " is in use by process " + process
        + ": stop that one, or choose another folder with --data");
  }

  private static FileChannel lock(Path path) throws IOException {
    FileChannel lockFile = FileChannel.open(path.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.READ,
        StandardOpenOption.WRITE);
    boolean taken = false;
    try {
      if (!tryLock(lockFile)) throw inUse(path, holder(lockFile));
      DiskReserve.openUp(path);
      writeHolder(lockFile);
      checkVersion(path);
      keepPrivate(path);
      taken = true;
      return lockFile;
    } finally {
      if (!taken) lockFile.close();
    }
  }

  /** Keys and values are for nobody else's eyes. Folders are enough: what lies in them cannot be reached then. */
  private static void keepPrivate(Path path) throws IOException {
    if (!Files.getFileStore(path).supportsFileAttributeView(PosixFileAttributeView.class)) return;
    List<Path> folders = new ArrayList<>(List.of(path));
    try (Stream<Path> entries = Files.list(path)) {
      entries.filter(entry -> Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)).forEach(folders::add);
    }
    for (Path folder : folders) {
      try {
        if (!Files.getPosixFilePermissions(folder).equals(OWNER_ONLY))
          Files.setPosixFilePermissions(folder, OWNER_ONLY);
      } catch (FileSystemException notOurs) {
        // The root of a mounted volume, or lost+found: whoever owns it says who may read it.
        LOG.warn("the permissions of {} cannot be restricted to its owner: {}", folder, notOurs.toString());
      }
    }
  }

  private static boolean tryLock(FileChannel file) throws IOException {
    try {
      return file.tryLock() != null;
    } catch (OverlappingFileLockException heldByThisProcess) {
      return false;
    }
  }

  private static String holder(FileChannel file) throws IOException {
    ByteBuffer text = ByteBuffer.allocate(32);
    file.read(text, 0);
    return StandardCharsets.US_ASCII.decode(text.flip()).toString().strip();
  }

  private static void writeHolder(FileChannel file) throws IOException {
    // Not emptied first: on a full disk somebody else would have its one block.
    byte[] holder = (ProcessHandle.current().pid() + "\n").getBytes(StandardCharsets.US_ASCII);
    file.write(ByteBuffer.wrap(holder), 0);
    file.truncate(holder.length);
  }

  private static void checkVersion(Path path) throws IOException {
    Path version = path.resolve(VERSION);
    if (!Files.exists(version)) {
      refuseForeign(path);
      // What this program makes older ones need not be able to open: there is no data of theirs in it.
      writeVersion(path, FORMAT_NEWEST);
      return;
    }
    int format = format(path);
    if (format < FORMAT_OLDEST || format > FORMAT_NEWEST)
      throw new StartRefused(
          "the data folder " + path + " has format " + format + ", this program reads formats up to " + FORMAT_NEWEST
              + ": use the version that wrote it, or a newer one");
  }

  /** Of a folder that this process holds, before the store raises its format. Blocks. */
  public static FolderOrigin origin(Path path) {
    Path record = path.resolve(ORIGIN);
    try {
      FolderIdentity identity = FolderIdentity.of(path.resolve(LOCK));
      return new FolderOrigin(identity,
          Files.exists(record) ? Files.readString(record, StandardCharsets.ISO_8859_1) : "",
          format(path) < FORMAT_WITH_ORIGIN ? madeMillis(path, identity) : 0,
          text -> AtomicFiles.replace(record, text.getBytes(StandardCharsets.US_ASCII)));
    } catch (IOException failed) {
      throw new UncheckedIOException("the attributes of " + path + " cannot be read", failed);
    }
  }

  /** A time in the future would let the folder count as copied after backups that are yet to come. */
  private static long madeMillis(Path path, FolderIdentity identity) throws IOException {
    long millis = identity.birth() != 0
        ? TimeUnit.MICROSECONDS.toMillis(identity.birth())
        : changedMillis(path.resolve(VERSION));
    return Math.clamp(millis, 0, System.currentTimeMillis());
  }

  /** No copy can keep the time at which a file's inode has last changed. 0: the file system does not tell. */
  private static long changedMillis(Path file) throws IOException {
    if (!file.getFileSystem().supportedFileAttributeViews().contains("unix")) return 0;
    return ((FileTime) Files.getAttribute(file, "unix:ctime")).toMillis();
  }

  /** What a program must understand to open the folder. Blocks. */
  public static int format(Path path) throws IOException {
    Path version = path.resolve(VERSION);
    String text = Files.readString(version, StandardCharsets.US_ASCII).strip();
    if (!text.matches(HEADER + "[0-9]{1,9}"))
      throw new StartRefused(
          "the data folder " + path + " has a VERSION file that VertiKV did not write: \"" + text + "\"");
    return Integer.parseInt(text.substring(HEADER.length()));
  }

  /** Older programs refuse the folder from now on. Returns when that is on disk. Blocks. */
  public static void refuseOlder(Path path, int format) {
    try {
      if (format(path) < format) writeVersion(path, format);
    } catch (IOException failed) {
      throw new UncheckedIOException("the format of " + path + " cannot be written", failed);
    }
  }

  /** A slip in --data must not scatter database files over somebody's home folder. */
  private static void refuseForeign(Path path) throws IOException {
    try (Stream<Path> entries = Files.list(path)) {
      List<String> foreign = entries.map(entry -> entry.getFileName().toString())
          .filter(name -> !HARMLESS.contains(name)).sorted()
          .limit(3).toList();
      if (!foreign.isEmpty())
        throw new StartRefused("the folder " + path + " is not a VertiKV data folder and not empty (it has "
            + String.join(", ", foreign) + "): choose another with --data");
    }
  }

  /** Written aside, synced and renamed, so that a crash leaves all of it or nothing. */
  private static void writeVersion(Path path, int format) throws IOException {
    Path draft = path.resolve(VERSION_DRAFT);
    Files.writeString(draft, HEADER + format + "\n", StandardCharsets.US_ASCII);
    AtomicFiles.sync(draft);
    AtomicFiles.publish(draft, path.resolve(VERSION));
  }
}
