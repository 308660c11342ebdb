package io.vertikv.server.insight;

import static io.vertikv.server.insight.Diagnosis.Severity.WARNING;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Says that clients wait for admission, whose connections those are, which resource is the limit, and whether more nodes would help. */
final class LimitDiagnosis {
  /** The field of a pulse with the connections that have waited at two looks in a row, by user. */
  static final String WAITING = "waitingByUser";
  private static final int BUSY_PERCENT_MIN = 70;
  /** A loop that waits for a processor is late without being busy. */
  private static final int LAG_MILLIS_MIN = 5;
  private static final int SYNC_MILLIS_MIN = 20;

  private record Limit(String resource, String action, List<Long> stores) {}

  private final SortedMap<Long, NodePulse> nodes;

  private LimitDiagnosis(SortedMap<Long, NodePulse> nodes) { this.nodes = nodes; }

  static Optional<Diagnosis.Symptom> of(SortedMap<Long, NodePulse> nodes) {
    Map<String, Long> byUser = new TreeMap<>();
    for (NodePulse node : nodes.values())
      node.json().getJsonObject(WAITING, new JsonObject())
          .forEach(user -> byUser.merge(user.getKey(), ((Number) user.getValue()).longValue(), Long::sum));
    long waiting = byUser.values().stream().mapToLong(Long::longValue).sum();
    return byUser.entrySet().stream().max(Map.Entry.comparingByValue()).map(most -> {
      Limit limit = new LimitDiagnosis(nodes).findLimit();
      return new Diagnosis.Symptom("at-limit", WARNING,
          "The cluster is at its limit. Waiting connections: " + waiting + ", and " + most.getValue()
              + " of them belong to the user " + most.getKey() + ". " + limit.resource,
          limit.action, limit.stores, "clients");
    });
  }

  /** A slow disk can keep loops waiting but not busy, so the disks come first. */
  private Limit findLimit() {
    List<Long> slow = storesWith(node -> node.number("stalled") > 0 || node.number("syncMillis") >= SYNC_MILLIS_MIN
        || EngineReport.of(node).filter(EngineDiagnosis::waitsForDisk).isPresent());
    if (!slow.isEmpty())
      return new Limit("The limit is the disk of " + names(slow) + ".",
          "Use faster disks. More nodes help once there are more stores than replicas.", slow);
    List<Long> busy = storesWith(node -> node.number("busyPercent") >= BUSY_PERCENT_MIN);
    List<Long> lagging = storesWith(node -> node.number("lagMillis") >= LAG_MILLIS_MIN);
    if (busy.isEmpty() && !lagging.isEmpty())
      return new Limit("The limit is the processors of " + names(lagging) + ", which other threads or programs share.",
          "Check the CPU limit and the other programs on those machines, or add processors or nodes.", lagging);
    if (busy.isEmpty())
      return new Limit("No event loop and no disk is busy.",
          "Look for transactions on the same keys, and for slow queries. "
              + "More nodes do not help transactions that wait for each other.",
          List.of());
    if (storesWith(node -> node.number("meanBusyPercent") >= BUSY_PERCENT_MIN).isEmpty())
      return new Limit("The limit is a single event loop of " + names(busy) + ".",
          "More nodes do not help a hot key. Find it under Hot keys, and divide it or cache it in the clients.", busy);
    return new Limit("The limit is the processors of " + names(busy) + ".", 2 * busy.size() > nodes.size()
        ? "Add processors or nodes."
        : "The other stores have time, and placement moves leaders to them unless a rule prevents that.",
        busy);
  }

  private List<Long> storesWith(Predicate<NodePulse> test) {
    return nodes.keySet().stream().filter(store -> test.test(nodes.get(store))).toList();
  }

  private static String names(List<Long> stores) {
    return stores.stream().map(String::valueOf)
        .collect(Collectors.joining(", ", stores.size() == 1 ? "store " : "stores ", ""));
  }
}
