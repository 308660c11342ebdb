package io.vertikv.resp.admin.copy;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.change.RegionTask;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.loop.LoopPromise;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The reply of RETENTION LIST below cluster version 25: every lease that any region holds. CREATE and DROP change each region on its own, so a failure can leave a lease
 * in only some regions, where it still takes disk space.
 *
 * <p>A lease is shown as its leftmost region has it. Commands begin at the left, so that region has seen the latest CREATE or RENEW.
 */
final class LeaseListing {
  private static final int NAME_AT = 1;

  /** A lease's fields, and the number of regions that hold it. */
  private record Held(List<RespReply> fields, int regions) {}

  private final Map<Bytes, Held> leases = new LinkedHashMap<>();
  private int regions;

  static LoopPromise<RespReply, RespReply> answer(RegionTour tour) {
    LeaseListing listing = new LeaseListing();
    return tour.all(() -> 0, new RegionTask.ListLeases(), (ofRegion, _) -> listing.add(ofRegion))
        .map(_ -> listing.reply());
  }

  /** Takes the answer of the next region from the left. */
  void add(RespReply ofRegion) {
    regions++;
    for (RespReply lease : ((RespReply.Array) ofRegion).items()) {
      List<RespReply> fields = ((RespReply.MapOf) lease).flat();
      RespReply.Bulk name = (RespReply.Bulk) fields.get(NAME_AT);
      leases.merge(Bytes.of(Arrays.copyOfRange(name.array(), name.offset(), name.offset() + name.length())),
          new Held(fields, 1),
          (left, _) -> new Held(left.fields, left.regions + 1));
    }
  }

  RespReply reply() { return RespReply.array(leases.values().stream().map(this::shown).toList()); }

  private RespReply shown(Held lease) {
    List<RespReply> fields = new ArrayList<>(lease.fields);
    if (lease.regions < regions)
      fields.addAll(List.of(RespReply.bulk(RegionTask.ListLeases.MISSING), RespReply.integer(regions - lease.regions)));
    return RespReply.map(fields);
  }
}
