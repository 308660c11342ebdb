package io.vertikv.resp.change;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.BufferedTx;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.Tx;
import io.vertikv.txn.Version;
import io.vertikv.txn.change.CommittedWrite;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** The region before or behind a commit, for the types' own classes to read. No key's time is over in it. */
final class CommitView extends BufferedTx {
  private final CommittedWrite write;
  private final NavigableMap<byte[], byte[]> rows;

  private CommitView(CommittedWrite write, NavigableMap<byte[], byte[]> rows) {
    this.write = write;
    this.rows = rows;
  }

  static Tx before(CommittedWrite write) { return new CommitView(write, new TreeMap<>(Arrays::compareUnsigned)); }

  static Tx behind(CommittedWrite write) { return new CommitView(write, write.rows()); }

  @Override
  protected byte[] stored(byte[] key) { return rows.containsKey(key) ? rows.get(key) : write.before().get(key); }

  @Override
  protected Cursor storedIn(KeyRange range, Direction direction) {
    return overlaid(rows, write.before().scan(range, direction), range, direction);
  }

  @Override
  protected SharedSettings agreed() { return write.settings(); }

  @Override
  public long nowMillis() { return write.clockMillis(); }

  @Override
  public long expiryMillis() { return 0; }

  @Override
  protected void writes(byte[] key, byte[] value) { throw onlyKeys(); }

  @Override
  public long uniqueId() { throw onlyKeys(); }

  @Override
  public RandomGenerator random() { throw onlyKeys(); }

  @Override
  public Cursor due(long fromMillis, byte[] fromKey, long untilMillis) { throw onlyKeys(); }

  @Override
  public long counter(int counter) { throw onlyKeys(); }

  @Override
  public Version version(byte[] key) { throw onlyKeys(); }

  @Override
  public void deleteRange(KeyRange range) { throw onlyKeys(); }

  private static IllegalStateException onlyKeys() { return new IllegalStateException("a commit's keys are only read"); }
}
