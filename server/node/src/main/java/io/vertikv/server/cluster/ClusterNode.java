package io.vertikv.server.cluster;

import io.vertikv.server.cluster.ClusterMessage.AdmissionAsked;
import io.vertikv.server.cluster.ClusterMessage.Announcement;
import io.vertikv.server.cluster.FormationState.Formed;
import io.vertikv.server.cluster.FormationState.SingleNode;
import io.vertikv.server.cluster.FormationState.Unformed;
import io.vertikv.server.config.ClusterConfig;
import io.vertikv.server.config.NodeConfig;
import io.vertikv.server.node.StartRefused;
import io.vertikv.store.loop.Backoff;
import io.vertikv.store.rpc.ClusterSecret;
import io.vertikv.store.rpc.StoreAddress;
import io.vertikv.store.rpc.link.PeerAuthentication;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node as part of a cluster: the thread, disk, clock and network around a {@link Formation}.
 *
 * <p>{@link #open} reads the file CLUSTER and raises the incarnation in it. A node that was part of a cluster before thus
 * knows who it is and where the others were, without asking anybody: {@link #identity} is complete at once, and it can
 * serve. {@link #start} opens the {@link ControlPlane} in the background and tries again for as long as that fails. A node
 * without a cluster has to wait for it; {@link #hindrance} says what for.
 */
public final class ClusterNode implements AutoCloseable {
  /** How the names of the control plane's threads begin: Hazelcast's, and those of its Vert.x. */
  public static final List<String> DISCOVERY_THREADS = List.of("hz.", ControlPlane.THREAD_PREFIX);

  private static final Logger LOG = LoggerFactory.getLogger(ClusterNode.class);
  private static final long TICK_MILLIS = 500;
  private static final long RETRY_MILLIS_MIN = 1_000;
  private static final long RETRY_MILLIS_MAX = 30_000;
  private static final int CLOSE_SECONDS = 5;
  private static final String LACKS_PASSWORD = "asks its clients for a password, and this node does not: set server.requirepass";

  private final NodeConfig config;
  private final ClusterFile file;
  private final StoreAddress address;
  private final Consumer<Throwable> fatal;
  private final ClusterSecret secret;
  private final Formation formation;
  private final Directory directory;
  private final Promise<ClusterIdentity> identity = Promise.promise();
  private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(1,
      Thread.ofPlatform().daemon().name("cluster").factory());
  /** The following belong to the thread. */
  private ClusterRecord record;
  private final Backoff retry = new Backoff(RETRY_MILLIS_MIN, RETRY_MILLIS_MAX);
  private long ticks;
  private final DiscoveryWatchdog watchdog;
  private String told = "";
  private final Set<BusEndpoint> doors = new LinkedHashSet<>();
  private volatile ControlPlane plane;
  private volatile String hindrance = "";
  /** As of the moment at which this node came to belong to its cluster, or started in it. */
  private volatile PeerAuthentication authentication;
  private volatile BooleanSupplier ownPassword;
  private volatile StoreAdmission admission = (nodeId, at) -> Future
      .failedFuture("this node does not admit others yet");

  private ClusterNode(NodeConfig config, ClusterFile file, ClusterRecord record, Consumer<Throwable> fatal) {
    this.config = config;
    this.file = file;
    this.record = record;
    this.fatal = fatal;
    this.address = OwnAddress.of(config);
    ClusterConfig.Secret configured = config.cluster().secret();
    this.secret = ClusterSecret.of(config.cluster().name(), configured.texts(), configured.optional());
    if (configured.optional())
      LOG.warn("cluster-secret-optional = true: nodes without the cluster secret are accepted");
    this.ownPassword = () -> !config.server().requirepass().isEmpty();
    RandomGenerator random = new SecureRandom();
    this.formation = new Formation(terms(config), new Founder(record.nodeId(), address), record.incarnation(),
        record.standing(), random);
    this.watchdog = new DiscoveryWatchdog(TICK_MILLIS, random);
    this.directory = new Directory(record.addresses());
    thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  /** Whether this node is part of a cluster, or is to become one: by configuration, or by what it was before. */
  public static boolean wanted(NodeConfig config, Path data) {
    return config.cluster().clustered() || Files.exists(data.resolve(ClusterFile.NAME));
  }

  /** The files in the data folder that say who the node is; the one that counts is the last. */
  public static List<String> files() {
    return List.of(ClusterFile.DRAFT, ClusterFile.NAME);
  }

  /** Whose data this is; empty when it belongs to no cluster. Throws {@link StartRefused} when that cannot be read. */
  public static OptionalLong storeOf(Path data) {
    Optional<ClusterRecord> record = new ClusterFile(data).read();
    return record.isPresent() && record.get().standing() instanceof Formed formed
        ? OptionalLong.of(formed.storeId())
        : OptionalLong.empty();
  }

  /**
   * Reads who this node is, or draws it at its first start. Blocks for the disk and perhaps the name service, and throws
   * {@link StartRefused} when the data belongs elsewhere. {@code fatal} gets what must end the process.
   */
  public static ClusterNode open(NodeConfig config, Path data, Consumer<Throwable> fatal) {
    ClusterFile file = new ClusterFile(data);
    Optional<ClusterRecord> found = file.read();
    boolean single = SingleNodeFolder.holdsData(data, found);
    if (single) SingleNodeFolder.checkFounder(data, terms(config), OwnAddress.of(config));
    found.ifPresent(record -> checkSame(config, record, data));
    ClusterRecord record = found.map(last -> last.startedAgain(System.currentTimeMillis()))
        .orElseGet(() -> new ClusterRecord(Formation.drawId(new SecureRandom()), 1, config.cluster().name(),
            single ? new SingleNode() : new Unformed(), new TreeMap<>(), single));
    GatewayMarker.check(data, config.cluster().gateway(), !(record.standing() instanceof Unformed));
    SecretMarker.check(data, config.cluster().secret(), record.standing() instanceof Formed);
    ClusterNode node = new ClusterNode(config, file, record, fatal);
    if (!single) file.write(record);
    if (record.standing() instanceof Formed formed) node.formed(formed);
    return node;
  }

  /** Goes to find the others. */
  public void start() {
    run(this::openPlane);
    thread.scheduleWithFixedDelay(() -> guarded(this::tick), 0, TICK_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Complete as soon as the node belongs to a cluster; that may never happen. Fails for a single node that finds other data. */
  public Future<ClusterIdentity> identity() {
    return identity.future();
  }

  /** What stands in the way, for people; empty when all is well. */
  public String hindrance() { return hindrance; }

  /** Who is where. Empty before the node belongs to a cluster. */
  public Directory directory() { return directory; }

  /** Where others reach this node. */
  public StoreAddress address() { return address; }

  /** How the store checks its peers; once {@link #identity} is complete. */
  public PeerAuthentication authentication() {
    return authentication;
  }

  /**
   * Once the store is open.
   *
   * @param ownPassword clients need a password here that other nodes do not learn; asked on this node's thread
   */
  public void watch(BooleanSupplier ownPassword) {
    this.ownPassword = ownPassword;
  }

  /** From now on this node serves clients there, and says so. It belongs to a cluster. */
  public void serves(ClientAddress at) {
    run(() -> {
      formation.serves(at);
      if (record.standing() instanceof Formed formed) directory.serves(formed.storeId(), record.incarnation(), at);
    });
  }

  /** These stores have left the cluster and do not answer: nobody needs to look for them, unless they are heard of. */
  public void forget(Set<Long> departed) {
    run(() -> {
      if (directory.dropDeparted(departed, ticks)) addressesChanged();
    });
  }

  /** Records that this former single node may have other members from now on. Completes when that is on disk, or fails if it is not. */
  public Future<Void> grown() {
    Promise<Void> written = Promise.promise();
    run(() -> {
      try {
        file.write(record.withGrowing(false));
      } catch (UncheckedIOException failed) {
        written.fail(failed);
        return;
      }
      record = record.withGrowing(false);
      written.complete();
    });
    return written.future();
  }

  /** From now on other nodes may join through this one. */
  public void admitThrough(StoreAdmission admission) {
    this.admission = admission;
  }

  /** From now on this is listened to on the event bus, whenever there is one. */
  public void open(BusEndpoint door) {
    run(() -> {
      doors.add(door);
      ControlPlane open = plane;
      if (open != null) open.open(door);
    });
  }

  /** It no longer is; who sends then finds another node. */
  public void close(BusEndpoint door) {
    run(() -> {
      doors.remove(door);
      ControlPlane open = plane;
      if (open != null) open.close(door);
    });
  }

  /** Leaves the control plane; blocks for a few seconds at most. The others notice; the cluster stays as it is. */
  @Override
  public void close() {
    thread.shutdown();
    try {
      if (!thread.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) LOG.warn("stopping cluster formation failed");
      ControlPlane open = plane;
      if (open != null)
        open.close().toCompletionStage().toCompletableFuture().orTimeout(CLOSE_SECONDS, TimeUnit.SECONDS)
            .exceptionally(failure -> {
              if (failure instanceof TimeoutException)
                LOG.warn("leaving the control plane took over {} s", CLOSE_SECONDS);
              else LOG.warn("leaving the control plane failed", failure);
              return null;
            }).join();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private static void checkSame(NodeConfig config, ClusterRecord record, Path data) {
    if (!record.clusterName().equals(config.cluster().name()))
      throw new StartRefused("the data in " + data + " belongs to the cluster " + record.clusterName() + ", not to "
          + config.cluster().name() + ": set cluster = " + record.clusterName()
          + ", or choose another folder with --data");
    if (config.listen().nodePort() == 0)
      throw new StartRefused("node-port = 0: must be from 1 to 65535, because the data in " + data
          + " is that of a node of the cluster " + record.clusterName());
    if (!config.cluster().clustered() && !(record.standing() instanceof Formed))
      throw new StartRefused("the node of " + data + " was started for the cluster " + record.clusterName()
          + ", which it has not found yet: start it with join as before, or choose another folder with --data");
  }

  private static FoundingRules terms(NodeConfig config) {
    ClusterConfig cluster = config.cluster();
    if (cluster.gateway()) return FoundingRules.ofGateway(cluster.name());
    if (!cluster.clustered()) return new FoundingRules(cluster.name(), Set.of(), 1); // of use only to nodes without a cluster
    Set<StoreAddress> listed = cluster.foundersListed()
        ? cluster.join().stream().map(ClusterRecordText::address).collect(Collectors.toSet())
        : Set.of();
    return new FoundingRules(cluster.name(), listed, listed.isEmpty() ? cluster.founderCount() : listed.size());
  }

  private void openPlane() {
    Set<StoreAddress> known = new LinkedHashSet<>();
    config.cluster().join().forEach(text -> known.add(ClusterRecordText.address(text)));
    known.addAll(directory.addresses().values());
    // Another program may listen beside the advertised port, and discovery would wait five minutes for its vote.
    known.remove(address);
    ControlPlane.open(config, address, known, new Inbox()).onSuccess(this::opened).onFailure(failure -> run(() -> {
      LOG.warn(
          "discovery cannot start on {} ports {} and {} (discovery.port, discovery.bus-port): {}; trying again",
          config.listen().bind(), config.discoveryPort(), config.busPort(), reason(failure));
      retryLater();
    }));
  }

  private void retryLater() {
    if (thread.isShutdown()) return;
    thread.schedule(() -> guarded(this::openPlane), retry.nextMillis(), TimeUnit.MILLISECONDS);
  }

  /** Called on a thread of Vert.x. A node that was closed meanwhile does not stay in the control plane. */
  private void opened(ControlPlane open) {
    plane = open;
    if (thread.isShutdown()) open.close();
    else
      run(() -> {
        retry.reset();
        doors.forEach(open::open);
        formation.announceSoon();
      });
  }

  private static String reason(Throwable failure) {
    Throwable root = failure;
    while (root.getCause() != null && root.getCause() != root) root = root.getCause();
    return root.getMessage() == null ? root.toString() : root.getMessage();
  }

  private void tick() {
    ticks++;
    ControlPlane open = plane;
    formation.discovered(open == null ? 0 : open.nodes());
    perform(formation.tick());
    formation.refusal().ifPresent(why -> identity.tryFail(SingleNodeFolder.besideOtherData(why)));
    if (record.standing() instanceof Formed ours && directory.dropReplaced(ours.storeId(), ticks)) addressesChanged();
    if (open == null) return;
    Optional<String> fault = watchdog.tick(expectsOthers(), open.subscribers());
    if (fault.isEmpty()) {
      open.tick();
      return;
    }
    LOG.info("{}: restarting discovery", fault.get());
    plane = null;
    open.close().onComplete(closed -> run(this::openPlane));
  }

  private boolean expectsOthers() {
    return record.standing() instanceof Formed ? directory.addresses().size() > 1 : true;
  }

  /** What arrives, on threads of others. */
  private final class Inbox implements ControlPlane.Listener {
    @Override
    public void received(JsonObject message) {
      SignedMessage signed = SignedMessage.open(message, secret);
      run(() -> {
        if (signed.message() instanceof Announcement said) watchdog.delivered(said.address());
        if (accepts(signed)) on(signed);
      });
    }

    @Override
    public void membersChanged() { run(formation::announceSoon); }
  }

  /** False: the message is dropped, and health reports why. */
  private boolean accepts(SignedMessage signed) {
    boolean member = record.standing() instanceof Formed;
    Announcement said = signed.message() instanceof Announcement announcement ? announcement : null;
    boolean ofMember = said != null && said.standing() instanceof Formed;
    String mismatch = signed.mismatch(secret);
    boolean lacksPassword = signed.sender().ownPassword() && !ownPassword.getAsBoolean()
        && config.acl().file().isEmpty()
        && (!member || ofMember);
    if (mismatch == null && !lacksPassword) return true;
    Formation.Misfit kind = !ofMember
        ? Formation.Misfit.REPORTED
        : lacksPassword || !secret.isSet() ? Formation.Misfit.PREVENTS_JOINING : Formation.Misfit.PREVENTS_FOUNDING;
    if (said != null) formation.heardMisfit(said, kind, mismatch == null ? LACKS_PASSWORD : mismatch);
    // A member goes on: nodes get their first password one by one.
    return mismatch == null && member;
  }

  private void on(SignedMessage signed) {
    ClusterMessage message = signed.message();
    perform(formation.on(message));
    if (!(message instanceof Announcement said) || said.nodeId() == record.nodeId()) return;
    watchdog.contact();
    if (said.standing() instanceof Formed theirs && record.standing() instanceof Formed ours
        && theirs.manifest().clusterId() == ours.manifest().clusterId()) {
      directory.spoke(theirs.storeId(), ticks);
      if (directory.heard(theirs.storeId(), said.incarnation(), said.address())) addressesChanged();
      said.clients().ifPresent(at -> directory.serves(theirs.storeId(), said.incarnation(), at));
    }
  }

  /** In the order that the step asks for. */
  private void perform(FormationStep step) {
    step.persist().ifPresent(this::persist);
    ControlPlane open = plane;
    if (open != null)
      step.send().forEach(
          message -> open.publish(SignedMessage.seal(message, secret, ownPassword.getAsBoolean())));
    step.ask().ifPresent(this::admit);
    hindrance = formation.hindrance();
    if (!hindrance.isEmpty() && !hindrance.equals(told)) LOG.info("{}: {}", config.cluster().name(), hindrance);
    told = hindrance;
  }

  private void persist(FormationState standing) {
    SortedMap<Long, StoreAddress> addresses = standing instanceof Formed formed
        ? formed.manifest().addresses()
        : new TreeMap<>();
    record = record.with(standing).with(addresses);
    file.write(record);
    if (standing instanceof Formed formed) formed(formed);
  }

  /** Its own address may have changed since the others last heard of it. */
  private void formed(Formed formed) {
    record.addresses().forEach((store, at) -> directory.heard(store, 0, at));
    if (directory.heard(formed.storeId(), record.incarnation(), address)) record = record.with(directory.addresses());
    LOG.info("store {} of the cluster {} ({}), founded by {}", formed.storeId(), record.clusterName(),
        Formation.hex(formed.manifest().clusterId()), formed.manifest().text());
    directory.tell();
    authentication = new PeerAuthentication(secret, new SecureRandom());
    identity.tryComplete(ClusterIdentity.of(record, formed));
  }

  private void addressesChanged() {
    directory.tell();
    remember(record.with(directory.addresses()));
  }

  /** For what the node learns again after a restart: where the disk is full, it goes on without writing it. */
  private void remember(ClusterRecord next) {
    record = next;
    try {
      file.write(record);
    } catch (UncheckedIOException failed) {
      LOG.warn("the file {} could not be updated", ClusterFile.NAME, failed);
    }
  }

  private void admit(AdmissionAsked asked) {
    admission.admit(asked.fromNode(), asked.address())
        .onSuccess(store -> run(() -> perform(formation.admitted(asked.fromNode(), store))))
        .onFailure(failure -> LOG.info("{} asks to join and cannot be admitted now: {}", asked.address(),
            reason(failure)));
  }

  private void run(Runnable task) {
    try {
      thread.execute(() -> guarded(task));
    } catch (RejectedExecutionException closed) {
      LOG.debug("already closed; the task is ignored");
    }
  }

  /** A step that could not be persisted has left memory and disk apart: nothing may be said any more. */
  private void guarded(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException | Error defect) {
      // The executor would keep either in a future that is never read.
      thread.shutdown();
      fatal.accept(defect);
    }
  }
}
