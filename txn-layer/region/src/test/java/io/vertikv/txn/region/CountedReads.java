package io.vertikv.txn.region;

import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineSnapshot;
import io.vertikv.store.engine.EngineTable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;

/** Counts what is read through a view of an engine. */
public final class CountedReads {
  /** The entries that cursors have moved to, also those of snapshots. */
  public long rows;
  /** Of the keys and values that cursors have returned. */
  public long bytes;
  /** The names of the files that were read for damage. */
  public final List<String> files = new ArrayList<>();

  public Engine of(Engine engine) { return view(Engine.class, engine); }

  private <T> T view(Class<T> type, T whole) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[]{type}, (_, method, arguments) -> {
      if (arguments != null && arguments[0] instanceof EngineTable file) files.add(file.name());
      try {
        Object result = method.invoke(whole, arguments);
        if (whole instanceof EngineCursor && Boolean.TRUE.equals(result)) rows++;
        if (whole instanceof EngineCursor && result instanceof byte[] read) bytes += read.length;
        if (result instanceof EngineSnapshot snapshot) return view(EngineSnapshot.class, snapshot);
        return result instanceof EngineCursor cursor ? view(EngineCursor.class, cursor) : result;
      } catch (InvocationTargetException thrown) {
        throw thrown.getCause();
      }
    }));
  }
}
