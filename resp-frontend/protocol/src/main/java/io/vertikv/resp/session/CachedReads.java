package io.vertikv.resp.session;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.keyspace.OrderedKeySpace;
import io.vertikv.resp.table.MultiBlock.Queued;
import io.vertikv.resp.tracking.KeyScope;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.region.RegionOperation.Mode;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Keys whose values a client will know, and may cache, once he has the reply: those that reading commands and scripts name.
 *
 * @param keys  each once
 * @param after read behind everything that the same operation changes: what it has changed of them he knows
 * @param ofScripts the client may also cache what scripts read beyond the keys that they name
 * @param scope where the keys are read
 */
public record CachedReads(Set<Bytes> keys, Set<Bytes> after, boolean ofScripts, KeyScope scope) {
  public static final CachedReads NONE = new CachedReads(Set.of(), Set.of(), false, KeyScope.NONE);

  public static CachedReads of(Queued command, SessionTracking tracking) {
    if (!reads(command) || !tracking.caches(tracking.isCachingGiven())) return NONE;
    Set<Bytes> keys = new LinkedHashSet<>();
    add(command, keys);
    return new CachedReads(keys, Set.of(), command.route().command.runsScript(), scopeOf(command));
  }

  /** Of a block. */
  public static CachedReads of(List<Queued> commands, SessionTracking tracking) {
    boolean caching = tracking.isCachingGivenForBlock();
    Set<Bytes> keys = new LinkedHashSet<>();
    Set<Bytes> after = new HashSet<>();
    boolean ofScripts = false;
    KeyScope scope = KeyScope.NONE;
    for (Queued each : commands) {
      if (each.route().name.equals("client|caching")) caching |= tracking.wouldCache(each.args());
      if (each.route().handler == null) continue;
      if (each.route().mode != Mode.READ) after.clear();
      if (!reads(each) || !tracking.caches(caching)) continue;
      add(each, keys);
      scope = scope.or(scopeOf(each));
      ofScripts |= each.route().command.runsScript();
      if (each.route().mode == Mode.READ) add(each, after);
    }
    return new CachedReads(keys, after, ofScripts, scope);
  }

  /** A script may select another database, and may read raw keys. */
  private static KeyScope scopeOf(Queued command) {
    if (command.route().command.runsScript()) return KeyScope.ANY;
    return command.route().space instanceof OrderedKeySpace
        ? KeyScope.ORDERED
        : new KeyScope(command.args().dbNumber());
  }

  private static boolean reads(Queued command) {
    return command.route().mode == Mode.READ || command.route().command.runsScript();
  }

  private static void add(Queued command, Set<Bytes> to) {
    Args args = command.args();
    command.route().command.keys().each(args, i -> to.add(Bytes.of(args.bytes(i))));
  }
}
