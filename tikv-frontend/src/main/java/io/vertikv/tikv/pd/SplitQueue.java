package io.vertikv.tikv.pd;

import io.vertikv.store.loop.Loop;
import io.vertikv.store.proto.ProtoMessage;
import io.vertikv.tikv.call.CallResult;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Asks placement for the splits of all waiting calls together, because a region takes one order at a time, and TiDB sends a call for
 * each new table. The port's memory limits the number of calls. For one loop.
 */
final class SplitQueue {
  private static final long PAUSE_MILLIS = 20;

  private final PdRegions regions;
  private final Loop loop;
  private final Set<ClientSplit> waiting = new LinkedHashSet<>();
  private boolean running;

  SplitQueue(PdRegions regions, Loop loop) {
    this.regions = regions;
    this.loop = loop;
  }

  /** @throws CallEnded if the request is refused */
  void add(ProtoMessage request, Consumer<CallResult> done) {
    waiting.add(new ClientSplit(regions, loop, request, done));
    if (!running) proceed(false);
  }

  /** @param alone asks for only one call, to find out which one is refused */
  private void proceed(boolean alone) {
    running = true;
    ApiRegions now = regions.now();
    List<ClientSplit> asked = new ArrayList<>();
    long bytes = 0;
    for (ClientSplit split : List.copyOf(waiting)) {
      if (split.tryToEnd(now)) {
        waiting.remove(split);
      } else if (!split.missing().isEmpty()) {
        for (byte[] row : split.missing()) bytes += row.length;
        if (asked.isEmpty() || (!alone && bytes <= ClientSplit.KEY_BYTES_IN_ALL_MAX)) asked.add(split);
      }
    }
    if (waiting.isEmpty()) running = false;
    else if (asked.isEmpty()) answered(asked, null);
    else
      regions.cluster().split(asked.stream().flatMap(split -> split.missing().stream()).toList(),
          refusal -> loop.execute(() -> answered(asked, refusal)));
  }

  private void answered(List<ClientSplit> asked, String refusal) {
    if (refusal != null && asked.size() == 1) {
      waiting.remove(asked.getFirst());
      asked.getFirst().refuse(refusal);
    }
    loop.schedule(PAUSE_MILLIS, () -> proceed(refusal != null));
  }
}
