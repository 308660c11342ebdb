package io.vertikv.sql.storage;

import io.vertikv.client.KeyValue;
import io.vertikv.client.RawRange;
import io.vertikv.client.Scan;
import io.vertikv.client.VertikvException;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The reads of a {@link MapStorage} and of its transactions. A scan gives whole entries in short pages, whatever limits it has. */
abstract class MapReader implements StorageReader {
  static final Comparator<Buffer> ORDER = (one, other) -> Arrays.compareUnsigned(one.getBytes(), other.getBytes());
  /** So small that the tables of the scripts take several pages. */
  private static final int PAGE_ENTRIES = 7;

  /** @param read depends on nothing but the map, and changes nothing @throws VertikvException if the transaction has failed */
  abstract <T> T read(Function<NavigableMap<Buffer, Buffer>, T> read);

  private <T> Future<T> ask(Function<NavigableMap<Buffer, Buffer>, T> read) {
    try {
      return Future.succeededFuture(read(read));
    } catch (VertikvException failure) {
      return Future.failedFuture(failure);
    }
  }

  static NavigableMap<Buffer, Buffer> within(NavigableMap<Buffer, Buffer> all, RawRange range) {
    if (range.to().length() == 0) return all.tailMap(range.from(), true);
    return all.subMap(range.from(), true, ORDER.compare(range.from(), range.to()) < 0 ? range.to() : range.from(),
        false);
  }

  private static Stream<KeyValue> entries(NavigableMap<Buffer, Buffer> all, Scan scan) {
    NavigableMap<Buffer, Buffer> some = within(all, scan.range());
    return (scan.isBackwards() ? some.descendingMap() : some).entrySet().stream()
        .map(entry -> new KeyValue(entry.getKey(), entry.getValue()));
  }

  @Override
  public Future<Buffer> get(Buffer key) { return ask(all -> all.get(key)); }

  @Override
  public Future<List<Buffer>> getAll(List<Buffer> keys) {
    List<Buffer> asked = List.copyOf(keys);
    return ask(all -> asked.stream().map(all::get).toList());
  }

  @Override
  public Future<Scan.Page> page(Scan scan) {
    return ask(all -> entries(all, scan).limit(PAGE_ENTRIES).toList()).map(entries -> {
      if (entries.size() < PAGE_ENTRIES) return new Scan.Page(entries, null);
      Buffer last = entries.getLast().key();
      return new Scan.Page(entries, scan.isBackwards()
          ? Scan.of(new RawRange(scan.range().from(), last)).backwards()
          : Scan.of(new RawRange(last.copy().appendByte((byte) 0), scan.range().to())));
    });
  }

  @Override
  public Future<List<KeyValue>> scan(Scan scan) { return ask(all -> entries(all, scan).toList()); }

  @Override
  public Future<Long> count(RawRange range) { return ask(all -> (long) within(all, range).size()); }
}
