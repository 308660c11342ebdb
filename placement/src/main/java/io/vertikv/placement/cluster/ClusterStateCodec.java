package io.vertikv.placement.cluster;

import io.vertikv.placement.ids.IdWindow;
import io.vertikv.placement.rule.PlacementRule;
import io.vertikv.placement.rule.RuleBook;
import io.vertikv.placement.rule.RuleCodec;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.version.NodeVersion;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The bytes of the state, as kept by a replica and sent in a snapshot; the parts are in {@link StoredRecords}.
 *
 * <pre>
 * version u8 = 7 | ids | count u8 barrier*      version 1: ids | u64
 *   | config version u64 | settings | count u8 level* | count u8 paused scheduler u8*
 *   | count u16 rule* | count u16 store*
 *   | cluster version u16 | count u16 (store u64 | version)*      not in version 2, which is written until the cluster version rises
 *   | name*      one for each store; not in version 3, which is written while no store has a name
 *   | count u32 key*      the pinned boundaries; not in version 4, which is written while there are none
 *   | gateway u8*      one for each store; not in version 5, which is written while no store is a gateway
 *   | grows u8 | hold      not in version 6, which is written while replicas neither grow nor have ever been held
 * hold         number u64 | setting u8 | count u16 (start key | end key | voters u8)*
 * store        id u64 | addresses | labels | life u8 | draining u8
 * </pre>
 */
public final class ClusterStateCodec {
  private static final int VERSION = 7;
  private static final int WITHOUT_HOLD = 6;
  private static final int WITHOUT_GATEWAYS = 5;
  private static final int WITHOUT_PINS = 4;
  private static final int WITHOUT_NAMES = 3;
  private static final int WITHOUT_VERSIONS = 2;
  private static final int WITHOUT_BARRIERS = 1;

  private ClusterStateCodec() {}

  public static byte[] encode(ClusterState state) {
    int version = oldestVersionFor(state);
    ByteWriter out = new ByteWriter(256 + 128 * state.stores().size()).u8(version);
    state.ids().write(out);
    out.u8(state.barriers().size());
    state.barriers().values().forEach(barrier -> StoredRecords.write(barrier, out));
    out.u64(state.config().version());
    StoredRecords.write(state.config().set(), out);
    RuleCodec.words(state.config().labelLevels(), out);
    out.u8(state.config().paused().size());
    state.config().paused().forEach(scheduler -> out.u8(scheduler.code()));
    out.u16(state.rules().rules().size());
    state.rules().rules().forEach(rule -> RuleCodec.write(rule, out));
    out.u16(state.stores().size());
    state.stores().values().forEach(store -> StoredRecords.write(store, out));
    if (version >= WITHOUT_NAMES) write(state.versions(), out);
    if (version >= WITHOUT_PINS) state.stores().values().forEach(store -> out.text(store.name()));
    if (version > WITHOUT_PINS) StoredRecords.keys(state.pins().keys(), out);
    if (version > WITHOUT_GATEWAYS) state.stores().values().forEach(store -> out.u8(store.gateway() ? 1 : 0));
    if (version > WITHOUT_HOLD) write(state.hold(), out.u8(state.grows() ? 1 : 0));
    return out.toByteArray();
  }

  private static int oldestVersionFor(ClusterState state) {
    if (state.grows() || !state.hold().equals(ReplicaHold.NONE)) return VERSION;
    if (state.stores().values().stream().anyMatch(StoreRecord::gateway)) return WITHOUT_HOLD;
    if (!state.pins().keys().isEmpty()) return WITHOUT_GATEWAYS;
    if (state.stores().values().stream().anyMatch(store -> !store.name().isEmpty())) return WITHOUT_PINS;
    return state.versions().equals(Versions.NONE) ? WITHOUT_VERSIONS : WITHOUT_NAMES;
  }

  private static void write(Versions versions, ByteWriter out) {
    out.u16(versions.cluster()).u16(versions.stores().size());
    versions.stores().forEach((store, version) -> StoredRecords.write(version, out.u64(store)));
  }

  private static void write(ReplicaHold hold, ByteWriter out) {
    out.u64(hold.number()).u8(hold.setting()).u16(hold.ranges().size());
    hold.ranges().forEach(range -> out.sized(range.start().array()).sized(range.end().array()).u8(range.voters()));
  }

  private static ReplicaHold hold(ByteReader in) {
    return new ReplicaHold(in.u64(), in.u8(),
        in.list(in.u16(), _ -> new ReplicaHold.Range(Bytes.of(in.sized()), Bytes.of(in.sized()), in.u8())));
  }

  private static Versions versions(ByteReader in) {
    int cluster = in.u16();
    int count = in.u16();
    SortedMap<Long, NodeVersion> stores = new TreeMap<>();
    for (int i = 0; i < count; i++) stores.put(in.u64(), StoredRecords.version(in));
    if (stores.size() != count) throw new MalformedBytes("the version of a store is there twice");
    return new Versions(cluster, stores);
  }

  public static ClusterState decode(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    int version = in.u8();
    if (version < WITHOUT_BARRIERS || version > VERSION)
      throw new MalformedBytes("cluster state of version " + version);
    try {
      IdWindow ids = IdWindow.read(in);
      SortedMap<String, GcBarrier> barriers = version == WITHOUT_BARRIERS ? new TreeMap<>() : barriers(in);
      if (version == WITHOUT_BARRIERS) in.skip(8);
      PlacementConfig config = config(in);
      RuleBook rules = new RuleBook(byKey(in.list(in.u16(), RuleCodec::read), PlacementRule::id, "a rule"));
      SortedMap<Long, StoreRecord> stores = byKey(in.list(in.u16(), StoredRecords::store), StoreRecord::id, "a store");
      Versions versions = version >= WITHOUT_NAMES ? versions(in) : Versions.NONE;
      if (version >= WITHOUT_PINS) stores.replaceAll((id, store) -> store.named(in.text()));
      List<Bytes> pins = version > WITHOUT_PINS ? StoredRecords.keys(in) : List.of();
      if (version > WITHOUT_GATEWAYS) stores.replaceAll((id, store) -> store.asGateway(StoredRecords.flag(in)));
      boolean grows = version > WITHOUT_HOLD && StoredRecords.flag(in);
      ReplicaHold hold = version > WITHOUT_HOLD ? hold(in) : ReplicaHold.NONE;
      in.expectEnd();
      return new ClusterState(ids, stores, config, rules, barriers, versions, PinnedBoundaries.NONE.with(pins, true),
          grows, hold);
    } catch (IllegalArgumentException notAState) {
      throw new MalformedBytes(notAState.getMessage());
    }
  }

  private static SortedMap<String, GcBarrier> barriers(ByteReader in) {
    return byKey(in.list(in.u8(), StoredRecords::barrier), GcBarrier::name, "a barrier");
  }

  private static <K extends Comparable<K>, V> SortedMap<K, V> byKey(List<V> all, Function<V, K> key, String what) {
    SortedMap<K, V> found = new TreeMap<>();
    for (V each : all) found.put(key.apply(each), each);
    if (found.size() != all.size()) throw new MalformedBytes(what + " is there twice");
    return found;
  }

  private static PlacementConfig config(ByteReader in) {
    long version = in.u64();
    Map<PlacementSetting, Long> settings = StoredRecords.settings(in);
    List<String> levels = RuleCodec.words(in);
    int count = in.u8();
    Set<SchedulerName> paused = EnumSet.noneOf(SchedulerName.class);
    for (int i = 0; i < count; i++) paused.add(StoredRecords.scheduler(in.u8()));
    if (paused.size() != count) throw new MalformedBytes("a scheduler is named twice");
    return new PlacementConfig(version, settings, levels, paused);
  }
}
