package io.vertikv.transfer.backup;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The sets that one cluster has written into a storage, oldest first. Blocks. */
public record OwnBackups(List<BackupSet> sets, int fullOfOthers) {
  /** Unlike {@link BackupOrigins}, this takes only chains that name the cluster, since a schedule deletes without an operator. */
  public static OwnBackups of(String cluster, BackupStorage storage) throws IOException {
    List<BackupSet> all = BackupSet.allIn(storage);
    List<BackupSet> full = RestorePlan.fullOnes(all);
    Set<String> chains = new HashSet<>();
    for (BackupSet set : full)
      if (!chains.contains(set.chain()) && BackupOrigins.named(set, storage).equals(cluster)) chains.add(set.chain());
    return new OwnBackups(all.stream().filter(set -> chains.contains(set.chain())).toList(),
        (int) full.stream().filter(set -> !chains.contains(set.chain())).count());
  }

  /** The complete full backups. */
  public List<BackupSet> full() { return RestorePlan.fullOnes(sets); }
}
