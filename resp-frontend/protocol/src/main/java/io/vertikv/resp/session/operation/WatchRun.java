package io.vertikv.resp.session.operation;

import io.vertikv.redis.command.Databases;
import io.vertikv.redis.type.Key;
import io.vertikv.resp.database.NodeDatabases;
import io.vertikv.resp.events.KeyspaceEvents;
import io.vertikv.resp.session.client.WatchedKey;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.RegionOperation.Mode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** WATCH where it runs: looks at all keys in one read. The versions are certain once it has completed. */
final class WatchRun implements OperationRun {
  /** The values of so many keys always fit into a coordinator's memory. */
  static final int FEW_KEYS_MAX = 64;

  private final List<Key> keys;
  private final boolean watches;
  private List<WatchedKey> seen = List.of();

  WatchRun(List<Key> keys) { this(keys, true); }

  private WatchRun(List<Key> keys, boolean watches) {
    this.keys = keys;
    this.watches = watches;
  }

  /** For a caller that does not use what is {@link #seen}. */
  static WatchRun onlyReading(List<Key> keys) {
    return new WatchRun(keys, false);
  }

  boolean isEmpty() { return keys.isEmpty(); }

  boolean hasManyKeys() { return keys.size() > FEW_KEYS_MAX; }

  List<WatchedKey> seen() { return seen; }

  @Override
  public Mode mode() { return Mode.READ; }

  @Override
  public void keys(Databases databases, Consumer<byte[]> each) {
    for (Key key : keys) each.accept(new Key(databases.stored(key.db()), key.name()).header());
  }

  @Override
  public void watchedKeys(Databases databases, Consumer<byte[]> each) { if (watches) keys(databases, each); }

  @Override
  public void run(Tx tx, NodeDatabases maps, KeyspaceEvents events, long replyBytesMax) {
    Databases databases = maps.at(tx);
    List<WatchedKey> found = new ArrayList<>(keys.size());
    for (Key key : keys) found.add(WatchedKey.see(tx, databases, key));
    seen = watches && tx.supports(Feature.ABSENT_VERSIONS) ? WatchedKey.followDead(found, tx) : found;
  }

  void writeTo(ByteWriter out) {
    out.varint(keys.size());
    for (Key key : keys) OperationCodec.write(key, out);
  }

  @Override
  public void writeOutcome(ByteWriter out) {
    out.varint(seen.size());
    for (WatchedKey watched : seen) OperationCodec.write(watched, out);
  }

  @Override
  public String toString() { return "WATCH"; }

  @Override
  public void readOutcome(ByteReader in) { seen = OperationCodec.all(in, OperationCodec::watched); }
}
