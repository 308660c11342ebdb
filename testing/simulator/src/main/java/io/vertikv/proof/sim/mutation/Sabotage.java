package io.vertikv.proof.sim.mutation;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.store.raftlog.GroupLog;
import io.vertikv.store.raftlog.LogOperation;
import io.vertikv.store.raftlog.SegmentedLog;
import io.vertikv.store.raftlog.StoredEntry;
import io.vertikv.store.raftlog.StoredState;
import io.vertikv.store.raftlog.writer.AckTarget;
import io.vertikv.store.raftlog.writer.LogAdmission;
import io.vertikv.store.raftlog.writer.LogSink;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.txn.region.ForwardingOperation;
import io.vertikv.txn.region.LeaderLogs;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.route.RouteConfig;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;

/** Ports that do something wrong; see {@link Mutation}. */
public final class Sabotage {
  /** As {@code Tombstone} has it. */
  private static final int TOMBSTONE_KEY = 17;

  private Sabotage() {}

  static LeaderLogs resolvingAtOnce(LeaderLogs logs) {
    return (LeaderLogs) Proxy.newProxyInstance(LeaderLogs.class.getClassLoader(), new Class<?>[]{LeaderLogs.class},
        (_, method, arguments) -> method.getName().equals("resolve") ? arguments[0] : method.invoke(logs, arguments));
  }

  static LogSink withoutHardState(LogSink sink) {
    return rewriting(sink,
        append -> new LogOperation.Append(append.group(), Optional.empty(), append.entries()));
  }

  static LogSink withoutVote(LogSink sink) {
    return rewriting(sink, append -> new LogOperation.Append(append.group(),
        append.state().map(state -> new StoredState(state.term(), 0, state.commit())), append.entries()));
  }

  static LogSink withoutJoining(LogSink sink) {
    return rewriting(sink, append -> new LogOperation.Append(append.group(), append.state(), append.entries()));
  }

  static LogSink keepingTails(LogSink sink, SegmentedLog logs) {
    return rewriting(sink, append -> {
      GroupLog log = logs.group(append.group());
      if (append.entries().isEmpty()) return append;
      List<StoredEntry> entries = new ArrayList<>(append.entries());
      long next = entries.getLast().index() + 1;
      if (next > log.firstIndex() && next <= log.lastIndex()) {
        entries.addAll(log.entries(next, log.lastIndex() + 1, Long.MAX_VALUE));
      }
      return new LogOperation.Append(append.group(), append.state(), entries);
    });
  }

  static LogSink acknowledgingAtOnce(LogSink sink) {
    return (operation, loop, target) -> {
      if (!(operation instanceof LogOperation.Append)) return sink.append(operation, loop, target);
      AckTarget nobody = done -> {};
      LogAdmission admission = sink.append(operation, loop, nobody);
      if (admission == LogAdmission.ACCEPTED) loop.execute(() -> target.onDurable(operation));
      return admission;
    };
  }

  /** The target still hears of the operation that it gave. */
  private static LogSink rewriting(LogSink sink, UnaryOperator<LogOperation.Append> rewrite) {
    return (operation, loop, target) -> operation instanceof LogOperation.Append append
        ? sink.append(rewrite.apply(append), loop, done -> target.onDurable(operation))
        : sink.append(operation, loop, target);
  }

  /** As {@code RegionKeys} has it: 'r', the region's id, the kind of record, and for requests their index. */
  public static boolean isRequests(Family family, byte[] key) {
    return family == Family.META && key.length == 18 && key[0] == 'r' && key[9] == 3;
  }

  public static void copyWithoutRequestsOfOthers(long region, EngineBatch from, EngineBatch to) {
    copy(from, to, (family, key) -> !isRequests(family, key) || new ByteReader(key, 1, 8).u64() == region);
  }

  /** The changes of a batch to data alone. */
  public static EngineBatch withoutRegionRecords(EngineBatch batch) {
    EngineBatch data = new EngineBatch();
    copy(batch, data, (family, key) -> family != Family.META);
    return data;
  }

  static boolean hasOnlyStonesOfMerges(EngineBatch batch) {
    Set<Boolean> stones = new HashSet<>();
    copy(batch, new EngineBatch(), (family, key) -> stones.add(family == Family.META && key.length == TOMBSTONE_KEY
        && key[0] == 'd' && new ByteReader(key, TOMBSTONE_KEY - Long.BYTES, Long.BYTES).u64() == 0));
    return stones.equals(Set.of(true));
  }

  /** By appending it again, because the appliers have noted positions in the batch. */
  public static void keepFirstRowOfEachKey(EngineBatch batch) {
    Map<Bytes, byte[]> first = new TreeMap<>();
    Map<Bytes, byte[]> newest = new TreeMap<>();
    batch.forEach(new EngineBatch.Visitor() {
      @Override
      public void put(Family family, byte[] key, byte[] value) {
        if (family != Family.WRITE) return;
        first.putIfAbsent(Bytes.of(key), value);
        newest.put(Bytes.of(key), value);
      }

      @Override
      public void delete(Family family, byte[] key) {
        if (family == Family.WRITE) newest.remove(Bytes.of(key));
      }

      @Override
      public void deleteOnce(Family family, byte[] key) { delete(family, key); }

      @Override
      public void deleteRange(Family family, KeyRange range) {
        if (family == Family.WRITE) newest.keySet().removeIf(key -> range.contains(key.array()));
      }
    });
    newest.forEach((key, value) -> {
      if (!Arrays.equals(value, first.get(key))) batch.put(Family.WRITE, key.array(), first.get(key));
    });
  }

  /** All that is deleted, and of what is put that. */
  static void copy(EngineBatch from, EngineBatch to, BiPredicate<Family, byte[]> put) {
    from.forEach(new EngineBatch.Visitor() {
      @Override
      public void put(Family family, byte[] key, byte[] value) {
        if (put.test(family, key)) to.put(family, key, value);
      }

      @Override
      public void delete(Family family, byte[] key) { to.delete(family, key); }

      @Override
      public void deleteOnce(Family family, byte[] key) { to.deleteOnce(family, key); }

      @Override
      public void deleteRange(Family family, KeyRange range) { to.deleteRange(family, range); }
    });
  }

  /** Its answers keep their version and their length. */
  public static RequestDispatcher.RequestHandler answeringWithZeros(RequestDispatcher.RequestHandler handler) {
    return (from, payload, answer) -> handler.asked(from, payload,
        said -> answer.accept(Arrays.copyOf(new byte[]{said[0]}, said.length)));
  }

  static RegionOperation readAsWrite(RegionOperation read) {
    if (read.mode() != RegionOperation.Mode.READ || !read.is(OperationTrait.OF_CLIENT)) return read;
    return new ForwardingOperation(read) {
      @Override
      public Mode mode() { return Mode.WRITE; }
    };
  }

  static RouteConfig withoutDeadlines(RouteConfig c) {
    return new RouteConfig(c.requestIds(), TimeUnit.DAYS.toNanos(1), c.answerWaitNanos(), c.retryMillis(),
        c.busyRegionNanos(), c.alwaysTriesLocks(), c.limits());
  }

  static RegionConfig withoutDeadlines(RegionConfig c) {
    return new RegionConfig(c.versionCacheBytesMax(), c.batchBytesMax(), c.entryBytesMax(), c.unappliedBytesMax(),
        c.runOperationsMax(), c.loadRoundsMax(), TimeUnit.DAYS.toNanos(1), c.retentionMillis(), c.garbageEntriesMax(),
        c.requests(), c.remindersPerEntry(), c.workBytesMax());
  }
}
