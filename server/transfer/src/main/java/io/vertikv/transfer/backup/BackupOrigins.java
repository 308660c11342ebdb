package io.vertikv.transfer.backup;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Tells apart the clusters that have written into one storage, by mistake or because one has replaced the other. */
final class BackupOrigins {
  private BackupOrigins() {}

  /**
   * The sets of each cluster, oldest first. A chain that names no cluster, such as one from before an upgrade, belongs to the next that does, or else
   * to the last.
   */
  static Collection<List<BackupSet>> byCluster(BackupStorage storage, List<BackupSet> all) throws IOException {
    Map<String, String> ofChain = new HashMap<>();
    String next = "";
    for (BackupSet full : RestorePlan.fullOnes(all)) {
      String cluster = named(full, storage);
      if (!cluster.isEmpty()) ofChain.put(full.chain(), next = cluster);
    }
    for (BackupSet set : all.reversed()) {
      ofChain.putIfAbsent(set.chain(), next);
      if (set.full()) next = ofChain.get(set.chain());
    }
    return all.stream()
        .collect(Collectors.groupingBy(set -> ofChain.get(set.chain()), LinkedHashMap::new, Collectors.toList()))
        .values();
  }

  /** Empty: the manifest names no cluster, or is damaged. */
  static String named(BackupSet full, BackupStorage storage) throws IOException {
    try {
      return BackupManifest.of(full, storage).source().cluster();
    } catch (DamagedBackup reportedWhenItIsRead) {
      return "";
    }
  }
}
