package io.vertikv.placement.driver;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.Versions;
import io.vertikv.placement.operator.Operator;
import io.vertikv.placement.operator.Step;
import io.vertikv.placement.scheduler.ClusterView;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.store.bytes.Bytes;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;

/** Pins the boundaries of manual splits whose keys the region's leader chooses, once the new regions have reported them. */
final class ManualSplits {
  /** Parts that are never made are forgotten, the oldest first. */
  private static final int PARTS_MAX = 1024;

  private final SequencedSet<Long> parts = new LinkedHashSet<>();

  void started(Operator operator) {
    if (!(operator.steps().getFirst() instanceof Step.Split split) || !split.keys().isEmpty()) return;
    for (Step.Part part : split.parts()) parts.add(part.region());
    while (parts.size() > PARTS_MAX) parts.removeFirst();
  }

  /** Asks again until the record has the boundaries. A boundary that would be refused for the limit of pins waits for room. */
  List<ClusterCommand> wishes(ClusterView view) {
    if (view.record().versions().cluster() < Versions.MERGES) parts.clear();
    if (parts.isEmpty()) return List.of();
    long freeBytes = view.record().pins().freeBytes();
    List<Bytes> keys = new ArrayList<>();
    for (Iterator<Long> each = parts.iterator(); each.hasNext();) {
      RegionEntry part = view.regions().get(each.next());
      if (part == null) continue;
      Bytes key = part.region().start();
      if (view.record().pins().contains(key)) {
        each.remove();
      } else if (key.length() <= freeBytes) {
        keys.add(key);
        freeBytes -= key.length();
      }
    }
    return keys.isEmpty() ? List.of() : List.of(new ClusterCommand.PinBoundaries(keys, true));
  }
}
