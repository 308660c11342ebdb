package io.vertikv.txn.region.check;

import io.vertikv.store.background.BackgroundRate;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.EngineSnapshot;
import io.vertikv.store.engine.EngineTable;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.FamilyRange;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.txn.region.replica.RegionHost;
import io.vertikv.txn.region.replica.ReplicaData;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads each table and blob file of the engine once in a period, and so finds damage in data that is never read or changed. A replica
 * with damage is quarantined. Damage that cannot be repaired in that way is reported, and its file is read again until it is gone,
 * also after a restart.
 *
 * <p>A pass takes the files that exist when it begins, in the order of their numbers, and goes on after a restart. A blob file has values
 * of many regions, and also values that were replaced. So its damage counts only for a replica whose rows cannot be read. Used only on
 * the home loop.
 *
 * <pre>
 * META k | s    version u8 = 1 | ms u64 when the pass began | next file sized, empty after the pass | last file sized
 *               | (file with a fault sized)*
 * </pre>
 */
final class FileScrub {
  private static final Logger LOG = LoggerFactory.getLogger(FileScrub.class);
  private static final byte[] KEY = {'k', 's'};
  private static final int VERSION = 1;
  private static final long SLICE_BYTES = 4 << 20;
  /** A file's name is its number and a suffix. */
  private static final Comparator<String> BY_NUMBER = Comparator.<String>comparingInt(name -> name.indexOf('.'))
      .thenComparing(Comparator.naturalOrder());

  /** One read by a worker. */
  private sealed interface Step {
    EngineTable file();
  }

  private record Table(EngineTable file) implements Step {}

  private record Blobs(EngineTable file) implements Step {}

  /** Rows of a replica whose values may lie in the damaged part of a blob file. */
  private record Rows(EngineTable file, RegionHost.Hosted replica, KeyRange range) implements Step {}

  /** @param then runs on the home loop, and ends with {@link #pause} */
  private record Reading(long bytes, Runnable then) {}

  private record Fault(Step again, String text) {}

  private final ConsistencyChecks.Environment place;
  private final CheckRecords records;
  private final BackgroundRate pace;
  private final BiPredicate<RegionHost.Hosted, String> quarantine;
  private final Runnable faultsChanged;
  /** The rest of the pass. */
  private final Deque<Step> pass = new ArrayDeque<>();
  /** The reads that follow from damage. They come before the rest of the pass. */
  private final Deque<Step> followUps = new ArrayDeque<>();
  /** By file. */
  private final SortedMap<String, Fault> faults = new TreeMap<>();
  /** The files of faults that are being read again, and have not been found damaged again. */
  private final Set<String> unconfirmed = new HashSet<>();
  /** The files that had faults before the start, until they have been looked up. */
  private final Set<String> earlierFaults = new HashSet<>();
  /** 0: the store has never run the scrub. */
  private long beganMillis;
  private String nextFile = "";
  private String lastFile = "";
  private long passBytes;
  private long retriedMillis;
  private long pauseMillis;
  private boolean busy;
  private boolean stopped;

  /**
   * Blocks.
   *
   * @param quarantine see {@code SafeQuarantine.tryFor}
   */
  FileScrub(ConsistencyChecks.Environment place, CheckRate rate, BiPredicate<RegionHost.Hosted, String> quarantine,
      Runnable faultsChanged) {
    this.place = place;
    pace = new BackgroundRate(() -> rate.ofScrub(passBytes), place.background()::current);
    this.quarantine = quarantine;
    this.faultsChanged = faultsChanged;
    records = new CheckRecords(place.engine(), place.workers());
    byte[] record = place.engine().get(Family.META, KEY, ReadTier.DISK);
    if (record == null) return;
    ByteReader in = new ByteReader(record);
    in.expectVersion(VERSION, "record of the scrub");
    beganMillis = in.u64();
    nextFile = in.text();
    lastFile = in.text();
    while (in.remaining() > 0) earlierFaults.add(in.text());
  }

  /** The first damage that was found and not repaired. */
  Optional<String> fault() {
    return Optional.ofNullable(faults.firstEntry()).map(first -> first.getValue().text);
  }

  void stop() { stopped = true; }

  void everySecond() {
    long nowMillis = place.home().wallMillis();
    long delayMillis = place.config().intervalMillis() / CheckSchedule.DELAY_PART;
    if (beganMillis == 0) {
      beganMillis = nowMillis + delayMillis - place.config().scrubMillis();
      save();
    }
    if (!faults.isEmpty() && followUps.isEmpty() && unconfirmed.isEmpty()
        && Math.abs(nowMillis - retriedMillis) >= delayMillis) {
      retriedMillis = nowMillis;
      faults.values().forEach(fault -> followUps.add(fault.again));
      unconfirmed.addAll(faults.keySet());
    }
    if (busy || stopped) return;
    // The absolute value covers a clock that was ahead.
    boolean isDue = !nextFile.isEmpty() || Math.abs(nowMillis - beganMillis) >= place.config().scrubMillis();
    if (!earlierFaults.isEmpty()) list(this::restoreFaults);
    else if (followUps.isEmpty() && isDue) list(this::listed);
    else readNext();
  }

  private void list(Consumer<List<Step>> then) {
    busy = true;
    place.workers().execute(() -> {
      List<Step> all = new ArrayList<>();
      for (Family family : Family.values()) place.engine().tables(family).forEach(file -> all.add(new Table(file)));
      place.engine().blobFiles().forEach(file -> all.add(new Blobs(file)));
      all.sort(Comparator.comparing(step -> step.file().name(), BY_NUMBER));
      place.home().execute(() -> then.accept(all));
    });
  }

  /** The next retry confirms or clears each fault. */
  private void restoreFaults(List<Step> all) {
    for (Step step : all) {
      String name = step.file().name();
      if (earlierFaults.contains(name))
        faults.put(name, new Fault(step, "the file " + name + " was found damaged before the last start"));
    }
    earlierFaults.clear();
    busy = false;
    noteFaults();
  }

  private void noteFaults() {
    if (!stopped) save();
    faultsChanged.run();
  }

  private void listed(List<Step> all) {
    boolean isNew = nextFile.isEmpty();
    if (isNew) {
      beganMillis = place.home().wallMillis();
      lastFile = all.isEmpty() ? "" : all.getLast().file().name();
    }
    passBytes = all.stream().mapToLong(step -> step.file().sizeBytes()).sum();
    pass.clear();
    for (Step step : all) {
      String name = step.file().name();
      if (isNew || BY_NUMBER.compare(name, nextFile) >= 0 && BY_NUMBER.compare(name, lastFile) <= 0) pass.add(step);
    }
    noteProgress();
    readNext();
  }

  private void noteProgress() {
    nextFile = pass.isEmpty() ? "" : pass.getFirst().file().name();
    if (!stopped) save();
  }

  private void save() {
    ByteWriter out = new ByteWriter().u8(VERSION).u64(beganMillis).sized(nextFile.getBytes(StandardCharsets.UTF_8))
        .sized(lastFile.getBytes(StandardCharsets.UTF_8));
    for (String name : faults.keySet()) out.sized(name.getBytes(StandardCharsets.UTF_8));
    records.write(new EngineBatch().put(Family.META, KEY, out.toByteArray()));
  }

  private void readNext() {
    Step step = followUps.isEmpty() ? pass.poll() : followUps.poll();
    busy = step != null && !stopped;
    if (!busy) return;
    long beganNanos = place.home().nanoTime();
    place.workers().execute(() -> {
      Reading reading = read(step);
      place.home().execute(() -> {
        pauseMillis = pace.restMillis(reading.bytes, beganNanos, place.home().nanoTime());
        reading.then.run();
      });
    });
  }

  /** Ends a step. */
  private void pause() {
    if (followUps.isEmpty()) {
      if (faults.keySet().removeAll(unconfirmed)) noteFaults();
      unconfirmed.clear();
      if (!nextFile.isEmpty()) noteProgress();
    }
    place.home().schedule(pauseMillis, this::readNext);
  }

  /** On a worker. */
  private Reading read(Step step) {
    EngineTable file = step.file();
    try {
      return switch (step) {
        case Table _ -> {
          Optional<String> damage = place.engine().damageIn(file);
          yield new Reading(file.sizeBytes(),
              damage.isEmpty() ? this::pause : () -> repair(step, firstReplicaIn(file), damage.get()));
        }
        case Blobs _ -> {
          Optional<KeyRange> keys = place.engine().damagedKeysIn(file);
          yield new Reading(file.sizeBytes(), keys.isEmpty() ? this::pause : () -> suspect(file, keys.get()));
        }
        case Rows rows -> readSlice(rows);
      };
    } catch (EngineFailure failure) {
      boolean isDamage = failure.kind() == EngineFailure.Kind.CORRUPTION;
      RegionHost.Hosted owner = isDamage && step instanceof Rows rows ? rows.replica : null;
      return new Reading(0, () -> repair(step, owner, failure.getMessage()));
    }
  }

  private Reading readSlice(Rows rows) {
    long bytes = 0;
    try (EngineSnapshot snapshot = place.engine().snapshot();
        EngineCursor cursor = snapshot.scan(new FamilyRange(Family.WRITE, rows.range))) {
      while (cursor.next()) {
        byte[] key = cursor.key();
        if (bytes >= SLICE_BYTES) return new Reading(bytes, () -> {
          followUps.addFirst(new Rows(rows.file, rows.replica, new KeyRange(key, rows.range.end())));
          pause();
        });
        bytes += key.length + cursor.value().length;
      }
    }
    return new Reading(bytes, this::pause);
  }

  private void suspect(EngineTable file, KeyRange keys) {
    LOG.warn("the blob file {} is damaged: reading the rows that may have their values there", file.name());
    for (RegionHost.Hosted replica : place.host().overlapping(keys))
      followUps.add(new Rows(file, replica, keys.intersect(replica.region().range())));
    pause();
  }

  /**
   * One replica is enough, because {@code DamagedTables} then quarantines the others and discards the table. Null: there is none, or the
   * table has the store's own records and cannot be discarded.
   */
  private RegionHost.Hosted firstReplicaIn(EngineTable table) {
    if (table.place().family() == Family.META) return null;
    return place.host().all().stream()
        .filter(each -> table.overlaps(ReplicaData.copied(each.id(), each.region().range()))).findFirst().orElse(null);
  }

  /** @param replica null: no quarantine would help */
  private void repair(Step step, RegionHost.Hosted replica, String damage) {
    String text = "the file " + step.file().name() + " is damaged (" + damage + ")";
    if (replica == null) {
      report(step, text);
      return;
    }
    replica.loop().execute(() -> {
      boolean done = quarantine.test(replica, "the scrub found that " + text);
      place.home().execute(done ? this::pause : () -> report(step, text));
    });
  }

  private void report(Step step, String text) {
    String name = step.file().name();
    LOG.warn("the scrub cannot repair {}: {}", name, text);
    if (faults.isEmpty()) retriedMillis = place.home().wallMillis();
    faults.put(name, new Fault(step instanceof Rows ? new Blobs(step.file()) : step, text));
    unconfirmed.remove(name);
    noteFaults();
    pause();
  }
}
