package io.vertikv.proof.sim.node;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.proof.doubles.log.SimLogDevice;
import io.vertikv.proof.doubles.snapshot.MemorySnapshots;
import io.vertikv.proof.doubles.snapshot.PowerSwitch;
import io.vertikv.proof.sim.kernel.SimRefusal;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.profile.Hardware;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.resp.acl.SharedUsers;
import io.vertikv.search.naive.NaiveStorage;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.member.GroupRecord;
import io.vertikv.store.health.Generations;
import io.vertikv.store.health.RollbackCheck;
import java.util.random.RandomGenerator;

/** A machine: what outlives a crash (log device, engine files, clocks), and the store that runs on it, if one does. */
public final class SimNode {
  private final long id;
  private final SimClock clock;
  private final RandomGenerator random;
  private final RandomGenerator frontRandom;
  private SimLogDevice device;
  private final SimAilments ailments;
  private final SimCpu cpu;
  private final SimDisk disk;
  private MemoryEngine engine = new MemoryEngine();
  private MemorySnapshots snapshots;
  private SimIndexFolder indexes = new SimIndexFolder(new NaiveStorage());
  private Generations generations = Generations.NONE;
  private SimStore store;
  private int incarnation;
  private long diskMicros = 300;
  private boolean diskFull;
  private boolean slowScriptsEnded;
  /** A bit on the log's disk that is not what was written; null: none. */
  private DamagedBit damaged;
  private boolean refuses;
  /** The engine of its right folder while it has an older copy; else null. */
  private MemoryEngine setAside;
  private boolean lost;
  private long predecessor;
  private final MemoryGraphs graphs = new MemoryGraphs();
  private byte[] users = SharedUsers.none();

  /** What a snapshot of the machine's volume holds. */
  public record Folder(SimLogDevice device, MemoryEngine engine, MemorySnapshots snapshots, Generations generations,
      SimIndexFolder indexes) {
    public Folder copy(RandomGenerator by) {
      return new Folder(device.copy(by), engine.copy(), snapshots.copy(by), generations, indexes.copy());
    }
  }

  private record DamagedBit(long segment, long bit) {}

  /** @param frontRandom apart from the rest, which so stays as it is */
  public SimNode(long id, SimScheduler time, SimClock clock, Hardware hardware, RandomGenerator random,
      RandomGenerator frontRandom) {
    this.id = id;
    this.clock = clock;
    this.random = random;
    this.frontRandom = frontRandom;
    device = new SimLogDevice(random);
    snapshots = new MemorySnapshots(new PowerSwitch(), random);
    ailments = new SimAilments(time);
    cpu = new SimCpu(time, hardware, ailments);
    disk = new SimDisk(time, hardware);
  }

  public long id() { return id; }

  /** The store whose machine this one came back on, with an empty disk; 0: none. */
  public long predecessor() {
    return predecessor;
  }

  void succeed(SimNode wiped) { predecessor = wiped.id; }

  /** Also its address. */
  String name() { return "store-" + (predecessor == 0 ? id : predecessor); }

  public SimClock clock() { return clock; }

  public SimLogDevice device() { return device; }

  /** Ends the faults that outlast {@link SimCluster#heal}: slow scripts, and failures of a log that has not been written since. */
  public void endLingeringFaults() {
    slowScriptsEnded = true;
    device.disarm();
    if (up()) store().failUnanswerableRequests();
  }

  boolean slowScriptsEnded() { return slowScriptsEnded; }

  public SimAilments ailments() { return ailments; }

  SimCpu cpu() { return cpu; }

  SimDisk disk() { return disk; }

  /** Runs a task of a pool of workers, when the processor and the disk allow it. Call it from an event. */
  void runOnWorker(Runnable task) {
    cpu.newThread().execute(() -> ailments.access(false, task));
  }

  public boolean leadsPlacement() {
    return up() && store.placement() != null && store.replicas().oracle().group().leads();
  }

  public boolean leadsAnything() {
    return leadsPlacement() || up() && store.replicas().all().stream().anyMatch(replica -> replica.group().leads());
  }

  public MemoryEngine engine() { return engine; }

  MemorySnapshots snapshots() { return snapshots; }

  public SimIndexFolder indexes() { return indexes; }

  /** Whether the engine has neither the region's old state nor its new one, by the key of {@code RestoreMarker}. */
  public boolean isRestoring(long region) {
    return isRestoring(engine, region);
  }

  private static boolean isRestoring(MemoryEngine in, long region) {
    return in.get(Family.META, new ByteWriter().u8('s').u64(region).toByteArray(), ReadTier.DISK) != null;
  }

  /** Whether its right folder has a state of the region, or is getting a new one. */
  public boolean holdsState(long region) {
    MemoryEngine right = hasOlderCopy() ? setAside : engine;
    return GroupRecord.membership(right, region).isPresent() || isRestoring(right, region);
  }

  /** Null: it is down. */
  public SimStore store() {
    return store;
  }

  public RollbackCheck.Disk generations() {
    return new RollbackCheck.Disk() {
      @Override
      public Generations read() { return generations; }

      @Override
      public void write(Generations written) { generations = written; }
    };
  }

  public Folder copyFolder(RandomGenerator by) {
    return new Folder(device, engine, snapshots, generations, indexes).copy(by);
  }

  /** While it is down. Returns the folder that it had. */
  public Folder swapFolder(Folder next) {
    Folder last = new Folder(device, engine, snapshots, generations, indexes);
    device = next.device();
    engine = next.engine();
    snapshots = next.snapshots();
    generations = next.generations();
    indexes = next.indexes();
    setAside = generations.own() < last.generations().own() ? last.engine() : null;
    refuses = false;
    return last;
  }

  /** Whether it has an older copy in place of its folder. */
  public boolean hasOlderCopy() {
    return setAside != null;
  }

  /** It has found that out, and does not start again. */
  void refuseOlderCopy() {
    SimViolation.check(hasOlderCopy(), "store %s takes its folder for an older copy", id);
    refuses = true;
  }

  RandomGenerator frontRandom() { return frontRandom; }

  public boolean diskFull() { return diskFull; }

  /** Whether the machine lacks room for more data, as its front end is told. */
  public void diskFull(boolean full) {
    diskFull = full;
  }

  MemoryGraphs graphs() { return graphs; }

  /** Its copy of the users. */
  byte[] users() { return users; }

  void keepUsers(byte[] table) { users = table; }

  public boolean up() { return store != null; }

  public int incarnation() { return incarnation; }

  /** It may find that it cannot. A log that nobody has damaged must let it. */
  public void start(SimCluster cluster) {
    incarnation++;
    cluster.programs().start(id);
    try {
      store = new SimStore(this, cluster, random);
      damaged = null; // where nothing is written
    } catch (SimRefusal refusal) {
      SimViolation.check(!refusal.damage() || damaged != null, "store %s takes its log for damaged", id);
      cluster.trace().note(id, refusal.getMessage(), 0, 0);
      refuses = refusal.damage();
      if (refuses) cluster.acts(SimFeature.BIT_FLIPS);
    }
  }

  public boolean damaged() { return damaged != null; }

  /** It would not start again, and nobody tries. */
  public boolean refuses() {
    return refuses;
  }

  /** Nobody starts it again. */
  public boolean lost() {
    return lost;
  }

  public void lost(boolean gone) { lost = gone; }

  /**
   * While it is down. In a segment that others follow: the end of the last one may look like a write that was torn, and the
   * very last file may be none yet.
   */
  public void damage(RandomGenerator by) {
    if (sealedSegments() == 0) return;
    long segment = device.sequences().get(by.nextInt(sealedSegments()));
    damaged = new DamagedBit(segment, by.nextLong(8L * device.bytes(segment).length));
    device.flip(damaged.segment, damaged.bit);
  }

  public int sealedSegments() { return Math.max(0, device.sequences().size() - 2); }

  /** Stands for a new store in place of the damaged one, with what that one had promised. */
  public void repair() {
    if (damaged != null && device.sequences().contains(damaged.segment)) device.flip(damaged.segment, damaged.bit);
    damaged = null;
    refuses = false;
  }

  /** How long one access to the disk takes. */
  long diskNanos() {
    return (20 + random.nextLong(diskMicros)) * SimScheduler.MICRO + ailments.processorWaitNanos();
  }

  public void diskSpeed(long micros) { diskMicros = micros; }

  /**
   * The process is gone, and with it what the engine had not flushed; with the power also what the log's disk had not
   * synced.
   */
  public void crash(boolean power) {
    store.die();
    store = null;
    if (power && !snapshots.names().isEmpty()) snapshots.restart();
    if (power) device.restart();
    else device.restartProcess();
    engine = engine.crash(random);
    indexes.commits().crash();
  }
}
