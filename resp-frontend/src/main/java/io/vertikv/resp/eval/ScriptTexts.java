package io.vertikv.resp.eval;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The scripts that a node knows by their hash. Any thread. When they take too much, those go first that were not asked for the longest.
 *
 * <p>All nodes come to know the same loaded ones, in whatever order they hear of them: each is known from the moment at which it was loaded, and SCRIPT FLUSH drops all of
 * before its own moment. Moments are milliseconds since 1970, and later than all that this node knew when it chose them.
 */
final class ScriptTexts {
  /** Unless {@link #limit} says otherwise. */
  static final long BYTES_MAX = 64L << 20;
  /** Objects of one. */
  private static final int SCRIPT_BYTES = 256;

  /** @param loadedMillis 0: it was only run here */
  record Kept(Script script, long loadedMillis) {
    boolean isLoaded() { return loadedMillis != 0; }
  }

  private final Map<String, Kept> scripts = new LinkedHashMap<>(16, 0.75f, true);
  private long bytes;
  private long bytesMax = BYTES_MAX;
  private long flushedMillis;

  /** Before the first script. */
  synchronized void limit(long most) { bytesMax = most; }

  synchronized long bytesMax() { return bytesMax; }

  synchronized Script find(String hash) {
    Kept kept = scripts.get(hash);
    return kept == null ? null : kept.script;
  }

  synchronized boolean isLoaded(String hash) { return isLoaded(hash, 1); }

  /** True when no flush can drop it here that leaves it where it was loaded at that moment. */
  synchronized boolean isLoaded(String hash, long sinceMillis) {
    Kept kept = scripts.get(hash);
    return kept != null && kept.loadedMillis >= sinceMillis;
  }

  /** It is run here. */
  synchronized void add(Script script) {
    if (!scripts.containsKey(script.hash())) put(new Kept(script, 0));
  }

  /** Somebody loads it here. */
  synchronized Kept load(Script script, long nowMillis) {
    Kept before = scripts.get(script.hash());
    if (before != null && before.isLoaded()) return before;
    Kept loaded = new Kept(script, Math.max(nowMillis, flushedMillis + 1));
    put(loaded);
    return loaded;
  }

  /** Somebody has loaded it elsewhere. */
  synchronized void take(Kept loaded) {
    if (loaded.loadedMillis <= flushedMillis) return;
    Kept before = scripts.get(loaded.script.hash());
    if (before == null || before.loadedMillis < loaded.loadedMillis) put(loaded);
  }

  private void put(Kept next) {
    if (scripts.put(next.script.hash(), next) != null) return;
    bytes += bytesOf(next);
    for (Iterator<Kept> all = scripts.values().iterator(); bytes > bytesMax && scripts.size() > 1;) {
      bytes -= bytesOf(all.next());
      all.remove();
    }
  }

  /** Somebody flushes all that is known here. Returns the moment. */
  synchronized long flush(long nowMillis) {
    long last = Math.max(nowMillis, flushedMillis + 1);
    for (Kept kept : scripts.values()) last = Math.max(last, kept.loadedMillis);
    flushUntil(last);
    return last;
  }

  /** Somebody has flushed them elsewhere. */
  synchronized void flushUntil(long millis) {
    if (millis <= flushedMillis) return;
    flushedMillis = millis;
    for (Iterator<Kept> all = scripts.values().iterator(); all.hasNext();) {
      Kept kept = all.next();
      if (kept.loadedMillis > millis) continue;
      bytes -= bytesOf(kept);
      all.remove();
    }
  }

  /** The moment of the last flush; 0: there was none. */
  synchronized long flushedMillis() { return flushedMillis; }

  synchronized List<Kept> loaded() {
    List<Kept> loaded = new ArrayList<>();
    for (Kept kept : scripts.values()) if (kept.isLoaded()) loaded.add(kept);
    return loaded;
  }

  synchronized int count() { return scripts.size(); }

  synchronized long bytes() { return bytes; }

  private static long bytesOf(Kept kept) { return kept.script.text().length + SCRIPT_BYTES; }
}
