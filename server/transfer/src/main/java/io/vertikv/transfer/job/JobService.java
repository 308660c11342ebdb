package io.vertikv.transfer.job;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.job.ClusterJobs;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.transfer.copy.CopyRuntime;
import io.vertikv.transfer.standby.PrimaryAccess;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A node's part in the cluster's jobs. Any thread, unless a method says otherwise; nothing here blocks. */
public final class JobService implements ClusterJobs {
  static final String UNPROTECTED = "the credentials and keys of this job can be recovered from the data folders "
      + "until a cluster-secret is required";
  private static final String TEMPORARY = "the credentials of this job are temporary, and are not renewed: "
      + "the job fails if they expire before its end. Nodes renew their own credentials";

  private final JobNode node;
  private JobHost host;
  private JobRecords records;
  private JobWorker worker;
  private JobWatch watch;
  private final PrimaryAccess roles;
  private final MarkAges ages;
  private ScheduleOrders scheduleOrders;
  private ScheduleKeeper keeper;
  private ScheduleCopier copier;
  private HeartbeatSender heartbeats;

  public JobService(JobNode node, PrimaryAccess roles) {
    this.node = node;
    this.roles = roles;
    ages = new MarkAges(() -> node.runtime().nanoTime(), () -> host.loop().wallMillis());
  }

  /** Once, before the node starts. */
  public void attach(JobHost home) {
    host = home;
    records = new JobRecords(host, node.runtime(), () -> {
      ages.see(board());
      worker.boardChanged();
      watch.boardChanged();
    });
    worker = new JobWorker(node, host.loop(), records);
    watch = new JobWatch(node, host, records, new WorkLink(node.store(), host, worker));
    scheduleOrders = new ScheduleOrders(node, host, records, roles, this::newJob);
    keeper = new ScheduleKeeper(node, host, records, roles, ages, order -> newJob(newId(node.runtime()), order));
    copier = new ScheduleCopier(node, records, roles);
    heartbeats = new HeartbeatSender(node, records);
  }

  /** On the home loop, once the front end has started and the cluster version supports jobs. */
  public void start() {
    records.shared().doubt();
    records.look();
    worker.start();
    watch.start();
  }

  /** On the home loop. Another node goes on with this one's work. */
  public void stop() {
    records.shared().stop();
    keeper.stop();
    copier.stop();
    heartbeats.stop();
    watch.stop();
    worker.stop();
  }

  /** On the home loop, once a second after the start. */
  public void tick() {
    records.look();
    if (!node.gateway()) {
      heartbeats.tick();
      keeper.tick();
    }
    copier.tick();
  }

  /** On the home loop: there is a new connection to the store, which may have missed changes. */
  public void connected(long store) {
    if (board().number() > 0) records.shared().connected(store);
    heartbeats.storeConnected();
  }

  public Map<RequestKind, RequestDispatcher.RequestHandler> handlers() {
    return Map.of(RequestKind.JOBS, records.shared(), RequestKind.JOB_WORK,
        (_, payload, answer) -> worker.asked(WorkRequest.decode(payload), outcome -> {
          answer.accept(outcome.encode());
          host.transport().flush();
        }));
  }

  /** The jobs as this node has last heard of them. While one is active, that is about a second ago. */
  public JobBoard board() {
    return records.current();
  }

  /**
   * Puts a job on record, unless one with its id is there.
   *
   * @param told on the home loop; null: the job is on record. Otherwise another job is active, or the record cannot be written
   */
  private void submit(Job job, Consumer<CommandError> told) {
    records.change(board -> board.withSubmitted(job), told);
  }

  private Job newJob(String id, JobOrder order) {
    boolean isExposed = !order.target().sealed().isEmpty() && !node.cipher().protects();
    return new Job(id, order, host.loop().wallMillis(), Job.JobState.RUNNING, "", 0,
        Job.Claim.reservedFor(node.gateway() ? Job.Claim.NOBODY : node.store()),
        isExposed ? JobProgress.NONE.withLine(true, UNPROTECTED) : JobProgress.NONE);
  }

  /** The cipher must be prepared. */
  private Job newJob(String id, JobOrder order, TargetSecrets secrets) {
    Job job = newJob(id, order.withSealed(secrets.seal(node.cipher())));
    return secrets.sessionToken().isEmpty() ? job : job.withWarning(TEMPORARY);
  }

  /** An id for a new job. */
  public static String newId(CopyRuntime runtime) {
    return HexFormat.of().toHexDigits(runtime.random().nextInt());
  }

  @Override
  public void submit(JobKind kind, String target, Map<String, String> given, String user, Consumer<RespReply> done) {
    JobOptions options = new JobOptions(given);
    String named = options.id();
    TargetSecrets secrets = options.secrets();
    JobOrder order = options.order(kind, target, user);
    String id = named.isEmpty() ? newId(node.runtime()) : named;
    Consumer<CommandError> told = replying(done, () -> RespReply.bulk(id));
    if (secrets.equals(TargetSecrets.NONE)) submit(newJob(id, order), told);
    else node.cipher().prepare(() -> submit(newJob(id, order, secrets), told));
  }

  @Override
  public void list(String id, Consumer<RespReply> done) {
    records.shared().refresh(host.loop(), replying(done, () -> {
      List<Job> jobs = id == null ? board().jobs() : List.of(board().named(id));
      return RespReply.bulk(new JsonArray(jobs.stream().map(Job::toJson).toList()).encode());
    }));
  }

  @Override
  public void control(Control control, String id, Consumer<RespReply> done) {
    Job.JobState wanted = switch (control) {
      case PAUSE -> Job.JobState.PAUSED;
      case RESUME -> Job.JobState.RUNNING;
      case CANCEL -> Job.JobState.CANCELLED;
    };
    records.change(board -> {
      Job job = board.named(id);
      if (job.isDecided() && job.state() != wanted)
        throw new CommandError("ERR the job has ended: " + job.state().label());
      return board.withActive(job::equals, active -> active.in(wanted, ""));
    }, replying(done, () -> RespReply.OK));
  }

  /** As of {@link #board}. */
  public JobsStatus status() { return new JobsStatus(board(), ages::ageMillis); }

  @Override
  public void status(Consumer<RespReply> done) {
    records.shared().refresh(host.loop(), replying(done, () -> {
      JsonObject json = status().toJson();
      return RespReply.bulk((node.gateway() ? json : node.folder().describe(node.store(), json)).encode());
    }));
  }

  @Override
  public void schedule(String target, Map<String, String> options, String user, Consumer<RespReply> done) {
    scheduleOrders.set(ScheduleRequest.parse(target, options, user), done);
  }

  @Override
  public void unschedule(Consumer<RespReply> done) { scheduleOrders.end(done); }

  @Override
  public void exportSchedule(Consumer<RespReply> done) { scheduleOrders.export(done); }

  static Consumer<CommandError> replying(Consumer<RespReply> done, Supplier<RespReply> success) {
    return failure -> done.accept(failure == null ? replyOf(success) : RespReply.error(failure.text()));
  }

  private static RespReply replyOf(Supplier<RespReply> success) {
    try {
      return success.get();
    } catch (CommandError refused) {
      return RespReply.error(refused.text());
    }
  }
}
