package io.vertikv.transfer.backup;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Which cluster's schedule writes to a storage. After a promotion the old primary may return and still have the schedule, and a restore
 * of the latest moment would then take its stale data. So the new primary leaves an empty file, and the old one stops when it finds it.
 * The highest generation counts. Blocks.
 *
 * <pre>
 * schedule/owner-generation-cluster
 * </pre>
 *
 * @param cluster its id; empty: the storage has no owner
 */
public record StorageOwner(long generation, String cluster) {
  /** Has the files of the schedule, which belong to no backup. */
  public static final String FOLDER = "schedule";

  private static final Pattern NAME = Pattern.compile(FOLDER + "/owner-(\\d{10})-([\\w-]+)");

  /** Reads the present owner. @param plain the storage without its encryption */
  public static StorageOwner of(BackupStorage plain) throws IOException {
    return all(plain).reversed().stream().findFirst().orElse(new StorageOwner(0, ""));
  }

  private static List<StorageOwner> all(BackupStorage plain) throws IOException {
    return plain.list().keySet().stream().map(NAME::matcher).filter(Matcher::matches)
        .map(name -> new StorageOwner(Long.parseLong(name.group(1)), name.group(2))).toList();
  }

  public boolean isOtherThan(String id) { return !cluster.isEmpty() && !cluster.equals(inName(id)); }

  /** Makes a cluster the owner in the place of this one. */
  public void passTo(String id, BackupStorage plain) throws IOException {
    if (cluster.equals(inName(id))) return;
    StorageOwner next = new StorageOwner(generation + 1, inName(id));
    plain.put(next.file(), new byte[0]);
    for (StorageOwner earlier : all(plain)) if (earlier.generation < next.generation) plain.delete(earlier.file());
  }

  /** An administrator can give a cluster any text as its id. */
  static String inName(String id) {
    return id.replaceAll("[^\\w-]", "_");
  }

  private String file() { return String.format(Locale.ROOT, "%s/owner-%010d-%s", FOLDER, generation, cluster); }
}
