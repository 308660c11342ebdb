package io.vertikv.txn.route;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.txn.Direction;
import io.vertikv.txn.MapTx;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.action.Action;
import io.vertikv.txn.action.Effects;
import io.vertikv.txn.action.NamedLockStep;
import io.vertikv.txn.action.Prewrite;
import io.vertikv.txn.action.ReadRange;
import io.vertikv.txn.action.ReadUnits;
import io.vertikv.txn.action.RegionScan;
import io.vertikv.txn.action.TransactionRecord;
import io.vertikv.txn.region.SingleKeys;
import io.vertikv.txn.split.KeyUnits;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A change of the shared settings leaves out a region that has no place for a record, such as the region of etcd's rows. */
class ActionOperationTest {
  private static final TransactionId ID = new TransactionId(1, 1);
  private static final byte[] KEY = {'m'};
  private static final KeyUnits NO_PLACE = new KeyUnits() {
    @Override
    public byte[] possibleIn(KeyRange region) { return null; }

    @Override
    public byte[] startOf(byte[] key) { return key; }

    @Override
    public byte[] endOf(byte[] start) { return new ByteWriter().raw(start).u8(0).toByteArray(); }

    @Override
    public byte[] record(byte[] start, byte[] name) { throw new IllegalArgumentException("no place for a record"); }

    @Override
    public KeyRange walkable() { return KeyRange.ALL; }

    @Override
    public byte[] outline(byte[] value) { return value; }

    @Override
    public byte[] borderBetween(byte[] before, byte[] start) { return null; }

    @Override
    public String nameOf(byte[] start) { return KeyUnits.printable(start); }
  };

  private final MapTx region = new MapTx();

  private static ActionOperation scan(long settings, KeyUnits units) {
    RegionScan scan = new RegionScan(units, ID,
        new RegionScan.Query(KeyRange.ALL, false, 0, false, RegionScan.NO_COUNTER));
    return new ActionOperation(scan, settings, units, _ -> {});
  }

  @Test
  void aRegionThatWasLeftOutAnswersAScanFromAnyNode() {
    ActionOperation local = scan(1, NO_PLACE);
    ByteWriter sent = new ByteWriter();
    local.writeTo(sent);
    for (ActionOperation step : List.of(local, ActionOperation.read(new ByteReader(sent.toByteArray()), NO_PLACE))) {
      step.run(region);
      assertEquals(KeyRange.ALL, ((RegionScan) step.action()).region());
    }
  }

  @Test
  void aRegionThatWasLeftOutAnswersARead() {
    ReadUnits reading = new ReadUnits(ID, List.of(ReadUnits.Wanted.first(KEY)));
    new ActionOperation(reading, 1, NO_PLACE, _ -> {}).run(region);
    assertEquals(1, reading.seen().size());
  }

  @Test
  void aRegionThatWasLeftOutRefusesAPrewrite() {
    Prewrite prewrite = new Prewrite(ID, KEY,
        TransactionRecord.prepared(new byte[0], List.of(), List.of(), Effects.NONE),
        List.of());
    assertThrows(SharedSettings.Differ.class, () -> new ActionOperation(prewrite, 1, NO_PLACE, _ -> {}).run(region));
  }

  @Test
  void aRegionWithAPlaceRefusesLaterSettings() {
    assertThrows(SharedSettings.Differ.class, () -> scan(1, new SingleKeys()).run(region));
  }

  @Test
  void anyRegionRefusesEarlierSettings() {
    region.settle(new SharedSettings(2, Bytes.EMPTY));
    assertThrows(SharedSettings.Differ.class, () -> scan(1, NO_PLACE).run(region));
  }

  @Test
  void aStepOfAnotherVersionIsRefusedAndNoBytesAreNoOperationOfAStore() {
    ByteWriter out = new ByteWriter();
    scan(1, NO_PLACE).writeTo(out);
    byte[] sent = out.toByteArray();
    sent[1]++;
    assertThrows(MalformedBytes.class, () -> ActionOperation.read(new ByteReader(sent), NO_PLACE));
    ByteReader empty = new ByteReader(new byte[0]);
    assertFalse(ActionOperation.isNext(empty) || Handover.isNext(empty) || ReplicationOperation.isNext(empty));
  }

  @Test
  void aRangeReadAndAStepOfANamedLockNameNoKey() {
    ReadRange range = new ReadRange(NO_PLACE, 0, new ReadRange.Query(KeyRange.prefix(KEY), Direction.FORWARD, 1), KEY);
    List<byte[]> named = new ArrayList<>();
    for (Action step : List.of(range, new NamedLockStep(null))) new ActionOperation(step, _ -> {}).keys(named::add);
    assertEquals(List.of(), named);
  }
}
