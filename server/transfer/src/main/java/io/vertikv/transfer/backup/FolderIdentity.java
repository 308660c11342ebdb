package io.vertikv.transfer.backup;

import io.vertikv.store.bytes.Digest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.concurrent.TimeUnit;

/**
 * Tells a node's data folder from a copy of it, by what a copy does not take along. Inodes may change with a mount, and host names with
 * a container, so the time of birth counts most. A snapshot of a volume has the same files.
 *
 * @param inode of a file that the node never replaces
 * @param birth of that file, in microseconds; 0: the file system does not tell
 * @param place a digest of the machine's name and the folder's path
 */
public record FolderIdentity(long inode, long birth, String place) {
  private static final Path HOST_NAME = Path.of("/proc/sys/kernel/hostname");
  private static final int PLACE_DIGITS = 16;

  /** Blocks. @param file lasts as long as its folder */
  public static FolderIdentity of(Path file) throws IOException {
    BasicFileAttributes times = Files.readAttributes(file, BasicFileAttributes.class);
    boolean isUnix = file.getFileSystem().supportedFileAttributeViews().contains("unix");
    // Java gives the time of the last change where there is no time of birth. A new file has the same two times anyway.
    boolean hasBirth = differ(times) || differ(Files.readAttributes(file.getParent(), BasicFileAttributes.class));
    long birth = hasBirth ? times.creationTime().to(TimeUnit.MICROSECONDS) : 0;
    String place = (Files.isReadable(HOST_NAME) ? Files.readString(HOST_NAME) : "") + file.toRealPath();
    return new FolderIdentity(isUnix ? (Long) Files.getAttribute(file, "unix:ino") : 0, birth,
        Digest.SHA_256.hex(place.getBytes(StandardCharsets.UTF_8)).substring(0, PLACE_DIGITS));
  }

  private static boolean differ(BasicFileAttributes times) {
    return !times.creationTime().equals(times.lastModifiedTime());
  }

  String text() { return inode + "," + birth + "," + place; }

  /** @param recorded the {@link #text} of an earlier start, or any other text */
  boolean isSameAs(String recorded) {
    String[] earlier = recorded.split(",", -1);
    if (earlier.length != 3) return false;
    boolean isSameInode = earlier[0].equals(Long.toString(inode));
    boolean isSamePlace = earlier[2].equals(place);
    if (birth == 0 || earlier[1].equals("0")) return isSameInode || isSamePlace;
    return earlier[1].equals(Long.toString(birth)) || (isSameInode && isSamePlace);
  }
}
