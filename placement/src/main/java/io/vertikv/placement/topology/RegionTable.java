package io.vertikv.placement.topology;

import io.vertikv.placement.report.PeerRole;
import io.vertikv.placement.report.RegionDescriptor;
import io.vertikv.placement.report.RegionPeer;
import io.vertikv.placement.report.RegionReport;
import io.vertikv.placement.report.RegionSize;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.region.RegionEpoch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * All regions that leaders have spoken of, by id and by range.
 *
 * <p>Whom to believe, when reports overtake each other and old leaders do not know that they are:
 *
 * <ul>
 * <li>Of one region, a report with a lesser version, a lesser conf version or a lesser term than the known is stale. (A
 * new leader in a higher term has, or will soon have, everything that an old one has committed.)
 * <li>Of two regions that overlap, one must have come from the other by a split or a merge, which raise the version: the one
 * with the higher version is the newer. A report that overlaps a region of a higher version is stale; one that does not takes
 * the place of all that it overlaps. Children of a split may so be heard of before their parent, and in any order.
 * </ul>
 *
 * <p>Ranges that nobody has reported stay empty: there are no gaps to fill here, only leaders to wait for.
 */
public final class RegionTable {
  /** More regions are too many for one store to lead, and to visit for one decision. */
  private static final int SLOT_REGIONS_MAX = 256;

  private final RegionSlots slots;
  private final StoreTable stores;
  private final RegionsById byId = new RegionsById();
  private final TreeMap<Bytes, RegionEntry> byStart = new TreeMap<>();
  private final RouteLog routeLog = new RouteLog();
  /** Pairs of regions of which one ends where the other starts. */
  private int adjacentPairs;
  private long bytes;
  private long keys;
  private int unmeasured;
  private long visits;

  public RegionTable(StoreTable stores, RegionSlots slots) {
    this.stores = stores;
    this.slots = slots;
  }

  /** @param queryCostBytes what a command adds to a load */
  public ReportOutcome admit(RegionReport report, long queryCostBytes, long now) {
    RegionDescriptor said = report.region();
    RegionEntry known = byId.get(said.id());
    if (known != null && stale(report, known)) return new ReportOutcome.Stale(known.region);
    if (known != null && known.region.equals(said)) return refresh(known, report, queryCostBytes, now);
    List<RegionEntry> beneath = known != null && sameRange(known.region, said) ? List.of() : beneath(said);
    for (RegionEntry other : beneath) {
      if (other.epoch().version() > said.epoch().version()) return new ReportOutcome.Stale(other.region);
    }
    beneath.forEach(this::remove);
    RegionEntry entry = known == null ? new RegionEntry(report, now) : replace(known, report, now);
    beneath.forEach(entry::inherit);
    entry.takeLoad(report.flow(), queryCostBytes);
    byId.put(entry);
    routeLog.changed(entry);
    link(entry);
    count(entry, 1, now);
    return new ReportOutcome.Accepted(entry, true, beneath);
  }

  private static boolean stale(RegionReport report, RegionEntry known) {
    RegionEpoch said = report.region().epoch();
    return report.leader().term() < known.term || said.version() < known.epoch().version()
        || said.confVersion() < known.epoch().confVersion();
  }

  private static boolean sameRange(RegionDescriptor a, RegionDescriptor b) {
    return a.start().equals(b.start()) && a.end().equals(b.end());
  }

  /** The common case, and the one that must cost little: the same region under the same leader, with other figures. */
  private ReportOutcome refresh(RegionEntry known, RegionReport report, long queryCostBytes, long now) {
    boolean changed = known.leader().id() != report.leader().peer();
    if (changed || known.term != report.leader().term()) routeLog.changed(known);
    boolean recount = changed || !known.health.good() || !report.health().good() || !known.isMeasured();
    if (recount) count(known, -1, now);
    long bytesBefore = known.bytes;
    long keysBefore = known.keys;
    long readBefore = known.readLoad;
    long writeBefore = known.writeLoad;
    known.take(report, now);
    known.takeLoad(report.flow(), queryCostBytes);
    if (recount) {
      count(known, 1, now);
    } else {
      keys += known.keys - keysBefore;
      adjust(known, known.bytes - bytesBefore, known.readLoad - readBefore, known.writeLoad - writeBefore);
    }
    return new ReportOutcome.Accepted(known, changed, List.of());
  }

  private void adjust(RegionEntry entry, long moreBytes, long moreRead, long moreWrite) {
    bytes += moreBytes;
    boolean wasLoaded = entry.load() > moreRead + moreWrite;
    List<RegionPeer> peers = entry.region.peers().list();
    for (int i = 0; i < peers.size(); i++) {
      StoreEntry store = stores.get(peers.get(i).store());
      store.bytes += moreBytes;
      if (wasLoaded && entry.load() == 0) store.loaded.remove(entry);
      if (!wasLoaded && entry.load() > 0) store.loaded.put(entry);
      store.peerWriteLoad += moreWrite;
      if (i != entry.leaderPosition) continue;
      store.leaderReadLoad += moreRead;
      store.leaderWriteLoad += moreWrite;
    }
  }

  private RegionEntry replace(RegionEntry known, RegionReport report, long now) {
    count(known, -1, now);
    if (!report.region().covers(known.region)) known.wasSplit(now);
    if (!sameRange(known.region, report.region())) known.forgetSize();
    unlink(known);
    known.region = report.region();
    known.slots = new int[known.region.peers().size()];
    known.take(report, now);
    return known;
  }

  /** Everything else whose range overlaps. */
  private List<RegionEntry> beneath(RegionDescriptor region) {
    List<RegionEntry> found = new ArrayList<>();
    overlapping(region.start(), region.end(), entry -> {
      if (entry.id() != region.id()) found.add(entry);
    });
    return found;
  }

  private void remove(RegionEntry entry) {
    count(entry, -1, entry.heardMillis);
    byId.remove(entry);
    routeLog.remove(entry);
    unlink(entry);
  }

  private void link(RegionEntry entry) {
    byStart.put(entry.region.start(), entry);
    adjacentPairs += neighbours(entry);
  }

  private void unlink(RegionEntry entry) {
    adjacentPairs -= neighbours(entry);
    byStart.remove(entry.region.start());
  }

  private int neighbours(RegionEntry entry) { return (before(entry) == null ? 0 : 1) + (after(entry) == null ? 0 : 1); }

  /** Adds the region to the sums of its stores, or takes it out. */
  private void count(RegionEntry entry, int sign, long now) {
    bytes += sign * entry.bytes;
    keys += sign * entry.keys;
    if (!entry.isMeasured()) unmeasured += sign;
    List<RegionPeer> peers = entry.region.peers().list();
    for (int i = 0; i < peers.size(); i++) {
      StoreEntry store = stores.named(peers.get(i).store(), now);
      boolean leads = i == entry.leaderPosition;
      RegionBag bag = leads ? store.leaders : store.followers;
      if (sign > 0) bag.put(entry, i);
      else bag.remove(entry, i);
      store.bytes += sign * entry.bytes;
      store.peerWriteLoad += sign * entry.writeLoad;
      if (sign < 0) store.loaded.remove(entry);
      else if (entry.load() > 0) store.loaded.put(entry);
      if (!entry.health.good(peers.get(i).id())) countUnhealthy(entry, peers.get(i), store, sign);
      if (!leads) continue;
      store.leaderReadLoad += sign * entry.readLoad;
      store.leaderWriteLoad += sign * entry.writeLoad;
    }
  }

  private static void countUnhealthy(RegionEntry entry, RegionPeer peer, StoreEntry store, int sign) {
    store.pendingPeers += sign;
    if (entry.health.down().contains(peer.id())) store.brokenPeers += sign;
    if (sign < 0) store.laggingVoters.remove(entry);
    else if (peer.role() != PeerRole.LEARNER && entry.health.pending().contains(peer.id()))
      store.laggingVoters.add(entry);
  }

  public int size() { return byId.size(); }

  public RouteLog routeLog() { return routeLog; }

  /** The size of all regions, each counted once. */
  public RegionSize total() {
    return new RegionSize(bytes, keys);
  }

  /** The regions that {@link #total} lacks. */
  public int unmeasured() { return unmeasured; }

  /** How often a region has been looked up here or in a store's bag. Work that grows with the cluster shows in this number. */
  public long visits() {
    return visits + stores.members().stream().mapToLong(store -> store.leaders.visits + store.followers.visits).sum();
  }

  private RegionEntry visit(RegionEntry entry) {
    visits++;
    return entry;
  }

  /** See {@link RegionSlots#of}. */
  public int slotOf(RegionEntry region) { return slots.of(region.region); }

  /** The regions of the region's slot, itself included. The region alone if it has no slot, or if the slot has too many regions. */
  public List<RegionEntry> ofSameSlot(RegionEntry region) {
    int slot = slotOf(region);
    if (slot == RegionSlots.NO_SLOT) return List.of(region);
    List<RegionEntry> found = new ArrayList<>(List.of(region));
    for (NavigableMap<Bytes, RegionEntry> side : List.of(byStart.headMap(region.region.start(), false).descendingMap(),
        byStart.tailMap(region.region.start(), false))) {
      for (RegionEntry next : side.values()) {
        if (slotOf(visit(next)) != slot) break;
        if (found.size() == SLOT_REGIONS_MAX) return List.of(region);
        found.add(next);
      }
    }
    return found;
  }

  /** Null when it is not known. */
  public RegionEntry get(long id) {
    return visit(byId.get(id));
  }

  /** The region that contains the key, or null. */
  public RegionEntry at(Bytes key) {
    Map.Entry<Bytes, RegionEntry> floor = byStart.floorEntry(key);
    return floor != null && floor.getValue().region.contains(key) ? visit(floor.getValue()) : null;
  }

  /** Those that overlap the range, in key order; an empty end: to the end of the key space. */
  public void overlapping(Bytes start, Bytes end, Consumer<RegionEntry> each) {
    RegionEntry first = at(start);
    if (first != null) each.accept(first);
    RegionEntry next = startingAfter(start);
    while (next != null && (end.length() == 0 || next.region.start().compareTo(end) < 0)) {
      each.accept(next);
      next = startingAfter(next.region.start());
    }
  }

  /** The first region that starts behind the key, or null. */
  public RegionEntry startingAfter(Bytes key) {
    Map.Entry<Bytes, RegionEntry> higher = byStart.higherEntry(key);
    return higher == null ? null : visit(higher.getValue());
  }

  /** The region that ends where this one starts, or null. */
  public RegionEntry before(RegionEntry region) {
    Map.Entry<Bytes, RegionEntry> lower = byStart.lowerEntry(region.region.start());
    return lower != null && lower.getValue().region.end().equals(region.region.start())
        ? visit(lower.getValue())
        : null;
  }

  /** The region that starts where this one ends, or null. */
  public RegionEntry after(RegionEntry region) {
    return region.region.end().length() == 0 ? null : visit(byStart.get(region.region.end()));
  }

  /** The number of ranges that no store has reported. */
  public int gaps() {
    if (byStart.isEmpty()) return 1;
    boolean gapAtStart = byStart.firstKey().length() > 0;
    boolean gapAtEnd = byStart.lastEntry().getValue().region.end().length() > 0;
    return byStart.size() - 1 - adjacentPairs + (gapAtStart ? 1 : 0) + (gapAtEnd ? 1 : 0);
  }
}
