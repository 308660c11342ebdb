package io.vertikv.transfer.job;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.resp.job.JobRecordHead;
import io.vertikv.resp.shared.RecordAccess;
import io.vertikv.resp.shared.RecordContent;
import io.vertikv.resp.shared.SharedRecord;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyRuntime;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.txn.Tx;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** This node's copy of the {@link JobBoard}, and the way to the stored board and journal. Any thread, unless a method says otherwise. */
final class JobRecords implements RecordContent<JobBoard> {
  private static final long WAIT_MILLIS = 60_000;

  private final JobHost host;
  private final CopyRuntime runtime;
  private final SharedRecord<JobBoard> shared;
  private final RecordAccess access;
  private final Runnable changed;
  private volatile JobBoard board = JobBoard.EMPTY;
  private volatile List<Long> others = List.of();

  /** @param changed runs on the home loop when a newer board is in force */
  JobRecords(JobHost host, CopyRuntime runtime, Runnable changed) {
    this.host = host;
    this.runtime = runtime;
    this.changed = changed;
    shared = new SharedRecord<>(this, host.loop(), host.regions(), host.transport(), (_, written) -> written.run());
    access = new RecordAccess(host.loop(), host.regions());
  }

  /** Only for the home loop. */
  SharedRecord<JobBoard> shared() {
    return shared;
  }

  /** On the home loop, once a second. */
  void look() {
    others = host.others().get();
    shared.lookWithoutTelling(others);
  }

  /** The ids of all other stores, as of the last {@link #look}. */
  List<Long> others() {
    return others;
  }

  boolean isPaused() { return board.active().filter(job -> job.state() == Job.JobState.PAUSED).isPresent(); }

  @Override
  public byte[] key() { return RedisKeys.jobs(); }

  @Override
  public RequestKind requestKind() { return RequestKind.JOBS; }

  @Override
  public JobBoard empty() { return JobBoard.EMPTY; }

  @Override
  public JobBoard current() { return board; }

  @Override
  public void adopt(JobBoard newer) {
    board = newer;
    changed.run();
  }

  @Override
  public long number(JobBoard content) { return content.number(); }

  @Override
  public long numberOf(byte[] encoded) { return JobRecordHead.readFrom(new ByteReader(encoded)).number(); }

  @Override
  public byte[] encode(JobBoard content) { return content.encode(); }

  @Override
  public JobBoard decode(byte[] encoded) { return JobBoard.decode(encoded); }

  /** Does not block. @param told on the home loop; null: it is done */
  void change(UnaryOperator<JobBoard> change, Consumer<CommandError> told) {
    host.loop().execute(() -> {
      others = host.others().get();
      shared.know(others);
      shared.change(change, host.loop(), told);
    });
  }

  /** Blocks until the change is stored. @throws Refusal it may or may not be */
  void change(UnaryOperator<JobBoard> change) throws IOException {
    this.<Void>await(told -> change(change, failure -> told.accept(new RecordAccess.Outcome<>(null, failure))));
  }

  /** Blocks until the stored board is in force. */
  void refresh() throws IOException {
    this.<Void>await(
        told -> shared.refresh(host.loop(), failure -> told.accept(new RecordAccess.Outcome<>(null, failure))));
  }

  /** Blocks. Returns the entries from an index on, up to the first that is missing. */
  List<byte[]> readEntries(long from, int count) throws IOException {
    List<byte[]> keys = entryKeys(from, count);
    return await(told -> access.run(keys, false,
        tx -> keys.stream().map(key -> RecordAccess.get(tx, key)).takeWhile(Objects::nonNull).toList(), told));
  }

  /** Blocks. @throws Refusal also if the job is not claimed with the token */
  void writeEntry(long token, long index, byte[] entry) throws IOException {
    changeEntries(token, entryKeys(index, 1), (tx, key) -> RecordAccess.put(tx, key, entry));
  }

  /** As {@link #writeEntry}. */
  void deleteEntries(long token, long from, int count) throws IOException {
    changeEntries(token, entryKeys(from, count), Tx::delete);
  }

  private void changeEntries(long token, List<byte[]> entries, BiConsumer<Tx, byte[]> change) throws IOException {
    List<byte[]> keys = Stream.concat(Stream.of(key()), entries.stream()).toList();
    this.<Boolean>await(told -> access.run(keys, true, tx -> {
      JobRecordHead.requireClaim(tx, token);
      for (byte[] entry : entries) change.accept(tx, entry);
      return true;
    }, told));
  }

  private static List<byte[]> entryKeys(long from, int count) {
    return IntStream.range(0, count).mapToObj(i -> RedisKeys.jobEntry(from + i)).toList();
  }

  /** Every failure counts as a passing one: a job cannot even fail without its records. */
  private <T> T await(Consumer<Consumer<RecordAccess.Outcome<T>>> onLoop) throws IOException {
    if (Thread.currentThread().isInterrupted()) throw ClusterLink.interrupted();
    AtomicReference<RecordAccess.Outcome<T>> outcome = new AtomicReference<>();
    CopyRuntime.Signal ended = runtime.newSignal();
    host.loop().execute(() -> onLoop.accept(told -> {
      outcome.set(told);
      ended.raise();
    }));
    while (outcome.get() == null) ended.await(WAIT_MILLIS);
    CommandError failure = outcome.get().failure();
    if (failure != null) throw new Refusal(ErrorKind.TRY_AGAIN, "the records of the job: " + failure.text());
    return outcome.get().content();
  }
}
