package io.vertikv.txn.region;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.text;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.split.KeyUnits;

/** As {@link SingleKeys}, but the value "set" stands for a collection, a shorter value has fewer elements, and the unit "library" is read mostly. */
public record CollectionKeys() implements KeyUnits {
  private static final SingleKeys SINGLE = new SingleKeys();

  @Override
  public byte[] startOf(byte[] key) { return SINGLE.startOf(key); }

  @Override
  public byte[] endOf(byte[] start) { return SINGLE.endOf(start); }

  @Override
  public byte[] record(byte[] start, byte[] name) { return SINGLE.record(start, name); }

  @Override
  public KeyRange walkable() { return new KeyRange(bytes("a"), bytes("x")); }

  @Override
  public byte[] outline(byte[] value) { return value; }

  @Override
  public byte[] possibleIn(KeyRange region) { return region.start(); }

  @Override
  public byte[] borderBetween(byte[] before, byte[] start) { return null; }

  @Override
  public boolean isReadMostly(byte[] start) { return text(start).equals("library"); }

  @Override
  public boolean hasNotShrunk(byte[] start, byte[] before, byte[] after) { return after.length >= before.length; }

  @Override
  public boolean hasRows(byte[] start, byte[] value) { return text(value).equals("set"); }

  @Override
  public boolean isUnexpired(byte[] start, byte[] value, long nowMillis) { return SINGLE.isPlain(start, value); }

  @Override
  public long expireAtMillis(byte[] start, byte[] first, byte[] key, byte[] value) {
    return SINGLE.expireAtMillis(start, first, key, value);
  }
}
