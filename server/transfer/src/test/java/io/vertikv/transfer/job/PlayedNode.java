package io.vertikv.transfer.job;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.vertikv.placement.time.Timestamps;
import io.vertikv.redis.command.CommandTable;
import io.vertikv.redis.command.Databases;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.resp.job.ClusterJobs;
import io.vertikv.resp.node.DiskRoom;
import io.vertikv.resp.node.FrontPorts;
import io.vertikv.resp.node.RegionFacts;
import io.vertikv.resp.node.RespConfig;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.session.FrontLoop;
import io.vertikv.resp.session.dispatch.FrontEnds;
import io.vertikv.resp.shared.PasswordCipher;
import io.vertikv.resp.table.ConnectionCommands;
import io.vertikv.resp.table.TransactionCommands;
import io.vertikv.store.background.BackgroundShare;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.Loggers;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;
import io.vertikv.transfer.backup.BackupManifest;
import io.vertikv.transfer.backup.BackupSet;
import io.vertikv.transfer.backup.ClusterSettings;
import io.vertikv.transfer.backup.FolderIdentity;
import io.vertikv.transfer.backup.FolderOrigin;
import io.vertikv.transfer.backup.PartFile;
import io.vertikv.transfer.backup.SnapshotPoint;
import io.vertikv.transfer.backup.WatchedFiles;
import io.vertikv.transfer.copy.BackupMarks;
import io.vertikv.transfer.copy.CannedServer;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyRuntime;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.PastReader;
import io.vertikv.transfer.copy.RedisServer;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.load.Report;
import io.vertikv.transfer.standby.PrimaryAccess;
import io.vertikv.transfer.standby.StandbyNode;
import io.vertikv.transfer.standby.StandbyWatch;
import io.vertikv.txn.fence.WriteFence;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.function.IntConsumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/**
 * The surroundings of one node's jobs, all on the test's thread and in virtual time. A task of the loop runs at once, a
 * thread when the test says so, and the workers answer while a thread waits for a signal.
 */
final class PlayedNode implements Loop, CopyRuntime, Transport {
  static final long STORE = 1;
  static final long TOKEN = 7;
  static final long NOW_TS = Timestamps.of(1_000_000, 0);
  /** The cluster's id. */
  static final String CLUSTER = "c";
  /** The only branch in the cluster's history. */
  static final String TIMELINE = "a";
  /** The tests share it, because its first use derives a key. */
  static final PasswordCipher WITH_SECRET = new PasswordCipher(List.of("secret"), List.of(), new Random(1),
      Runnable::run);
  static final PasswordCipher WITHOUT_SECRET = PasswordCipher.withoutSecret();

  /** Stands for the workers of all stores. */
  @FunctionalInterface
  interface Workers {
    void asked(WorkRequest request, ReplyTarget reply);
  }

  final CannedServer cluster = new CannedServer();
  /** What a standby connects to. */
  final CannedServer otherCluster = new CannedServer();
  final WatchedFiles storage = new WatchedFiles();
  final MemoryRecords stored = new MemoryRecords();
  final JobHost host = new JobHost(this, stored, this, List::of, _ -> this.reachesWorkers, RouteCache::new);
  final JobRecords records = new JobRecords(host, this, () -> {});
  /** The link takes no store for its own, so all requests go to {@link #workers}. */
  final WorkLink workLink = new WorkLink(Job.Claim.NOBODY, host, null);
  Workers workers = (request, reply) -> finish(request.ranges(), reply);
  boolean reachesWorkers = true;

  private final Map<String, String> checkpoints = new HashMap<>(Map.of(BackupMarks.CLUSTER, CLUSTER));
  private final RouteCache routes = new RouteCache();
  private final RandomGenerator random = new Random(1);
  private final List<PlayedThread> unstarted = new ArrayList<>();
  private final Queue<Runnable> requests = new ArrayDeque<>();
  private IntConsumer afterWait = _ -> {};
  private int waits;
  private PlayedThread running;
  private long nanos;

  PlayedNode() {
    cluster.on("BEGIN", NOW_TS).on("ROLLBACK", "+OK").on("RETENTION", "+OK").on("RETENTION LIST", List.of())
        .on("RETENTION TIMELINE", List.of(NOW_TS, TIMELINE))
        .answering("RETENTION TIMELINE ",
            line -> line.endsWith(" " + TIMELINE) ? "+OK" : "-" + ErrorKind.OTHER_TIMELINE.text())
        .on("STANDBY WRITER", "+OK").on("STANDBY GET", CannedServer.settings(WriteFence.CLIENTS, ""))
        .answering("REPLAY", this::replay);
  }

  private Object replay(String line) {
    String[] words = line.split(" ", -1);
    if (words.length == 2) return checkpoints.getOrDefault(words[1], "");
    checkpoints.put(words[1], words[3]);
    return List.of();
  }

  JobNode node() { return node(WITHOUT_SECRET); }

  JobNode node(PasswordCipher cipher) {
    return new JobNode(STORE, cluster.in(this), (_, _, _) -> storage, cipher, false, 2, 4L << 30,
        new FolderOrigin(new FolderIdentity(1, 1, "here"), "", _ -> {}),
        new BackgroundShare(BackgroundShare.SLOWDOWN_MAX));
  }

  PrimaryAccess roles() {
    FrontEnd frontEnd = FrontEnds.create(RespConfig.defaults(),
        new CommandTable(Stream.of(ConnectionCommands.TABLE, TransactionCommands.TABLE).flatMap(List::stream).toList()),
        Map.of(), new Databases(), FrontPorts.of(_ -> false, DiskRoom.ENOUGH, () -> routes));
    FrontLoop loop = new FrontLoop(frontEnd, this, null, RegionFacts.one());
    return new StandbyWatch(new StandbyNode(STORE, cluster.in(this), () -> loop, null, null, () -> 1), Optional::empty)
        .primaryAccess();
  }

  /** @param switchover 0: the role does not stem from one */
  void takeRole(String phase, long switchover) {
    String role = JsonObject
        .of("phase", phase, "owner", STORE, "switchover", switchover, "addresses", "other.invalid:1")
        .encode();
    cluster.on("STANDBY GET", CannedServer.settings(WriteFence.CLIENTS, role));
    routes.learn(routes.settings()
        .changedTo(new WriteFence(WriteFence.CLIENTS, Bytes.utf8(role)).writeTo(new ByteWriter()).toBytes()));
  }

  /** With incremental backups. */
  static SchedulePlan plan(String location, int keep) {
    return new SchedulePlan(new ScheduleTerms(3_600, 60, keep, 1), new JobTarget(location, "", "", 1, 1, ""),
        new JobOrder.NodeShare(1, 0, 100), "");
  }

  static JobOrder order(ClusterJobs.JobKind kind) { return new JobOptions(Map.of()).order(kind, "/backups", ""); }

  static Job job(String id, JobOrder order) {
    return new Job(id, order, 1, Job.JobState.RUNNING, "", 0, Job.Claim.reservedFor(STORE), JobProgress.NONE);
  }

  /** Returns the job "j", which this node has claimed. */
  Job claimed(JobOrder order, Job.JobState state) throws IOException {
    Job job = job("j", order).in(state, "").claimedBy(STORE, TOKEN);
    records.change(board -> board.withSubmitted(job));
    return job;
  }

  JobTerm term(JobOrder order, Job.JobState state, JournalEntry... earlier) throws IOException {
    Job job = claimed(order, state);
    JobLog log = new JobLog(job);
    JobTerm term = new JobTerm(node(), records, workLink, job, log, new Report(log, this::nanoTime, 0));
    for (JournalEntry entry : earlier) term.journal().append(entry);
    return term;
  }

  static List<String> warnings(JobTerm term) {
    return term.log().now().lines().stream().filter(JobProgress.Line::warning).map(JobProgress.Line::text).toList();
  }

  /** Stores a full backup of one key, and returns its entry for a journal. @param history empty: it names none */
  JournalEntry.FullSet storeFull(String chain, long ts, String history, String timeline) throws IOException {
    String id = BackupSet.newId(ts, true, chain, this);
    PartFile file = new PartFile(storage, id, 0, true);
    file.add(new PastReader.Commit(ts, List.of(WriteCommand.of(0, "RAW.SET", "k", "v"))));
    new BackupManifest(id, ts, new BackupManifest.Source(history, 0, timeline, List.of()), file.finish(), List.of(),
        List.of(), ClusterSettings.NONE).writeTo(storage);
    return new JournalEntry.FullSet(id,
        new SnapshotPoint("snapshot", new CopyState.WholeMoment(ts, new CopyState("", "")), timeline, null));
  }

  static void finish(List<KeyRange> ranges, ReplyTarget reply) {
    reply.answered(
        new WorkAnswer.Finished(1, new UnitResult(STORE, ranges, 0, 0, List.of(), false, Bytes.EMPTY, 0, List.of()))
            .encode());
  }

  /** Asserts that the work ends as that of a stopped thread does. */
  static void assertStopped(Executable work) {
    boolean keepsFlag;
    try {
      assertThrows(InterruptedIOException.class, work);
    } finally {
      keepsFlag = Thread.interrupted();
    }
    assertTrue(keepsFlag);
  }

  /** @param action gets the number of the wait for a signal, from 1 on */
  void afterEachWait(IntConsumer action) {
    afterWait = action;
    waits = 0;
  }

  boolean hasThread(String name) { return unstarted.stream().anyMatch(thread -> thread.name.equals(name)); }

  /** Runs the oldest thread of that name until it ends. */
  void runThread(String name) {
    PlayedThread thread = unstarted.stream().filter(each -> each.name.equals(name)).findFirst().orElseThrow();
    unstarted.remove(thread);
    thread.run();
  }

  /** As {@link #runThread}. Returns the lines that the class has logged meanwhile, without those for debugging. */
  List<String> runThreadAndReadLog(String name, Class<?> writer) {
    Logger logger = (Logger) Loggers.factory().getLogger(writer.getName());
    Thread own = Thread.currentThread();
    ListAppender<ILoggingEvent> lines = new ListAppender<>() {
      @Override
      protected void append(ILoggingEvent line) {
        if (Thread.currentThread().equals(own)) super.append(line);
      }
    };
    lines.start();
    logger.addAppender(lines);
    try {
      runThread(name);
    } finally {
      logger.detachAppender(lines);
    }
    return lines.list.stream().filter(line -> line.getLevel().isGreaterOrEqual(Level.INFO))
        .map(ILoggingEvent::getFormattedMessage).toList();
  }

  private final class PlayedThread implements Task {
    private final String name;
    private final Runnable work;
    private boolean isInterrupted;
    private boolean hasEnded;

    PlayedThread(String name, Runnable work) {
      this.name = name;
      this.work = work;
    }

    void run() {
      PlayedThread waiting = running;
      running = this;
      if (isInterrupted) interrupt();
      try {
        work.run();
      } finally {
        isInterrupted = Thread.interrupted();
        hasEnded = true;
        running = waiting;
      }
    }

    @Override
    public void interrupt() {
      isInterrupted = true;
      if (equals(running)) Thread.currentThread().interrupt();
    }

    @Override
    public boolean isAlive() { return !hasEnded; }

    @Override
    public void join() { throw new UnsupportedOperationException(); }
  }

  @Override
  public Task start(String name, Runnable work) {
    unstarted.add(new PlayedThread(name, work));
    return unstarted.getLast();
  }

  @Override
  public Signal newSignal() {
    return new Signal() {
      @Override
      public void raise() {}

      @Override
      public void await(long millis) throws InterruptedIOException {
        pause(millis);
        for (int left = requests.size(); left > 0; left--) requests.remove().run();
        afterWait.accept(++waits);
      }
    };
  }

  @Override
  public void pause(long millis) throws InterruptedIOException {
    if (Thread.currentThread().isInterrupted()) throw ClusterLink.interrupted();
    nanos += Duration.ofMillis(millis).toNanos();
    assertTrue(nanos < Duration.ofHours(1).toNanos(), "the wait does not end");
  }

  @Override
  public long nanoTime() { return nanos; }

  @Override
  public long wallMillis() { return Timestamps.millis(NOW_TS); }

  @Override
  public RandomGenerator random() { return random; }

  @Override
  public RespLink connect(RedisServer server, int connectMillis, int silenceMillis) { return otherCluster.open(); }

  @Override
  public void execute(Runnable task) { task.run(); }

  @Override
  public Cancellable schedule(long delayMillis, Runnable task) { throw new UnsupportedOperationException(); }

  @Override
  public boolean inLoop() { return true; }

  @Override
  public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
    requests.add(() -> workers.asked(WorkRequest.decode(payload), reply));
  }

  @Override
  public void send(long store, GroupMessage message) { throw new UnsupportedOperationException(); }

  @Override
  public void flush() {}
}
