package io.vertikv.store.engine.rocks;

import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.Family;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * The column families of an open database: each {@link Family} under its own id, and what else is there. Earlier versions made some that nobody
 * ever used. RocksDB wants to hear of all of them, and they stay, so that such a version opens the folder again.
 *
 * <p>RocksDB numbers families as they are made, and never gives a number again. One that gets a lower number than its own is dropped at once and made
 * anew, until it has the right one; a crash in between leaves the rest to the next start. What holds anything under a wrong number is not ours.
 */
final class RocksFamilies {
  private final RocksDB db;
  private final RocksOptions options;
  private final List<ColumnFamilyHandle> used = new ArrayList<>();
  private final List<ColumnFamilyHandle> unused = new ArrayList<>();

  private RocksFamilies(RocksDB db, RocksOptions options) {
    this.db = db;
    this.options = options;
  }

  /** Opens or creates the database; what failed leaves nothing open. */
  static RocksFamilies open(Path folder, RocksOptions options) throws RocksDBException {
    options.database().setWalRecoveryMode(RocksLog.recoveryMode(folder));
    ManifestEnd.dropIfTorn(folder);
    List<ColumnFamilyHandle> found = new ArrayList<>();
    RocksFamilies families = new RocksFamilies(
        RocksDB.open(options.database(), folder.toString(), present(folder, options), found), options);
    try {
      families.take(found);
      return families;
    } catch (RocksDBException | EngineFailure failed) {
      families.close();
      throw failed;
    }
  }

  private static List<ColumnFamilyDescriptor> present(Path folder, RocksOptions options) throws RocksDBException {
    List<ColumnFamilyDescriptor> present = new ArrayList<>();
    for (byte[] name : RocksDB.listColumnFamilies(options.table(Family.META), folder.toString())) {
      Family family = named(name);
      present.add(family == null ? new ColumnFamilyDescriptor(name) : options.family(family));
    }
    // There is no database, or one that cannot be read, which opening it will say.
    if (present.isEmpty()) present.add(options.family(Family.META));
    return present;
  }

  private static Family named(byte[] name) {
    return Arrays.stream(Family.values())
        .filter(family -> family.label().equals(new String(name, StandardCharsets.UTF_8))).findFirst().orElse(null);
  }

  private void take(List<ColumnFamilyHandle> found) throws RocksDBException {
    unused.addAll(found);
    for (Family family : Family.values()) {
      ColumnFamilyHandle handle = null;
      for (ColumnFamilyHandle each : found) if (named(each.getName()) == family) handle = each;
      unused.remove(handle);
      while (handle == null || handle.getID() < family.id() && isEmpty(handle)) {
        if (handle != null) drop(handle);
        handle = db.createColumnFamily(options.family(family));
      }
      used.add(handle);
      if (handle.getID() == family.id()) continue;
      String message = "family " + family.label() + " has id " + handle.getID() + ", expected " + family.id();
      throw new EngineFailure(EngineFailure.Kind.CORRUPTION, message, null);
    }
  }

  private boolean isEmpty(ColumnFamilyHandle handle) throws RocksDBException {
    try (RocksIterator all = db.newIterator(handle)) {
      all.seekToFirst();
      all.status();
      return !all.isValid();
    }
  }

  private void drop(ColumnFamilyHandle handle) throws RocksDBException {
    try (handle) {
      db.dropColumnFamily(handle);
    }
  }

  RocksDB db() { return db; }

  /** By {@link Family#ordinal}. */
  List<ColumnFamilyHandle> handles() {
    return List.copyOf(used);
  }

  /** With the database. */
  void close() {
    used.forEach(ColumnFamilyHandle::close);
    unused.forEach(ColumnFamilyHandle::close);
    db.close();
  }
}
