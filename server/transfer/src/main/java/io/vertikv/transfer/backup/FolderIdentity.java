package io.vertikv.transfer.backup;

import io.vertikv.store.bytes.Digest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.concurrent.TimeUnit;

/**
 * Tells a node's data folder from a copy of it, by what a copy does not take along. A folder is the same if its files are, as after
 * a rename or in a new container, or if it lies in the same place, as after an older copy was put back. A snapshot of a volume has
 * the same files.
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
    // Java gives the time of the last change where there is no time of birth.
    long birth = times.creationTime().equals(times.lastModifiedTime())
        ? 0
        : times.creationTime().to(TimeUnit.MICROSECONDS);
    String place = (Files.isReadable(HOST_NAME) ? Files.readString(HOST_NAME) : "") + file.toRealPath();
    return new FolderIdentity(isUnix ? (Long) Files.getAttribute(file, "unix:ino") : 0, birth,
        Digest.SHA_256.hex(place.getBytes(StandardCharsets.UTF_8)).substring(0, PLACE_DIGITS));
  }

  String text() { return inode + "," + birth + "," + place; }

  /** @param recorded the {@link #text} of an earlier start, or any other text */
  boolean isSameAs(String recorded) {
    return areSame(text(), recorded);
  }

  /** Compares two {@linkplain #text texts}. */
  static boolean areSame(String oneText, String otherText) {
    String[] one = oneText.split(",", -1);
    String[] other = otherText.split(",", -1);
    if (one.length != 3 || other.length != 3) return false;
    boolean isSameBirth = one[1].equals("0") || other[1].equals("0") || one[1].equals(other[1]);
    return (one[0].equals(other[0]) && isSameBirth) || one[2].equals(other[2]);
  }
}
