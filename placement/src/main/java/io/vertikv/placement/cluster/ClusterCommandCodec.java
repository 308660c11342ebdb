package io.vertikv.placement.cluster;

import io.vertikv.placement.rule.RuleCodec;
import io.vertikv.placement.rule.StoreLabels;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;

/**
 * The bytes of commands; the parts are in {@link StoredRecords}.
 *
 * <pre>
 * version u8 = 1 | kind u8 | ...
 *    1 PUT_STORE           id u64 | addresses | labels
 *    2 CHANGE_LIFE         store u64 | life u8
 *    3 DRAIN_STORE         store u64 | drain u8
 *    4 FORGET_STORE        store u64
 *    5 CONFIGURE           seen version u64 | settings
 *    6 SET_LABEL_LEVELS    count u8 | text*
 *    7 SWITCH_SCHEDULER    scheduler u8 | runs u8
 *    8 PUT_RULE            rule
 *    9 REMOVE_RULE         text
 *   10 PUT_BARRIER         barrier | now ms u64
 *   11 RESERVE_IDS         count u32
 *   12 EXPEL_STORE         store u64
 *   13 REMOVE_BARRIER      text
 *   14 RAISE_VERSION       to u16 | count u16 | store u64*      programs of cluster version 1 know nothing from here on
 *   15 PUT_VERSION         store u64 | version
 *   16 PUT_NAMED_STORE     id u64 | addresses | labels | name text | replaces u64
 *   17 PUT_GATEWAY         as PUT_STORE
 *   18 PUT_NAMED_GATEWAY   as PUT_NAMED_STORE
 *   20 PIN_BOUNDARIES      count u32 | key* | pinned u8      a key has a varint length
 *   21 END_HOLD            number u64
 * </pre>
 */
public final class ClusterCommandCodec {
  private static final int VERSION = 1;
  private static final int PUT_STORE = 1;
  private static final int CHANGE_LIFE = 2;
  private static final int DRAIN_STORE = 3;
  private static final int FORGET_STORE = 4;
  private static final int CONFIGURE = 5;
  private static final int SET_LABEL_LEVELS = 6;
  private static final int SWITCH_SCHEDULER = 7;
  private static final int PUT_RULE = 8;
  private static final int REMOVE_RULE = 9;
  private static final int PUT_BARRIER = 10;
  private static final int RESERVE_IDS = 11;
  private static final int EXPEL_STORE = 12;
  private static final int REMOVE_BARRIER = 13;
  private static final int RAISE_VERSION = 14;
  private static final int PUT_VERSION = 15;
  private static final int PUT_NAMED_STORE = 16;
  private static final int PUT_GATEWAY = 17;
  private static final int PUT_NAMED_GATEWAY = 18;
  private static final int PIN_BOUNDARIES = 20;
  private static final int END_HOLD = 21;

  private ClusterCommandCodec() {}

  public static byte[] encode(ClusterCommand command) {
    ByteWriter out = new ByteWriter().u8(VERSION);
    switch (command) {
      case ClusterCommand.PutStore put -> write(put, out.u8(put.gateway() ? PUT_GATEWAY : PUT_STORE));
      case ClusterCommand.PutNamedStore put -> {
        write(put.store(), out.u8(put.store().gateway() ? PUT_NAMED_GATEWAY : PUT_NAMED_STORE));
        out.text(put.name()).u64(put.replaces());
      }
      case ClusterCommand.ChangeLife change -> out.u8(CHANGE_LIFE).u64(change.store()).u8(change.next().code());
      case ClusterCommand.DrainStore drain -> out.u8(DRAIN_STORE).u64(drain.store()).u8(drain.drain() ? 1 : 0);
      case ClusterCommand.ForgetStore forget -> out.u8(FORGET_STORE).u64(forget.store());
      case ClusterCommand.Configure change ->
        StoredRecords.write(change.changes(), out.u8(CONFIGURE).u64(change.seenVersion()));
      case ClusterCommand.SetLabelLevels set -> RuleCodec.words(set.levels(), out.u8(SET_LABEL_LEVELS));
      case ClusterCommand.SwitchScheduler turn ->
        out.u8(SWITCH_SCHEDULER).u8(turn.scheduler().code()).u8(turn.runs() ? 1 : 0);
      case ClusterCommand.PutRule put -> RuleCodec.write(put.rule(), out.u8(PUT_RULE));
      case ClusterCommand.PinBoundaries pin ->
        StoredRecords.keys(pin.keys(), out.u8(PIN_BOUNDARIES)).u8(pin.pinned() ? 1 : 0);
      case ClusterCommand.EndHold end -> out.u8(END_HOLD).u64(end.number());
      case ClusterCommand.RemoveRule remove -> out.u8(REMOVE_RULE).text(remove.id());
      case ClusterCommand.PutBarrier put ->
        StoredRecords.write(put.barrier(), out.u8(PUT_BARRIER)).u64(put.nowMillis());
      case ClusterCommand.RemoveBarrier remove -> out.u8(REMOVE_BARRIER).text(remove.name());
      case ClusterCommand.ReserveIds reserve -> out.u8(RESERVE_IDS).u32(reserve.count());
      case ClusterCommand.ExpelStore expel -> out.u8(EXPEL_STORE).u64(expel.store());
      case ClusterCommand.RaiseVersion raise -> {
        out.u8(RAISE_VERSION).u16(raise.to()).u16(raise.ready().size());
        for (long store : raise.ready()) out.u64(store);
      }
      case ClusterCommand.PutVersion put -> StoredRecords.write(put.version(), out.u8(PUT_VERSION).u64(put.store()));
    }
    return out.toByteArray();
  }

  private static void write(ClusterCommand.PutStore put, ByteWriter out) {
    StoredRecords.write(put.addresses(), out.u64(put.id()));
    put.labels().write(out);
  }

  private static ClusterCommand.PutStore putStore(ByteReader in, boolean gateway) {
    return new ClusterCommand.PutStore(in.u64(), StoredRecords.addresses(in), StoreLabels.read(in), gateway);
  }

  public static ClusterCommand decode(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    in.expectVersion(VERSION, "cluster command");
    try {
      ClusterCommand command = ofKind(in.u8(), in);
      in.expectEnd();
      return command;
    } catch (IllegalArgumentException notACommand) {
      throw new MalformedBytes(notACommand.getMessage());
    }
  }

  private static ClusterCommand ofKind(int kind, ByteReader in) {
    return switch (kind) {
      case PUT_STORE, PUT_GATEWAY -> putStore(in, kind == PUT_GATEWAY);
      case PUT_NAMED_STORE, PUT_NAMED_GATEWAY ->
        new ClusterCommand.PutNamedStore(putStore(in, kind == PUT_NAMED_GATEWAY), in.text(), in.u64());
      case CHANGE_LIFE -> new ClusterCommand.ChangeLife(in.u64(), StoredRecords.life(in.u8()));
      case DRAIN_STORE -> new ClusterCommand.DrainStore(in.u64(), StoredRecords.flag(in));
      case FORGET_STORE -> new ClusterCommand.ForgetStore(in.u64());
      case CONFIGURE -> new ClusterCommand.Configure(in.u64(), StoredRecords.settings(in));
      case SET_LABEL_LEVELS -> new ClusterCommand.SetLabelLevels(RuleCodec.words(in));
      case SWITCH_SCHEDULER ->
        new ClusterCommand.SwitchScheduler(StoredRecords.scheduler(in.u8()), StoredRecords.flag(in));
      case PUT_RULE -> new ClusterCommand.PutRule(RuleCodec.read(in));
      case PIN_BOUNDARIES -> new ClusterCommand.PinBoundaries(StoredRecords.keys(in), StoredRecords.flag(in));
      case END_HOLD -> new ClusterCommand.EndHold(in.u64());
      case REMOVE_RULE -> new ClusterCommand.RemoveRule(in.text());
      case PUT_BARRIER -> new ClusterCommand.PutBarrier(StoredRecords.barrier(in), in.u64());
      case REMOVE_BARRIER -> new ClusterCommand.RemoveBarrier(in.text());
      case RESERVE_IDS -> new ClusterCommand.ReserveIds(in.u32());
      case EXPEL_STORE -> new ClusterCommand.ExpelStore(in.u64());
      case RAISE_VERSION -> new ClusterCommand.RaiseVersion(in.u16(), StoredRecords.ids(in));
      case PUT_VERSION -> new ClusterCommand.PutVersion(in.u64(), StoredRecords.version(in));
      default -> throw new MalformedBytes("cluster command of kind " + kind);
    };
  }
}
