package io.vertikv.transfer.backup;

import io.vertikv.transfer.copy.BackupMarks;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.TimelinePosition;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells apart the histories in one listing of a storage. It reads one manifest of each chain. Blocks; for one thread. */
public final class BackupHistories {
  /** What a cluster writes into the manifest of a full backup. */
  record Naming(String name, SetOrigin.Fork fork) {}

  private final BackupStorage storage;
  private final List<BackupSet> sets;
  /** Only of the chains that name their history. */
  private final Map<String, BackupManifest.Source> ofChain = new HashMap<>();

  /** @param sets all of the storage, oldest first */
  public BackupHistories(BackupStorage storage, List<BackupSet> sets) throws IOException {
    this.storage = storage;
    this.sets = sets;
    for (BackupSet full : RestorePlan.fullOnes(sets).reversed()) {
      if (ofChain.containsKey(full.chain())) continue;
      BackupManifest.Source source = BackupManifest.sourceOf(full, storage);
      if (!source.cluster().isEmpty()) ofChain.put(full.chain(), source);
    }
  }

  public static BackupHistories in(BackupStorage storage) throws IOException {
    return new BackupHistories(storage, BackupSet.allIn(storage));
  }

  List<BackupSet> sets() { return sets; }

  /** Empty: no manifest of the chain names it. */
  private String nameOf(String chain) {
    return ofChain.getOrDefault(chain, BackupManifest.Source.UNKNOWN).cluster();
  }

  private List<String> names() {
    return sets.stream().map(set -> nameOf(set.chain())).filter(name -> !name.isEmpty()).distinct().toList();
  }

  private BackupHistory history(String name, Predicate<BackupSet> belongs) {
    List<BackupSet> own = sets.stream().filter(belongs).toList();
    return new BackupHistory(name, own, own.stream().map(BackupSet::chain).distinct().filter(ofChain::containsKey)
        .map(chain -> ofChain.get(chain).origin()).toList());
  }

  /** Only the chains that have this name. */
  BackupHistory named(String name) {
    return history(name, set -> nameOf(set.chain()).equals(name));
  }

  /** The history of a chain; for a chain that names none, the chain alone. */
  BackupHistory around(String chain) {
    return ofChain.containsKey(chain) ? named(nameOf(chain)) : history("", set -> set.chain().equals(chain));
  }

  /**
   * All sets by their histories. A chain that names none is from before an upgrade, damaged or unfinished. It belongs to the first
   * history if it is older, or if there is no other. Otherwise it may be of any, and is kept apart.
   */
  public List<BackupHistory> all() {
    List<String> names = names();
    if (names.size() < 2) return List.of(history(names.isEmpty() ? "" : names.getFirst(), _ -> true));
    Set<String> older = sets.stream().map(BackupSet::chain).takeWhile(chain -> !ofChain.containsKey(chain))
        .collect(Collectors.toSet());
    return Stream.concat(names.stream(), Stream.of(""))
        .map(name -> history(name,
            set -> name.equals(older.contains(set.chain()) ? names.getFirst() : nameOf(set.chain()))))
        .filter(history -> !history.sets().isEmpty()).toList();
  }

  /** Those of {@link #all} that have a complete set. */
  public List<BackupHistory> restorable() {
    return all().stream().filter(history -> history.lastTs() > 0).toList();
  }

  /** The histories of the cluster and of its copies, the most recent first. */
  List<BackupHistory> of(String cluster) {
    return names().stream().map(this::named).filter(history -> history.isOf(cluster))
        .sorted(Comparator.comparingLong(BackupHistory::lastTs).reversed()).toList();
  }

  /** The history that the running cluster continues. @param cluster its id */
  Optional<BackupHistory> ownOf(ClusterLink link, String cluster) throws IOException {
    for (BackupHistory history : of(cluster)) if (history.continuesIn(link, storage)) return Optional.of(history);
    return Optional.empty();
  }

  /**
   * Whether an unfinished set in the cluster's journal is its own. A copy of the folders has the journal of its original, which may
   * still write that set.
   *
   * @param timeline the branch in which the set was begun
   */
  public boolean isWrittenBy(ClusterLink link, String set, String timeline) throws IOException {
    String cluster = link.checkpointIfAllowed(BackupMarks.CLUSTER);
    if (of(cluster).isEmpty() || TimelinePosition.now(link).timeline().equals(timeline)) return true;
    // The ids of sets sort by their start.
    return ownOf(link, cluster)
        .filter(own -> own.fork().equals(SetOrigin.Fork.NONE) || own.sets().getFirst().id().compareTo(set) <= 0)
        .isPresent();
  }

  /** For a new full backup in a chain. @param cluster its id; empty: not known */
  Naming naming(ClusterLink link, String cluster, String chain) throws IOException {
    if (ofChain.containsKey(chain)) return new Naming(nameOf(chain), around(chain).fork());
    List<BackupHistory> related = of(cluster);
    if (related.isEmpty()) return new Naming(cluster, SetOrigin.Fork.NONE);
    Optional<BackupHistory> own = ownOf(link, cluster);
    if (own.isPresent()) return new Naming(own.get().name(), own.get().fork());
    return new Naming(cluster + BackupHistory.FORK + chain,
        new SetOrigin.Fork(related.getFirst().sharedTs(link, storage), related.getFirst().lastTs()));
  }
}
