package io.vertikv.transfer.backup;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.transfer.copy.CopyRuntime;
import io.vertikv.transfer.copy.TimelinePosition;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One folder of a storage, as the names of its files tell it: all data at one timestamp, or the commits between two. It is complete when it has its
 * manifest, which is written last. Sets of one <em>chain</em> are of one history, and of one retention lease.
 *
 * <pre>
 * from-kind-chain-random/  part-*.gz  manifest-until.json
 * </pre>
 *
 * @param untilTs 0: it is not complete
 */
public record BackupSet(String id, long fromTs, boolean full, String chain, long untilTs, long bytes,
    List<String> files) {
  private static final Pattern ID = Pattern.compile("([0-8]\\d{18})-(full|changes)-(\\p{XDigit}{8})-\\p{XDigit}{8}");
  private static final Pattern MANIFEST = Pattern.compile(".*/manifest-([0-8]\\d{18})\\.json");

  static boolean isId(String name) { return ID.matcher(name).matches(); }

  static String newChain(CopyRuntime runtime) { return HexFormat.of().toHexDigits(runtime.random().nextInt()); }

  public static String newId(long fromTs, boolean full, String chain, CopyRuntime runtime) {
    return String.format(Locale.ROOT, "%019d-%s-%s-%s", fromTs, full ? "full" : "changes", chain, newChain(runtime));
  }

  public static String manifestName(String id, long untilTs) {
    return String.format(Locale.ROOT, "%s/manifest-%019d.json", id, untilTs);
  }

  /** Oldest first. Other files are ignored. @throws IOException also if a set needs a key that was not given */
  public static List<BackupSet> allIn(BackupStorage storage) throws IOException {
    NavigableMap<String, Long> listed = storage.list();
    Map<String, List<String>> byId = listed.keySet().stream().filter(name -> name.contains("/"))
        .collect(
            Collectors.groupingBy(name -> name.substring(0, name.indexOf('/')), TreeMap::new, Collectors.toList()));
    if (byId.keySet().stream().anyMatch(EncryptedStorage::isFolder))
      throw new IOException(storage + " has encrypted backups; see --encryption-key-file");
    List<BackupSet> sets = new ArrayList<>();
    byId.forEach((id, files) -> {
      Matcher parts = ID.matcher(id);
      if (!parts.matches()) return;
      long untilTs = files.stream().map(MANIFEST::matcher).filter(Matcher::matches)
          .mapToLong(name -> Long.parseLong(name.group(1))).max().orElse(0);
      sets.add(new BackupSet(id, Long.parseLong(parts.group(1)), parts.group(2).equals("full"), parts.group(3), untilTs,
          files.stream().mapToLong(listed::get).sum(), files));
    });
    return sets;
  }

  /** The same for commands that only read or delete: to them an empty storage is a mistyped one. */
  public static List<BackupSet> atLeastOneIn(BackupStorage storage) throws IOException {
    List<BackupSet> all = allIn(storage);
    if (all.isEmpty()) throw new IOException("there are no backups in " + storage);
    return all;
  }

  public boolean isComplete() { return untilTs != 0; }

  /** Of a complete set. The timeline of a damaged one is not known. Blocks. */
  TimelinePosition endIn(BackupStorage storage) throws IOException {
    return new TimelinePosition(untilTs, BackupManifest.sourceOf(this, storage).timeline());
  }

  /** Whether a complete set has lost its manifest since the listing, which is how a prune begins to delete it. Blocks. */
  boolean isGoneFrom(BackupStorage storage) throws IOException {
    return !storage.list().containsKey(manifestName(id, untilTs));
  }

  /** The name of the lease that keeps a chain's changes. */
  public static String lease(String chain) {
    return "backup-" + chain;
  }

  /** The chain that a set's id names. */
  public static String chainOf(String id) {
    return id.split("-", -1)[2];
  }

  public static Instant time(long ts) { return Instant.ofEpochMilli(Timestamps.millis(ts)); }
}
