package io.vertikv.proof.sim.work;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.split.KeyUnits;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/** Where regions may be cut when clients ask them directly: between keys of which nobody wants two at once. */
public record WorkUnits() implements KeyUnits {
  /** Between the keys of workloads, and between some keys of one; in order. */
  private static final List<String> CUTS = List.of("a", "c", "c1", "c2", "l", "l1", "r", "r1", "r2");
  private static final byte[] BEHIND_ALL = Work.bytes("s");

  public static byte[] any(RandomGenerator random) { return Work.bytes(CUTS.get(random.nextInt(CUTS.size()))); }

  @Override
  public byte[] startOf(byte[] key) {
    byte[] start = new byte[0];
    for (String each : CUTS) if (Arrays.compareUnsigned(Work.bytes(each), key) <= 0) start = Work.bytes(each);
    return start;
  }

  @Override
  public byte[] borderBetween(byte[] before, byte[] start) { return null; }

  @Override
  public byte[] endOf(byte[] start) {
    for (String each : CUTS) if (Arrays.compareUnsigned(Work.bytes(each), start) > 0) return Work.bytes(each);
    return BEHIND_ALL;
  }

  @Override
  public byte[] record(byte[] start, byte[] name) { throw noTransactions(); }

  @Override
  public KeyRange walkable() { throw noTransactions(); }

  @Override
  public byte[] outline(byte[] value) { throw noTransactions(); }

  @Override
  public byte[] possibleIn(KeyRange region) { throw noTransactions(); }

  @Override
  public boolean mayBeginRegion(byte[] place) { return true; }

  private static UnsupportedOperationException noTransactions() {
    return new UnsupportedOperationException("nobody begins a transaction over several regions here");
  }
}
