package io.vertikv.placement.cluster;

import io.vertikv.placement.rule.StoreLabels;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.version.NodeVersion;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The parts that commands and state have in common. Text has a varint length before it.
 *
 * <pre>
 * addresses    store | admin | resp
 * settings     count u8 | (code u16, value varint)*      ascending
 * barrier      name | timestamp u64 | until ms u64
 * version      newest cluster version u16 | program
 * </pre>
 */
final class StoredRecords {
  private StoredRecords() {}

  static void write(StoreAddresses addresses, ByteWriter out) {
    out.text(addresses.store()).text(addresses.admin()).text(addresses.resp());
  }

  static StoreAddresses addresses(ByteReader in) { return new StoreAddresses(in.text(), in.text(), in.text()); }

  static void write(StoreRecord store, ByteWriter out) {
    write(store.addresses(), out.u64(store.id()));
    store.labels().write(out);
    out.u8(store.life().code()).u8(store.draining() ? 1 : 0);
  }

  static StoreRecord store(ByteReader in) {
    return new StoreRecord(in.u64(), "", addresses(in), StoreLabels.read(in), life(in.u8()), flag(in), false);
  }

  static ByteWriter write(GcBarrier barrier, ByteWriter out) {
    return out.text(barrier.name()).u64(barrier.ts()).u64(barrier.untilMillis());
  }

  static GcBarrier barrier(ByteReader in) { return new GcBarrier(in.text(), in.u64(), in.u64()); }

  static void write(NodeVersion version, ByteWriter out) { out.u16(version.newest()).text(version.program()); }

  static NodeVersion version(ByteReader in) {
    int newest = in.u16();
    return new NodeVersion(in.text(), newest);
  }

  static SortedSet<Long> ids(ByteReader in) {
    int count = in.u16();
    SortedSet<Long> ids = new TreeSet<>(in.list(count, ByteReader::u64));
    if (ids.size() != count) throw new MalformedBytes("an id is there twice");
    return ids;
  }

  static void write(Map<PlacementSetting, Long> settings, ByteWriter out) {
    Map<Integer, Long> byCode = new TreeMap<>();
    settings.forEach((setting, value) -> byCode.put(setting.code(), value));
    out.u8(byCode.size());
    byCode.forEach((code, value) -> out.u16(code).varint(value));
  }

  static Map<PlacementSetting, Long> settings(ByteReader in) {
    int count = in.u8();
    Map<PlacementSetting, Long> settings = new EnumMap<>(PlacementSetting.class);
    for (int i = 0; i < count; i++) settings.put(setting(in.u16()), in.varint());
    if (settings.size() != count) throw new MalformedBytes("a setting is named twice");
    return settings;
  }

  static StoreLife life(int code) {
    for (StoreLife life : StoreLife.values()) if (life.code() == code) return life;
    throw new MalformedBytes("life " + code + " of a store");
  }

  static SchedulerName scheduler(int code) {
    for (SchedulerName name : SchedulerName.values()) if (name.code() == code) return name;
    throw new MalformedBytes("scheduler " + code);
  }

  private static PlacementSetting setting(int code) {
    for (PlacementSetting setting : PlacementSetting.values()) if (setting.code() == code) return setting;
    throw new MalformedBytes("setting " + code);
  }

  static boolean flag(ByteReader in) {
    int value = in.u8();
    if (value > 1) throw new MalformedBytes("flag " + value);
    return value == 1;
  }

  static ByteWriter keys(Collection<Bytes> keys, ByteWriter out) {
    out.u32(keys.size());
    for (Bytes key : keys) out.sized(key.array());
    return out;
  }

  static List<Bytes> keys(ByteReader in) {
    int count = in.u32();
    if (count < 0) throw new MalformedBytes(count + " keys");
    return in.list(count, _ -> Bytes.of(in.sized()));
  }
}
