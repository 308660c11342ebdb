package io.vertikv.proof.sim.copy;

import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.node.SimFacts;
import io.vertikv.proof.sim.node.SimFront;
import io.vertikv.proof.sim.node.SimStore;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.Databases;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.resp.admin.AdminCommands;
import io.vertikv.resp.admin.ServerCommands;
import io.vertikv.resp.change.SnapshotCursor;
import io.vertikv.resp.cluster.ClusterClients;
import io.vertikv.resp.node.FrontPorts;
import io.vertikv.resp.replication.RedisReplication;
import io.vertikv.resp.session.FrontLoop;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.resp.shared.PasswordCipher;
import io.vertikv.resp.shared.RecordAccess;
import io.vertikv.server.core.NodeCore;
import io.vertikv.server.feature.JobsFeature;
import io.vertikv.server.feature.NodeFeature;
import io.vertikv.transfer.copy.CopyJob;
import io.vertikv.transfer.job.JobBoard;
import io.vertikv.transfer.job.JobNode;
import io.vertikv.transfer.job.JobService;
import io.vertikv.transfer.job.JobsStatus;
import io.vertikv.transfer.standby.StandbyNode;
import io.vertikv.transfer.standby.StandbyOrders;
import io.vertikv.transfer.standby.StandbyStatus;
import io.vertikv.transfer.standby.StandbyWatch;
import io.vertikv.txn.fence.IncompleteCopy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** What a server adds to the core of a node, for one incarnation: the server's commands, and the standby's real watch and orders. */
final class SiteNode implements SimFront.Shell, RedisReplication {
  /** A simulated node opens no sockets. */
  private static final String LEFT_OUT = "MIGRATE";

  /** With these, a node works on two units of a job at a time. */
  private static final int PROCESSORS = 2;
  private static final long HEAP_BYTES = 1L << 30;

  /** An order of an operator. */
  @FunctionalInterface
  interface Order {
    void giveTo(StandbyOrders orders) throws IOException;
  }

  private final SimStore store;
  private final Mutation mutation;
  private final SimProcess process;
  private final SimFacts facts;
  private final StandbyNode node;
  private final StandbyWatch watch;
  private final StandbyOrders orders;
  private final JobService jobService;
  private final JobsFeature jobs;
  private FrontLoop loop;

  SiteNode(Site site, SimStore store, NodeCore core, SimProcess process, CopyWorld world) {
    this.mutation = world.mutation;
    this.store = store;
    this.process = process;
    facts = new SimFacts(store, site.name());
    node = new StandbyNode(store.id(), process.inside(this), () -> loop,
        Path.of(System.getProperty("java.io.tmpdir")), () -> {
          throw new IOException("no simulated node has TLS");
        }, () -> core.routing().routes().map().count());
    watch = new StandbyWatch(node, core.store()::appliedSettings);
    orders = new StandbyOrders(node);
    jobService = new JobService(new JobNode(store.id(), process.inside(this),
        (target, _, _) -> world.storage(target.location(), store.id()), PasswordCipher.withoutSecret(), false,
        PROCESSORS,
        HEAP_BYTES, site.folderOf(store.id()), core.store().ports().background()), watch.primaryAccess());
    jobs = new JobsFeature(jobService);
  }

  @Override
  public NodeFeature jobs() { return jobs; }

  JobBoard jobBoard() { return jobService.board(); }

  JobsStatus jobsStatus() { return jobService.status(); }

  RecordAccess records() { return new RecordAccess(loop.loop(), loop::begin); }

  SimStore store() { return store; }

  StandbyNode standbyNode() { return node; }

  StandbyStatus status() { return watch.status(); }

  /** Runs the order on a thread of the node, and waits for it. */
  void order(Order order) throws IOException {
    boolean[] done = {false};
    try {
      new CopyJob(process, "order", () -> {
        order.giveTo(orders);
        done[0] = true;
      }).await();
    } catch (IOException refused) {
      throw new IOException("store " + store.id() + " says: " + refused.getMessage(), refused);
    }
    if (!done[0]) throw new IOException("store " + store.id() + " has died");
  }

  @Override
  public List<CommandSpec> commands(Databases databases) {
    return ServerCommands.table(databases).stream().filter(command -> !command.name().equals(LEFT_OUT)).toList();
  }

  @Override
  public Map<String, SessionCommand> sessionCommands() {
    Map<String, SessionCommand> all = new HashMap<>(AdminCommands.all(facts));
    all.remove(LEFT_OUT);
    if (mutation == Mutation.JOB_SKIPS_A_RANGE) all.computeIfPresent("SNAPSHOT|SCAN-KEPT", (_, scan) -> skipping(scan));
    return all;
  }

  /** The node's own sessions find nothing in the range that has the first account. */
  private static SessionCommand skipping(SessionCommand scan) {
    byte[] skipped = RedisKeys.header(0, CopiedBank.FIRST_ACCOUNT.getBytes(StandardCharsets.UTF_8));
    return (session, args) -> session.isInternal() && SnapshotCursor.parse(args.text(3)).rest().contains(skipped)
        ? RespReply.array(RespReply.NIL, RespReply.EMPTY_ARRAY, RespReply.integer(0))
        : scan.run(session, args);
  }

  @Override
  public FrontPorts addPorts(FrontPorts ports) {
    return mutation.ports(ports.withServer(this, ClusterClients.NONE, List::of));
  }

  @Override
  public void start(FrontLoop started) {
    loop = started;
    process.start("start", watch::start);
    jobs.start();
  }

  @Override
  public void die() { process.kill(); }

  @Override
  public Optional<MasterLink> primary() { return watch.status().asMaster(); }

  @Override
  public IncompleteCopy incompleteCopy() { return watch.incompleteCopy(); }

  @Override
  public void yieldTo(String addresses, MasterLogin login, boolean tls, boolean dryRun, Consumer<RespReply> done) {
    process.start("order", () -> {
      try {
        done.accept(StandbyOrders.repeated(() -> orders.replyToYield(addresses, login, tls, dryRun)));
      } catch (IOException refused) {
        done.accept(StandbyOrders.replyTo(refused));
      } catch (Exception defect) {
        throw new IllegalStateException(defect);
      }
    });
  }
}
