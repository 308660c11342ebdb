package io.vertikv.transfer.replication;

import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.copy.Applier;
import io.vertikv.transfer.copy.BulkLoader;
import io.vertikv.transfer.copy.SearchWrites;
import io.vertikv.txn.split.KeyUnits;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The keys that do not match the offset of a master's stream, because one of its commands could not be repeated here.
 *
 * <p>Such a key is <em>waiting</em> until it has been copied from the master. The copy has an offset of its own, later than the stream's, so the key is
 * then <em>ahead</em> until the stream gets there. In both states a command that touches it is skipped: its effect on the key comes with the copy. If
 * that command writes other keys too, all keys that it writes wait for a copy, which takes them at one offset.
 *
 * <p>This is kept in memory only. Meanwhile the checkpoint is marked, so that another follower begins with a full copy. For one thread.
 */
final class StaleKeys implements Applier.Policy {
  /** Beyond it, further keys are losses. */
  static final int KEYS_MAX = 100_000;

  /** Finds the keys of a command that this server does not know. */
  @FunctionalInterface
  interface KeyFinder {
    List<Key> keysOf(WriteCommand command) throws IOException;
  }

  private final Losses losses;
  private final KeyFinder master;
  /** With the reason. */
  private final Map<Key, String> waiting = new LinkedHashMap<>();
  /** With the offset of the copy. */
  private final Map<Key, Long> ahead = new HashMap<>();
  private long offset;
  /** A command that runs alone leaves no record of its failure in the cluster, so its checkpoint is marked until the outcome is noted. */
  private boolean unverified;

  StaleKeys(Losses losses, KeyFinder master) {
    this.losses = losses;
    this.master = master;
  }

  /** @param transactionEnd the stream's offset after the transaction whose commands come next */
  void reach(long transactionEnd) {
    offset = transactionEnd;
  }

  /** All up to the offset that was reached is committed. */
  void committed() {
    unverified = false;
    ahead.values().removeIf(copiedAt -> copiedAt <= offset);
  }

  boolean isEmpty() { return waiting.isEmpty() && ahead.isEmpty(); }

  boolean isUnverified() { return unverified; }

  int waitingCount() { return waiting.size(); }

  List<Key> waiting() { return List.copyOf(waiting.keySet()); }

  void copied(Key key, long masterOffset) {
    waiting.remove(key);
    ahead.put(key, masterOffset);
  }

  void notCopied(Key key, String why) { lost(shown(key) + " (" + waiting.remove(key) + ") was not copied: " + why); }

  /** After a flush, or when the master may be another one, which never had what was copied. */
  void distrustCopies() {
    ahead.keySet().forEach(key -> waiting.put(key, "its copy is outdated"));
    ahead.clear();
  }

  void clear() {
    waiting.clear();
    ahead.clear();
  }

  static String shown(Key key) { return KeyUnits.printable(key.name()) + " of database " + key.db(); }

  @Override
  public boolean admits(WriteCommand command) {
    if (Applier.runsAlone(command)) {
      unverified = true;
      if (!isEmpty()) changesUnnamedKeys(command);
      return true;
    }
    TouchedKeys keys = isEmpty() ? null : TouchedKeys.of(command).orElse(null);
    if (keys == null) return true;
    if (!keys.readsOthers() && Stream.concat(keys.written().stream(), keys.read().stream()).noneMatch(this::isStale))
      return true;
    if (!keys.written().stream().allMatch(this::isStale))
      await(keys.written(), BulkLoader.shown(command) + " depends on a key that had to be copied");
    return false;
  }

  private boolean isStale(Key key) { return waiting.containsKey(key) || ahead.getOrDefault(key, -1L) >= offset; }

  private void changesUnnamedKeys(WriteCommand command) {
    if (command.name().equals("FUNCTION")) return;
    distrustCopies();
    if (command.name().equals("EVAL")) lost("a script ran while keys that it may read had to be copied");
    if (!command.name().equals("SWAPDB")) return;
    int one = Integer.parseInt(command.text(1));
    int other = Integer.parseInt(command.text(2));
    await(waiting().stream().filter(key -> key.db() == one || key.db() == other)
        .map(key -> new Key(key.db() == one ? other : one, key.name())).toList(), "its database was swapped");
  }

  @Override
  public void failed(WriteCommand command, String why) {
    String reason = BulkLoader.shown(command) + ": " + why;
    if (Applier.runsAlone(command) || command.name().equals("EVALSHA") || SearchWrites.isKeyless(command.name())) {
      lost(reason);
      return;
    }
    try {
      Optional<TouchedKeys> known = TouchedKeys.of(command);
      List<Key> keys = known.isPresent() ? known.get().written() : master.keysOf(command);
      if (keys.isEmpty()) lost(reason);
      await(keys, reason);
    } catch (IOException unknown) {
      lost(reason + " (the master does not name its keys: " + unknown.getMessage() + ")");
    }
  }

  private void await(List<Key> keys, String reason) {
    for (Key key : keys) {
      ahead.remove(key);
      if (waiting.size() + ahead.size() < KEYS_MAX) waiting.putIfAbsent(key, reason);
      else if (!waiting.containsKey(key)) lost(shown(key) + " (" + reason + "): too many keys wait for a copy");
    }
  }

  @Override
  public void lost(String what) { losses.add(what); }

  @Override
  public String note() { return isEmpty() && !unverified ? losses.note() : losses.note() + FollowCheckpoint.STALE; }
}
