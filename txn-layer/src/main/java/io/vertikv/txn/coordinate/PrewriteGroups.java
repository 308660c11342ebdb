package io.vertikv.txn.coordinate;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.region.RegionFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Group commit over regions: concurrent transactions of one coordinator that have the same regions and share no unit are prewritten and committed as one
 * transaction. They share its records, steps and rounds. None has read what another writes, so any order among them is serial. Since their regions are the
 * same, none waits for a region that it does not need.
 *
 * <p>If a group fails, each member starts again alone. Groups are halved after a conflict and grow by one after a success, which bounds the wasted work. On
 * the coordinator's loop.
 */
final class PrewriteGroups {
  private static final int MEMBERS_MAX = 64;
  private static final long BYTES_MAX = 256 << 10;
  /** With so many groups of the same regions in their prewrites, the next one collects members until one returns. */
  private static final int IN_FLIGHT_MAX = 2;
  /** It waits no longer: regions that are far away or have no leader must not delay it by a second round. */
  private static final int WAIT_MILLIS_MAX = 5;
  /** For so long a region's last answer decides whether it gets blind prewrites. */
  private static final long ANSWER_NANOS_MAX = 1_000_000_000;

  /** @param regions ids, in order */
  private record Key(long settings, List<Long> regions) {}

  private record Member(GatheredTx tx, List<Bytes> units, PrewritePhase.Listener told) {}

  private record Answer(boolean prepared, long nanos) {}

  /** The groups of one set of regions. */
  private static final class Lineup {
    /** Null: none collects members. */
    Group open;
    int inFlight;
  }

  private final Coordinator home;
  private final Map<Key, Lineup> lineups = new HashMap<>();
  /** How many transactions of this coordinator hold each unit, or are about to. */
  private final Map<Bytes, Integer> held = new HashMap<>();
  /** By region. */
  private final Map<Long, Answer> answers = new HashMap<>();
  private int membersMax = MEMBERS_MAX;

  PrewriteGroups(Coordinator home) { this.home = home; }

  /**
   * Whether a blind prewrite of these units is likely to succeed. One that fails costs more than the read that it saves, and if a region has no leader, it
   * holds its units in the other regions for seconds. So each region must have prepared a transaction within the last second, and refused none.
   */
  boolean admitsBlind(List<byte[]> units) {
    long nowNanos = home.loop().nanoTime();
    for (byte[] unit : units) {
      Answer last = answers.get(home.regionOf(unit));
      if (last == null || !last.prepared || nowNanos - last.nanos > ANSWER_NANOS_MAX) return false;
      // The client's previous transaction holds its units for some rounds after the reply. A read waits for it; a prewrite would conflict.
      if (held.containsKey(Bytes.of(unit))) return false;
    }
    return true;
  }

  /**
   * Prewrites a transaction that has run on the loop.
   *
   * @param locker the name under which it has read, and locked if it has
   * @param mayShare it has neither locks nor closed regions
   */
  void prewrite(GatheredTx tx, TransactionId locker, boolean mayShare, PrewritePhase.Listener told) {
    List<Bytes> units = new ArrayList<>();
    NavigableSet<Long> regions = new TreeSet<>();
    boolean disjoint = true;
    for (GatheredTx.Unit unit : tx.touched()) {
      units.add(Bytes.of(unit.start));
      regions.add(home.regionOf(unit.start));
      disjoint &= held.merge(units.getLast(), 1, Integer::sum) == 1;
    }
    Member member = new Member(tx, units, told);
    Key key = new Key(tx.settingsNumber(), List.copyOf(regions));
    long bytes = tx.bytes();
    if (mayShare && disjoint && bytes < BYTES_MAX && tx.regions().isEmpty() && !regions.contains(0L)) {
      join(key, locker, member, bytes);
    } else {
      Group alone = new Group(key, locker, null);
      alone.members.add(member);
      alone.send();
    }
  }

  private void join(Key key, TransactionId locker, Member member, long bytes) {
    Lineup lineup = lineups.computeIfAbsent(key, _ -> new Lineup());
    if (lineup.open == null) {
      lineup.open = new Group(key, locker, lineup);
      home.loop().execute(lineup.open::endOfTurn);
    }
    Group group = lineup.open;
    group.members.add(member);
    group.bytes += bytes;
    if (group.members.size() >= membersMax || group.bytes >= BYTES_MAX) group.send();
  }

  private final class Group implements PrewritePhase.Listener {
    private final Key key;
    private final TransactionId locker;
    /** Null: the transaction goes alone. */
    private final Lineup lineup;
    private final List<Member> members = new ArrayList<>();
    private long bytes;
    private Loop.Cancellable timer;

    Group(Key key, TransactionId locker, Lineup lineup) {
      this.key = key;
      this.locker = locker;
      this.lineup = lineup;
    }

    void endOfTurn() {
      if (lineup.open != this) return;
      if (lineup.inFlight < IN_FLIGHT_MAX) send();
      else timer = home.loop().schedule(WAIT_MILLIS_MAX, this::send);
    }

    void send() {
      if (timer != null) timer.cancel();
      if (lineup != null) {
        lineup.open = null;
        lineup.inFlight++;
      }
      List<GatheredTx> all = members.stream().map(Member::tx).toList();
      PrewritePhase.of(home, all.getFirst(), PrewritePhase.plan(home, all, locker, home.random().nextLong()), false,
          this);
    }

    private void returned() {
      if (lineup == null) return;
      if (--lineup.inFlight < IN_FLIGHT_MAX && lineup.open != null) lineup.open.send();
      if (lineup.inFlight == 0) lineups.remove(key);
    }

    @Override
    public void committed() {
      returned();
      if (members.size() >= membersMax) membersMax = Math.min(MEMBERS_MAX, membersMax + 1);
      long nowNanos = home.loop().nanoTime();
      for (long region : key.regions) {
        Answer last = answers.get(region);
        if (last == null || last.prepared || nowNanos - last.nanos > ANSWER_NANOS_MAX)
          answers.put(region, new Answer(true, nowNanos));
      }
      home.counters().committed.add(members.size() - 1);
      tellAll(PrewritePhase.Listener::committed);
    }

    @Override
    public void refused() {
      for (long region : key.regions) answers.put(region, new Answer(false, home.loop().nanoTime()));
    }

    @Override
    public void lost(boolean conflict) {
      returned();
      boolean shared = members.size() > 1;
      if (conflict && shared) membersMax = Math.max(1, members.size() / 2);
      // Which member had the conflict is not known.
      tellAll(told -> told.lost(conflict && !shared));
    }

    @Override
    public void failed(RegionFailure failure) {
      returned();
      // A defect may be that of another member, and each may be small enough alone.
      boolean ofOthers = failure instanceof RegionFailure.Defect || failure instanceof RegionFailure.TooLarge;
      if (ofOthers && members.size() > 1) tellAll(told -> told.lost(false));
      else tellAll(told -> told.failed(failure));
    }

    /** An exception of one member must not keep the others from their replies. */
    private void tellAll(Consumer<PrewritePhase.Listener> outcome) {
      for (Member member : members) {
        try {
          outcome.accept(member.told);
        } catch (RuntimeException defect) {
          home.loop().execute(() -> {
            throw defect;
          });
        }
      }
    }

    @Override
    public void released() {
      for (Member member : members) {
        for (Bytes unit : member.units) held.computeIfPresent(unit, (_, count) -> count == 1 ? null : count - 1);
      }
    }
  }
}
