package io.vertikv.store.engine.rocks;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Status;

/** A second handle of an open database, which gives the answers that a failing disk or another thread would cause. */
final class FaultyRocks extends RocksDB {
  static final RocksDBException IO = failure(Status.Code.IOError, Status.SubCode.None);
  static final RocksDBException NO_SPACE = failure(Status.Code.IOError, Status.SubCode.NoSpace);
  static final RocksDBException DAMAGE = failure(Status.Code.Corruption, Status.SubCode.None);

  /** By name, in the place of RocksDB's own values. */
  final Map<String, Long> properties = new HashMap<>();
  /** What iterators, ingestions and changes of options throw. Null: they work. */
  RocksDBException failure;
  Runnable onProperty = () -> {};
  int openIterators;
  /** Iterators go past their bounds, which RocksDB does not rule out once the bounds have changed. */
  boolean ignoresBounds;
  private final RocksDB real;

  FaultyRocks(RocksDB real) {
    super(real.getNativeHandle());
    disOwnNativeHandle();
    this.real = real;
  }

  private static RocksDBException failure(Status.Code code, Status.SubCode cause) {
    return new RocksDBException("of the test", new Status(code, cause, "of the test"));
  }

  private void failIfAsked() throws RocksDBException {
    if (failure != null) throw failure;
  }

  @Override
  public long getLongProperty(ColumnFamilyHandle family, String name) throws RocksDBException {
    onProperty.run();
    return properties.containsKey(name) ? properties.get(name) : real.getLongProperty(family, name);
  }

  @Override
  public void setOptions(ColumnFamilyHandle family, MutableColumnFamilyOptions changes) throws RocksDBException {
    failIfAsked();
    real.setOptions(family, changes);
  }

  @Override
  public void ingestExternalFile(ColumnFamilyHandle family, List<String> files, IngestExternalFileOptions options)
      throws RocksDBException {
    failIfAsked();
    real.ingestExternalFile(family, files, options);
  }

  @Override
  public RocksIterator newIterator(ColumnFamilyHandle family, ReadOptions options) {
    RocksIterator sound = ignoresBounds ? real.newIterator(family) : real.newIterator(family, options);
    openIterators++;
    return new RocksIterator(this, sound.getNativeHandle()) {
      @Override
      public void status() throws RocksDBException {
        failIfAsked();
        sound.status();
      }

      @Override
      public void refresh() throws RocksDBException {
        failIfAsked();
        sound.refresh();
      }

      @Override
      public void close() {
        openIterators--;
        sound.close();
      }
    };
  }
}
