package io.vertikv.server.insight;

import static io.vertikv.server.insight.Diagnosis.Severity.CRITICAL;
import static io.vertikv.server.insight.Diagnosis.Severity.WARNING;

import io.vertikv.store.health.StoreCondition;
import java.util.stream.Stream;

/**
 * What the console says of a {@link StoreCondition}.
 *
 * @param predicate continues a sentence that begins with the store
 */
record ConditionAdvice(Diagnosis.Severity severity, String predicate, String action) {

  /** The label may come from a later release. */
  static ConditionAdvice of(String label) {
    return Stream.of(StoreCondition.values()).filter(each -> each.label().equals(label)).findFirst()
        .map(ConditionAdvice::of).orElseGet(() -> new ConditionAdvice(WARNING, "has the condition " + label,
            "Open the console of that node, which runs a later release."));
  }

  private static ConditionAdvice of(StoreCondition condition) {
    return switch (condition) {
      case DISK_STALLED -> new ConditionAdvice(CRITICAL, "has a stalled disk",
          "Check the disk and the kernel's log. Other stores take over its leaders, if there are any. "
              + "Do not restart another node meanwhile.");
      case LOOP_STALLED -> new ConditionAdvice(CRITICAL, "has a stalled event loop",
          "Read the node's log for the stack trace of the blocked thread. Restart the node if this lasts.");
      case NO_TIMESTAMPS -> new ConditionAdvice(CRITICAL, "gets no timestamps",
          "Find the placement leader with `vertikv ctl members`, and check that node and the network to it.");
      case SLOW -> new ConditionAdvice(WARNING, "is much slower than the others",
          "Check its disk, its CPU limit, swapping, its hypervisor and other programs on its machine. "
              + "Its leaders return when it has recovered.");
      case CLOCK_OFFSET -> new ConditionAdvice(WARNING, "has a clock that differs from the cluster's time",
          "Repair the time synchronization of its machine. Meanwhile the node uses the cluster's time.");
      case TIME_UNDECIDED -> new ConditionAdvice(WARNING, "cannot tell which clock is right",
          "Compare the clocks of all machines with a time server, and correct the wrong ones. "
              + "Meanwhile keys may expire early or late.");
      case LINK_DOWN -> new ConditionAdvice(WARNING, "cannot reach another store directly",
          "Check the routes and firewalls between the two nodes. Meanwhile a third node relays their requests.");
      case FAR_FROM_PLACEMENT -> new ConditionAdvice(WARNING, "is far from the placement leader",
          "Each of its writes waits for that round trip. Check the network, or keep the leaders in one zone with a "
              + "placement rule.");
      case REPLICAS_DIFFER -> new ConditionAdvice(CRITICAL, "leads a region whose replicas differ",
          "Run `vertikv ctl check`, and check the disk and memory of the store that it names. Keep your backups.");
      case DATA_ROLLED_BACK -> new ConditionAdvice(WARNING, "has refused a store whose data was rolled back",
          "That node has exited, and its log says how to replace its store. "
              + "Do not restart another node until its replicas are rebuilt.");
      case TIDB_SETUP_MISSING -> new ConditionAdvice(WARNING, "serves a TiDB that is not set up",
          "Run that file at each TiDB server. Until then some queries and CREATE INDEX fail.");
    };
  }
}
