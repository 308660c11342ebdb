package io.vertikv.proof.sim.copy;

import io.vertikv.proof.sim.kernel.SimRandom;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimThreads;
import io.vertikv.proof.sim.kernel.SimTrace;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.profile.Swarm;
import io.vertikv.transfer.backup.BackupStorage;
import io.vertikv.transfer.copy.RedisServer;
import io.vertikv.transfer.copy.RespLink;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;

/** What the sites and processes of a run share: time, threads, the features, and the link between the data centres. */
public final class CopyWorld {
  /** For what must happen once the faults have ended. It includes a new owner of a standby that repeats the first copy. */
  private static final long HEALING_NANOS = 20_000 * SimScheduler.MILLI;

  final SimRandom random;
  final SimScheduler time;
  final SimThreads threads;
  final SimTrace trace;
  final Swarm swarm;
  final Mutation mutation;
  private final Map<String, Site> sites = new TreeMap<>();
  private final Map<String, LongFunction<BackupStorage>> storages = new TreeMap<>();
  private boolean linkCut;
  private UnaryOperator<RespLink.Opener> aroundSessions = UnaryOperator.identity();

  public CopyWorld(SimRandom random, SimScheduler time, SimThreads threads, SimTrace trace, Swarm swarm,
      Mutation mutation) {
    this.random = random;
    this.time = time;
    this.threads = threads;
    this.trace = trace;
    this.swarm = swarm;
    this.mutation = mutation;
  }

  void add(Site site) { sites.put(site.name(), site); }

  /** Returns a new folder for jobs. @param seenBy gives the storage that a store finds there */
  String mount(LongFunction<BackupStorage> seenBy) {
    String folder = "/backups-" + storages.size();
    storages.put(folder, seenBy);
    return folder;
  }

  BackupStorage storage(String folder, long store) { return storages.get(folder).apply(store); }

  /** The node at an address of {@link Site#addresses}. */
  SiteNode node(RedisServer address) throws IOException {
    if (linkCut) throw new IOException(address + " cannot be reached: the link is cut");
    return sites.get(address.host()).node(address.port());
  }

  /** Puts a test between the nodes that start from here on and their own sessions. */
  void interpose(UnaryOperator<RespLink.Opener> around) {
    aroundSessions = around;
  }

  RespLink.Opener interposed(RespLink.Opener sessions) { return aroundSessions.apply(sessions); }

  boolean isLinkCut() { return linkCut; }

  /** While the link is cut, no node reaches the other site. Clients and tools reach both. */
  void cutLink(boolean cut) {
    if (cut != linkCut) note(cut ? "the link between the sites is cut" : "the link between the sites works again", 0);
    linkCut = cut;
  }

  void note(String what, long number) { trace.note(0, what, number, 0); }

  /** Lets virtual time pass. */
  void pass(long millis) {
    threads.await(() -> false, millis * SimScheduler.MILLI, false);
  }

  /** False: the condition has not come to hold in the time that recovery may take. */
  boolean eventually(BooleanSupplier condition) {
    return threads.await(condition, HEALING_NANOS, false);
  }

  /** Polls a condition that waits itself, such as for a reply. */
  boolean poll(long pauseMillis, BooleanSupplier condition) {
    for (long untilNanos = time.nowNanos() + HEALING_NANOS; !condition.getAsBoolean(); pass(pauseMillis))
      if (time.nowNanos() >= untilNanos) return false;
    return true;
  }

  /** Adds the state of all nodes to the trace. */
  public void describe() { sites.values().forEach(Site::describe); }

  /** Ends the threads of the nodes' scripts. */
  public void close() { sites.values().forEach(Site::close); }
}
