package io.vertikv.store.engine.rocks;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.os.CFunction;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Lists the tables of a family within a bounded part of the heap. Any thread.
 *
 * <p>RocksDB's Java API copies the first and last key of every table of all families into the heap, and a key may have
 * many megabytes, because it contains a set's member. So this class reads the list through {@link RocksC},
 * and copies only the beginning of a long key.
 */
final class LiveTables {
  /** For the bounds in one list, unless that leaves less than {@link #BOUND_BYTES_MIN} for each. */
  static final int BOUNDS_BYTES_MAX = 1 << 20;
  private static final int BOUND_BYTES_MIN = 256;
  /** Null if the library does not have it. A database is open by now, so the library is loaded. */
  private static final CApi C = RocksC.AVAILABLE ? new CApi() : null;

  private LiveTables() {}

  /** The list may be changed. */
  static List<LiveTable> of(RocksDB db, ColumnFamilyHandle family) throws RocksDBException {
    return C == null ? withWholeKeys(db, family) : C.tables(db, new String(family.getName(), StandardCharsets.UTF_8));
  }

  static List<LiveTable> withWholeKeys(RocksDB db, ColumnFamilyHandle family) throws RocksDBException {
    byte[] name = family.getName();
    List<LiveTable> tables = new ArrayList<>();
    for (LiveFileMetaData file : db.getLiveFilesMetaData()) {
      if (Arrays.equals(file.columnFamilyName(), name))
        tables.add(new LiveTable(file.fileName(), file.level(), file.size(), file.smallestKey(), file.largestKey(),
            file.largestSeqno(), file.numEntries(), file.numDeletions()));
    }
    return tables;
  }

  private static byte[] lowerBound(MemorySegment key, int bytesMax) {
    return key.asSlice(0, Math.min(key.byteSize(), bytesMax)).toArray(JAVA_BYTE);
  }

  /** Only a prefix of 0xFF bytes has no successor, and no key of a store begins so. */
  private static byte[] upperBound(MemorySegment key, int bytesMax) {
    byte[] above = key.byteSize() > bytesMax ? KeyRange.successorOfPrefix(lowerBound(key, bytesMax)) : new byte[0];
    return above.length > 0 ? above : key.toArray(JAVA_BYTE);
  }

  @SuppressWarnings("restricted")
  private static final class CApi {
    private final CFunction list = function("", FunctionDescriptor.of(ADDRESS, ADDRESS));
    private final CFunction destroy = function("_destroy", FunctionDescriptor.ofVoid(ADDRESS));
    private final CFunction count = function("_count", FunctionDescriptor.of(JAVA_INT, ADDRESS));
    private final CFunction familyName = field("_column_family_name", ADDRESS);
    private final CFunction fileName = field("_name", ADDRESS);
    private final CFunction level = field("_level", JAVA_INT);
    private final CFunction size = field("_size", JAVA_LONG);
    private final CFunction largestSeqno = field("_largest_seqno", JAVA_LONG);
    private final CFunction entries = field("_entries", JAVA_LONG);
    private final CFunction deletions = field("_deletions", JAVA_LONG);
    private final CFunction smallestKey = keyField("_smallestkey");
    private final CFunction largestKey = keyField("_largestkey");

    private static CFunction function(String suffix, FunctionDescriptor type) {
      return RocksC.function("livefiles" + suffix, type);
    }

    private static CFunction field(String suffix, MemoryLayout type) {
      return function(suffix, FunctionDescriptor.of(type, ADDRESS, JAVA_INT));
    }

    private static CFunction keyField(String suffix) {
      return function(suffix, FunctionDescriptor.of(ADDRESS, ADDRESS, JAVA_INT, ADDRESS));
    }

    List<LiveTable> tables(RocksDB db, String family) {
      try (Arena arena = Arena.ofConfined()) {
        MemorySegment files = (MemorySegment) list.call(RocksC.database(db, arena));
        try {
          return tables(files, family, arena.allocate(JAVA_LONG));
        } finally {
          destroy.call(files);
        }
      }
    }

    private List<LiveTable> tables(MemorySegment files, String family, MemorySegment length) {
      int all = (int) count.call(files);
      int boundBytes = Math.max(BOUND_BYTES_MIN, BOUNDS_BYTES_MAX / (2 * Math.max(all, 1)));
      List<LiveTable> tables = new ArrayList<>();
      for (int i = 0; i < all; i++) {
        if (!text(familyName, files, i).equals(family)) continue;
        tables.add(new LiveTable(text(fileName, files, i), (int) level.call(files, i),
            (long) size.call(files, i), lowerBound(key(smallestKey, files, i, length), boundBytes),
            upperBound(key(largestKey, files, i, length), boundBytes), (long) largestSeqno.call(files, i),
            (long) entries.call(files, i), (long) deletions.call(files, i)));
      }
      return tables;
    }

    private static String text(CFunction field, MemorySegment files, int index) {
      return ((MemorySegment) field.call(files, index)).reinterpret(Integer.MAX_VALUE).getString(0);
    }

    private static MemorySegment key(CFunction field, MemorySegment files, int index, MemorySegment length) {
      return ((MemorySegment) field.call(files, index, length)).reinterpret(length.get(JAVA_LONG, 0));
    }
  }
}
