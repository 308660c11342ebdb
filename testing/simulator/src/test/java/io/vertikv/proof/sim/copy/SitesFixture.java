package io.vertikv.proof.sim.copy;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.kernel.SimRandom;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimThreads;
import io.vertikv.proof.sim.kernel.SimTrace;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.profile.Focus;
import io.vertikv.proof.sim.profile.Swarm;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.transfer.backup.BackupChain;
import io.vertikv.transfer.backup.BackupMoment;
import io.vertikv.transfer.backup.BackupWriter;
import io.vertikv.transfer.backup.CopyPace;
import io.vertikv.transfer.backup.Restore;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.load.Report;
import io.vertikv.transfer.standby.StandbyStatus;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.function.Executable;

/** A simulated world without drawn faults, with an operator's process and a storage for backups. */
abstract class SitesFixture {
  private final SimRandom random = new SimRandom(1);
  private final SimScheduler time = new SimScheduler(random.of("ties"));
  final SimThreads threads = new SimThreads(time, () -> {});
  final CopyWorld world = new CopyWorld(random, time, threads, new SimTrace(time, false),
      new Swarm(random, Focus.NONE, Set.of(), Set.of(), true), Mutation.NONE);
  private final CopiedBank bank = new CopiedBank(world, new Histories());
  final SimProcess tool = new SimProcess(world, 1);
  final MemoryBackups storage = new MemoryBackups(world, random.of("storage"));
  private final StringWriter said = new StringWriter();
  final Report report = new Report(new PrintWriter(said), new PrintWriter(said));

  @AfterEach
  void closeWorld() {
    threads.close();
    world.close();
  }

  /** Returns a site of one node, once it serves. */
  Site site(String name) {
    return serving(new Site(world, name, true, Set.of()));
  }

  /** A site with the sessions of its node's standby and of its jobs, until the node restarts. */
  record InterceptedSite(Site site, InterceptedCluster standby, InterceptedCluster jobs) {}

  InterceptedSite interceptedSite(String name) {
    List<InterceptedCluster> sessions = new ArrayList<>();
    world.interpose(own -> {
      sessions.add(new InterceptedCluster(threads, own));
      return sessions.getLast();
    });
    Site site = site(name);
    world.interpose(UnaryOperator.identity());
    return new InterceptedSite(site, sessions.get(0), sessions.get(1));
  }

  Site serving(Site site) {
    bank.read(site);
    return site;
  }

  static SiteNode node(Site site) { return site.running().getFirst(); }

  ClusterLink link(Site site) { return new ClusterLink(tool.to(site)); }

  RespReply call(Site site, String line) throws IOException { return link(site).call(List.of(line.split(" ", -1))); }

  String text(Site site, String line) throws IOException { return ReplyParts.text(call(site, line)); }

  static void follow(Site standby, Site primary) throws IOException {
    node(standby).order(orders -> orders.follow(primary.addresses(), CheckedStandby.NO_LOGIN, false, false));
  }

  Site standbyOf(Site primary) throws IOException {
    Site standby = site("standby");
    follow(standby, primary);
    awaitState(standby, StandbyStatus.State.FOLLOWING);
    return standby;
  }

  void awaitState(Site site, StandbyStatus.State state) {
    assertTrue(world.eventually(() -> node(site).status().state() == state), () -> node(site).status().toString());
  }

  BackupWriter writer(RespLink.Opener cluster) {
    return new BackupWriter(cluster, storage, 1, CopyPace.UNLIMITED, report);
  }

  BackupChain chain(RespLink.Opener cluster) {
    return new BackupChain(writer(cluster), storage, new ClusterLink(cluster), Duration.ofDays(1), report);
  }

  void restore(RespLink.Opener target, boolean replaces) throws IOException {
    new Restore(new BackupMoment(storage, null, Long.MAX_VALUE, report), report, replaces, false).run(target);
  }

  String said() { return said.toString(); }

  void assertSaid(String text) { assertContains(text, said()); }

  static void assertContains(String part, String text) { assertTrue(text.contains(part), text); }

  static void assertRefused(String cause, Executable order) {
    assertContains(cause, assertThrows(IOException.class, order).getMessage());
  }
}
