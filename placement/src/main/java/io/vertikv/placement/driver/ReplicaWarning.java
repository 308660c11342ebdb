package io.vertikv.placement.driver;

import io.vertikv.placement.cluster.ClusterState;
import io.vertikv.placement.cluster.PlacementSetting;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Says that data has, or will soon have, too few copies. The log, {@code ctl}, the console and the metrics show the same
 * warnings.
 *
 * @param text   what is wrong, in sentences
 * @param action what to do about it
 */
public record ReplicaWarning(Kind kind, String text, String action) {
  /** The label is part of metrics and of the HTTP API. */
  public enum Kind {
    /** Replicas are deleted unless the change is undone in time. */
    REPLICAS_LOWERED,
    /** The setting or a rule asks for fewer than three replicas, and the stores would allow more. */
    FEW_REPLICAS,
    /** Regions have fewer replicas than are asked for. */
    REPLICAS_MISSING,
    /** Regions have one working voter, in a cluster of several stores. */
    SINGLE_COPY,
    /** Only one store holds data, which may be intended. */
    SINGLE_STORE;

    public String label() { return name().toLowerCase(Locale.ROOT).replace('_', '-'); }
  }

  static List<ReplicaWarning> of(PlacementQueries cluster) {
    ClusterState record = cluster.record();
    List<ReplicaWarning> all = new ArrayList<>();
    if (record.hold().isActive()) all.add(lowered(record, cluster.removalLeftMillis()));
    int few = cluster.count(RegionCondition.FEW_REPLICAS);
    if (Math.max(record.replicas(), record.hold().setting()) < record.replicasAdvised()) all.add(lowSetting(record));
    else if (few > 0) all.add(lowRule(few, record));
    int missing = cluster.count(RegionCondition.MISSING_PEER);
    if (missing > 0)
      all.add(new ReplicaWarning(Kind.REPLICAS_MISSING,
          regions(missing) + " fewer replicas than the setting `replicas` or a placement rule asks for.",
          "Placement adds them if there are enough stores with room. If there are not, start another node."));
    int single = cluster.count(RegionCondition.SINGLE_COPY);
    if (single > 0 && record.staying() == 1)
      all.add(new ReplicaWarning(Kind.SINGLE_STORE, "One store holds all data, so losing its disk loses the data.",
          "Schedule `vertikv backup`, or run a cluster of three nodes."));
    else if (single > 0)
      all.add(new ReplicaWarning(Kind.SINGLE_COPY,
          regions(single) + " only one working replica, so losing one disk loses data.",
          "`vertikv ctl regions --state single-copy` lists them. Start the nodes that are down, ask for at least "
              + record.replicasAdvised() + " replicas, and keep replica-repair running."));
    return all;
  }

  private static ReplicaWarning lowered(ClusterState record, long leftMillis) {
    int was = record.hold().setting();
    String what = was > 0
        ? "The setting `replicas` was lowered from " + was + " to " + record.replicas() + "."
        : "A change of the placement rules has lowered the number of replicas of some keys.";
    String undo = was > 0
        ? "run `vertikv ctl config set replicas " + was + "`, and restore any rule that was changed,"
        : "restore the rules with `vertikv ctl rules`";
    return new ReplicaWarning(Kind.REPLICAS_LOWERED,
        what + " The surplus copies will be deleted in " + Math.ceilDiv(leftMillis, 1000) + " s.",
        "To keep them, " + undo + " before then. The wait is the setting `"
            + PlacementSetting.REPLICA_REMOVAL_DELAY_MILLIS.label() + "`.");
  }

  private static ReplicaWarning lowSetting(ClusterState record) {
    return new ReplicaWarning(Kind.FEW_REPLICAS,
        "The setting `replicas` is " + record.replicas() + ", although " + record.staying() + " stores could hold data."
            + " One failed node can stop all writes" + (record.replicas() == 1 ? " and lose data." : "."),
        "Run `vertikv ctl config set replicas " + record.replicasAdvised() + "`.");
  }

  private static ReplicaWarning lowRule(int regions, ClusterState record) {
    return new ReplicaWarning(Kind.FEW_REPLICAS,
        regions(regions) + " a placement rule for fewer than " + record.replicasAdvised() + " replicas, although "
            + record.staying() + " stores could hold data.",
        "Find the rule with `vertikv ctl rules`, and set it again with `--replicas " + record.replicasAdvised() + "`.");
  }

  private static String regions(int count) { return count == 1 ? "1 region has" : count + " regions have"; }
}
