package io.vertikv.txn.region.check;

import io.vertikv.raft.membership.Membership;
import io.vertikv.store.group.member.PeerAddresses;
import io.vertikv.store.loop.Backoff;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.txn.region.apply.CheckEntry;
import io.vertikv.txn.region.apply.CheckedKeys;
import io.vertikv.txn.region.apply.UncomparedKeys;
import io.vertikv.txn.region.replica.RegionHost;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The check of one region, at its leader's store. A round proposes a {@link CheckEntry} and collects the checksums at
 * its index, of the {@link UncomparedKeys} or of all. A fault counts only if a second round finds it too, and that round reads
 * all keys. Used only on the home loop.
 */
final class RegionComparison {
  private static final Logger LOG = LoggerFactory.getLogger(RegionComparison.class);
  private static final long POLL_MILLIS_MIN = 10;
  private static final long POLL_MILLIS_MAX = 500;
  /** How long a replica may neither answer nor reach the index. */
  private static final long SILENCE_NANOS_MAX = TimeUnit.SECONDS.toNanos(20);

  /** Sends requests to stores, this one included. */
  interface Stores {
    /** Calls {@code then} once, later. Drops a request that the cluster's version does not have. */
    void ask(long store, CheckRequest request, Consumer<CheckAnswer> then);
  }

  /**
   * The region when its leader proposed the entry.
   *
   * @param index    of the entry; 0: the leader could not propose it
   * @param commitTs of the last write that the leader had applied
   * @param keys     taken from {@code source}
   */
  private record Round(long index, long commitTs, RegionEpoch epoch, Membership members, PeerAddresses addresses,
      UncomparedKeys source, CheckedKeys keys) {
    Round ofAllKeys() { return new Round(index, commitTs, epoch, members, addresses, source, CheckedKeys.ALL); }

    long peerOn(long store) { return addresses.peerOn(store, members); }
  }

  private final Loop home;
  private final Stores stores;
  private final RegionHost.Hosted leader;
  private final Consumer<CheckResult> done;
  private final Runnable suspected;
  private final boolean withTables;
  private final Predicate<RegionEpoch> needsWhole;

  /**
   * A check that has not started.
   *
   * @param needsWhole whether all keys must be read if the region has this epoch
   * @param suspected  runs if the first round finds a fault
   */
  RegionComparison(Loop home, Stores stores, RegionHost.Hosted leader, boolean withTables,
      Predicate<RegionEpoch> needsWhole, Runnable suspected, Consumer<CheckResult> done) {
    this.withTables = withTables;
    this.needsWhole = needsWhole;
    this.home = home;
    this.stores = stores;
    this.leader = leader;
    this.suspected = suspected;
    this.done = done;
  }

  void start() {
    runRound((round, verdict) -> {
      if (verdict.showsFault()) confirm(round, verdict);
      else if (verdict.isComplete()) foundEqual(round, verdict);
      else done.accept(CheckResult.notChecked(verdict.describe()));
    });
  }

  /** A store that misses the result only compares the region once more, should it lead it. */
  private void foundEqual(Round round, CheckVerdict verdict) {
    round.source.wereEqual();
    for (long store : verdict.answers().keySet())
      stores.ask(store,
          new CheckRequest.Equal(leader.id(), round.peerOn(store), round.epoch, round.commitTs, round.keys.isAll()),
          _ -> {});
    int count = verdict.answers().size();
    done.accept(new CheckResult(CheckResult.Outcome.EQUAL,
        (count == 1 ? "the only replica" : count + " replicas") + " read at index " + round.index));
  }

  private void confirm(Round first, CheckVerdict suspicion) {
    LOG.warn("region {} is checked again, because at index {} {}", leader.id(), first.index, suspicion.describe());
    suspected.run();
    runRound((round, verdict) -> {
      if (!round.epoch.equals(first.epoch) || !verdict.showsFault() || !verdict.odd().equals(suspicion.odd()))
        done.accept(CheckResult.notChecked("a second check did not confirm that " + suspicion.describe()));
      else if (verdict.odd().isEmpty()) done.accept(new CheckResult(CheckResult.Outcome.FAULTY, verdict.describe()));
      else replace(round, verdict.odd().getFirst(), verdict.describe());
    });
  }

  /** Another odd replica waits for the next check. */
  private void replace(Round round, long store, String found) {
    stores.ask(store, new CheckRequest.Replace(leader.id(), round.peerOn(store), round.epoch, found), answer -> {
      boolean replaced = answer.kind() == CheckAnswer.Kind.QUARANTINED;
      done.accept(new CheckResult(replaced ? CheckResult.Outcome.REPLACED : CheckResult.Outcome.FAULTY,
          found + "; store " + store + " " + answer.text()));
    });
  }

  private void runRound(BiConsumer<Round, CheckVerdict> then) {
    leader.loop().execute(() -> leader.group().whenLogIsFree(() -> leader.guard().run(() -> {
      // In this order, so that the keys include all writes up to the timestamp, and none after the entry.
      long commitTs = leader.executor().applied().appliedTs();
      UncomparedKeys source = leader.executor().applied().uncompared();
      CheckedKeys keys = source.take();
      long index = 0;
      try {
        index = leader.executor().reconfiguration().proposeCheck();
      } finally {
        Round round = new Round(index, commitTs, leader.region().epoch(), leader.group().membership(),
            leader.group().addresses(), source, keys);
        home.execute(() -> collect(needsWhole.test(round.epoch) ? round.ofAllKeys() : round, then));
      }
    })));
  }

  private void collect(Round round, BiConsumer<Round, CheckVerdict> then) {
    Set<Long> all = round.addresses.stores(round.members);
    if (round.index == 0 || all.size() != round.members.peers().size()) {
      done.accept(CheckResult.notChecked("its leader, range or members are changing"));
      return;
    }
    Set<Long> voters = all.stream().filter(store -> round.members.isVoter(round.peerOn(store)))
        .collect(Collectors.toSet());
    SortedMap<Long, CheckAnswer> answers = new TreeMap<>();
    for (long store : all) {
      CheckRequest read = new CheckRequest.Read(leader.id(), round.peerOn(store), round.index, withTables, round.keys);
      poll(store, read, new Backoff(POLL_MILLIS_MIN, POLL_MILLIS_MAX), home.nanoTime(), answer -> {
        answers.put(store, answer);
        if (answers.size() == all.size()) then.accept(round, new CheckVerdict(answers, voters));
      });
    }
  }

  /** @param aliveNanos when the store last said that it reads */
  private void poll(long store, CheckRequest read, Backoff backoff, long aliveNanos, Consumer<CheckAnswer> then) {
    stores.ask(store, read, answer -> {
      long alive = answer.kind() == CheckAnswer.Kind.READING ? home.nanoTime() : aliveNanos;
      if (answer.isFinal()) then.accept(answer);
      else if (home.nanoTime() - alive > SILENCE_NANOS_MAX) then.accept(CheckAnswer.failed(answer.text()));
      else home.schedule(backoff.nextMillis(), () -> poll(store, read, backoff, alive, then));
    });
  }
}
