package io.vertikv.txn.region.apply;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;

/** The part of a region that one comparison of its replicas reads. */
public record CheckedKeys(KeyPrefixes rows, KeyPrefixes reminders) {
  public static final CheckedKeys ALL = new CheckedKeys(KeyPrefixes.ALL, KeyPrefixes.ALL);

  public boolean isAll() { return equals(ALL); }

  public void writeTo(ByteWriter out) {
    rows.writeTo(out);
    reminders.writeTo(out);
  }

  public static CheckedKeys read(ByteReader in) { return new CheckedKeys(KeyPrefixes.read(in), KeyPrefixes.read(in)); }
}
