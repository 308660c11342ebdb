package io.vertikv.txn.region.apply;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.Span;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.loop.Loop;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The {@link RowObserver}s of a store. They are added before any replica starts. */
public final class RowObservers {
  private volatile RowObserver[] all = {};

  /** What one replica has applied and not yet reported. For its apply thread. */
  final class Writes {
    /** By observer; null while there is nothing to report. */
    private List<List<byte[]>> keys;
    private List<KeyRange> ranges;

    /** @param value null: the row is deleted */
    void row(Span key, Span value) {
      RowObserver[] observers = all;
      for (int i = 0; i < observers.length; i++) {
        if (!observers[i].follows(key, value)) continue;
        begin();
        keys.get(i).add(key.toByteArray());
      }
    }

    void deleted(KeyRange range) {
      begin();
      ranges.add(range);
    }

    private void begin() {
      if (keys != null) return;
      keys = Stream.<List<byte[]>>generate(ArrayList::new).limit(all.length).toList();
      ranges = new ArrayList<>(0);
    }

    void report(EngineBatch batch) {
      if (keys == null) return;
      for (int i = 0; i < keys.size(); i++)
        if (!keys.get(i).isEmpty() || !ranges.isEmpty()) all[i].applied(keys.get(i), ranges, batch);
      keys = null;
      ranges = null;
    }
  }

  public void add(RowObserver observer) {
    all = Stream.concat(Stream.of(all), Stream.of(observer)).toArray(RowObserver[]::new);
  }

  /** See {@link RowObserver#beforeSnapshot}. @param ready runs on the loop, perhaps within this call */
  public void beforeSnapshot(KeyRange range, Loop loop, Runnable ready) {
    prepare(0, range, loop, ready);
  }

  private void prepare(int from, KeyRange range, Loop loop, Runnable ready) {
    if (from == all.length) ready.run();
    else all[from].beforeSnapshot(range, () -> loop.execute(() -> prepare(from + 1, range, loop, ready)));
  }

  /** See {@link RowObserver#afterSnapshot}. */
  public void afterSnapshot(KeyRange range, boolean replaced) {
    for (RowObserver observer : all) observer.afterSnapshot(range, replaced);
  }
}
