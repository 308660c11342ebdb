package io.vertikv.proof.sim.workload;

import io.vertikv.proof.check.HistoryRecorder;
import io.vertikv.proof.check.Verdict;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimStore;
import io.vertikv.proof.sim.profile.FaultProfile;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.proof.sim.work.ClientLoad;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.proof.workload.LoadRequest;
import io.vertikv.proof.workload.RequestOutcome;
import io.vertikv.proof.workload.Workload;
import io.vertikv.proof.workload.WorkloadKind;
import io.vertikv.store.engine.EngineReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Clients that speak RESP to any node's front end, as a client library does: they never ask the same thing twice, and take a
 * connection that broke, or an answer that took too long, for an open fate. When all have ended, an auditor reads everything
 * once more.
 */
public final class RespClients extends ClientGroup {
  private static final int CLIENTS = 6;
  /** A sized run has one client for each store, and so many copies of each workload for each store, with keys of their own. */
  private static final int COPIES_PER_STORE = 4;
  /** The number of the first auditor. */
  private static final int AUDITOR = 1_000;
  /** Times that of a client: to go through many regions takes a slow network longer than clients wait, and the auditor has to know. */
  private static final int AUDITOR_PATIENCE = 10;
  private static final int LOOK_MILLIS = 5;
  private static final int RESET_MILLIS_MAX = 20;
  /** Of so many requests one is the last of its connection, and says so at once. */
  private static final int REQUESTS_PER_END = 8;

  private static final SortedMap<SimFeature, WorkloadKind> KINDS = Collections.unmodifiableSortedMap(new TreeMap<>(
      Map.of(SimFeature.REGISTERS, WorkloadKind.REGISTERS, SimFeature.COUNTERS, WorkloadKind.COUNTERS, SimFeature.LISTS,
          WorkloadKind.LISTS, SimFeature.BANK, WorkloadKind.BANK, SimFeature.TRANSACTIONS, WorkloadKind.TRANSACTIONS,
          SimFeature.PREDICATES, WorkloadKind.PREDICATES)));

  private record Task(SimFeature feature, HistoryRecorder recorder, LoadRequest request) {}

  private record Course(SimFeature feature, Workload workload, HistoryRecorder recorder) {
    Task task(LoadRequest request) { return new Task(feature, recorder, request); }
  }

  private final FaultProfile profile;
  private final List<Course> courses = new ArrayList<>();
  private final List<Client> clients = new ArrayList<>();
  private final Queue<Task> audit = new ArrayDeque<>();
  private ClientLoad load = ClientLoad.READS_AND_WRITES;
  /** The auditors that have not finished. */
  private int auditors;

  RespClients(SimCluster cluster, RandomGenerator random) {
    super(cluster, random);
    profile = cluster.profile();
    auditors = profile.isSized() ? profile.stores : 1;
    for (String prefix : prefixes()) KINDS.forEach((feature, kind) -> add(feature, kind.on(prefix)));
    add(SimFeature.FLUSHES, new FlushedDatabases(cluster.programs()::isUpgraded));
    cluster.programs().whenUpgraded(() -> {
      if (!stopped) add(SimFeature.LIBRARIES, new LoadedLibraries());
    });
    if (cluster.has(SimFeature.OVERWRITES)) addOverwriters();
    // The loads of libraries run out, and some write must show that the cluster serves after the faults.
    if (cluster.has(SimFeature.WATCHES) || courses.stream().allMatch(each -> each.feature() == SimFeature.LIBRARIES))
      courses.add(course(SimFeature.WATCHES, new WatchedCounters(!cluster.has(SimFeature.UPGRADE))));
    int count = profile.isSized() ? profile.stores : profile.onlyTransactions() ? 1 : CLIENTS;
    for (int i = 0; i < count; i++) clients.add(new Client(i));
    clients.forEach(Client::later);
  }

  private List<String> prefixes() {
    if (!profile.isSized()) return List.of("x");
    return IntStream.range(0, COPIES_PER_STORE * profile.stores).mapToObj(copy -> "x" + copy).toList();
  }

  private void add(SimFeature feature, Workload workload) {
    if (cluster.has(feature)) courses.add(course(feature, workload));
  }

  /** Clients of one node that each write a register of their own, so that their transactions meet in groups. */
  private void addOverwriters() {
    OverwrittenKeys workload = new OverwrittenKeys(!cluster.has(SimFeature.EVICTION));
    Course course = course(SimFeature.OVERWRITES, workload);
    courses.add(course);
    int node = anyNode();
    for (int i = 0; i < OverwrittenKeys.REGISTERS; i++) {
      int register = i;
      clients.add(new Client(CLIENTS + i, () -> course.task(workload.write(register, random)), () -> node));
    }
  }

  private Task anyTask() {
    Course course = courses.get(random.nextInt(courses.size()));
    LoadRequest request = course.workload().next(random);
    while (load == ClientLoad.READS && request.writes()) request = course.workload().next(random);
    return course.task(request);
  }

  private static Course course(SimFeature feature, Workload workload) {
    return new Course(feature, workload, HistoryRecorder.ofOneThread());
  }

  @Override
  public void allow(ClientLoad load) { this.load = load; }

  @Override
  public void stop() {
    stopped = true;
    auditWhenIdle();
  }

  private void auditWhenIdle() {
    if (clients.stream().anyMatch(client -> client.task != null)) {
      cluster.time().after(LOOK_MILLIS * SimScheduler.MILLI, this::auditWhenIdle);
      return;
    }
    for (Course course : courses) {
      for (LoadRequest reading : course.workload().closing()) audit.add(course.task(reading));
    }
    for (int i = 0; i < auditors; i++) new Client(AUDITOR + i).later();
  }

  @Override
  public boolean idle() { return auditors == 0; }

  @Override
  public Verdict judge(EngineReader replica) {
    for (Course course : courses) {
      Verdict verdict = course.workload().judge(course.recorder().history());
      if (!verdict.holds()) return verdict;
    }
    return new Verdict.Holds();
  }

  public static byte[] encode(List<List<String>> commands) {
    StringBuilder out = new StringBuilder();
    for (List<String> command : commands) {
      out.append('*').append(command.size()).append("\r\n");
      for (String argument : command) {
        out.append('$').append(argument.length()).append("\r\n").append(argument).append("\r\n");
      }
    }
    return out.toString().getBytes(StandardCharsets.ISO_8859_1);
  }

  private final class Client extends ConnectedClient {
    private final int number;
    private final Supplier<Task> tasks;
    private final LongSupplier homes;
    private Task task;
    private HistoryRecorder.Invocation invocation;
    /** What is being asked for the task: all of it, or a half. */
    private LoadRequest asked;
    private int questions;
    private long home;
    /** How often it has connected. */
    private boolean greeted;
    /** It has said that it sends no more, and is owed what it has asked for. */
    private boolean lastAsked;
    private final List<WireReply> replies = new ArrayList<>();

    Client(int number) { this(number, RespClients.this::anyTask, RespClients.this::anyNode); }

    Client(int number, Supplier<Task> tasks, LongSupplier homes) {
      this.number = number;
      this.tasks = tasks;
      this.homes = homes;
    }

    void later() {
      int restMillis = audits() ? LOOK_MILLIS : profile.restMillis;
      within(restMillis, this::begin);
    }

    private void begin() {
      if (stopped && !audits()) return;
      if (audits() && audit.isEmpty()) {
        auditors--;
      } else if (load == ClientLoad.NONE || connection == null && !connect()) {
        later();
      } else {
        task = audits() ? audit.remove() : tasks.get();
        invocation = task.recorder().invoke(number, task.request().action());
        ask(task.request());
      }
    }

    private boolean audits() { return number >= AUDITOR; }

    private boolean connect() {
      home = homes.getAsLong();
      SimStore store = cluster.store(home);
      if (store == null) return false;
      greeted = random.nextDouble() >= profile.readsHere;
      lastAsked = false;
      connectTo(cluster, store);
      if (!greeted) send(List.of(List.of("READONLY")));
      return true;
    }

    private void ask(LoadRequest request) {
      asked = request;
      replies.clear();
      send(request.commands());
      lastAsked = !audits() && !WatchedCounters.isFirstHalf(request) && random.nextInt(REQUESTS_PER_END) == 0;
      if (lastAsked) connection.endInput();
      int mine = ++questions;
      boolean impatient = !audits() && random.nextDouble() < profile.reset();
      long patience = audits() ? AUDITOR_PATIENCE * profile.clientPatienceMillis() : profile.clientPatienceMillis();
      long millis = impatient ? random.nextLong(RESET_MILLIS_MAX) : patience;
      cluster.time().after(millis * SimScheduler.MILLI, () -> {
        if (mine != questions || task == null) return;
        if (impatient) cluster.acts(SimFeature.BROKEN_CONNECTIONS);
        lost();
      });
    }

    @Override
    public void ended() {
      SimViolation.check(task == null, "client %s has ended its side, and was not answered", number);
    }

    @Override
    public void heard(WireReply reply) {
      if (!greeted) {
        greeted = true;
        return;
      }
      SimViolation.check(task != null, "client %s was answered what it had not asked: %s", number, reply);
      replies.add(reply);
      if (replies.size() == asked.commands().size()) answered();
    }

    /** The connection is of no use any more. */
    @Override
    public void lost() {
      leave();
      if (task != null) end(new RequestOutcome.Unknown("the connection was lost"));
    }

    private void leave() {
      connection.hangUp();
      connection = null;
    }

    private void answered() {
      boolean refused = replies.stream().anyMatch(reply -> reply instanceof WireReply.Failure);
      boolean first = WatchedCounters.isFirstHalf(asked);
      if (first && !refused) ask(WatchedCounters.secondHalf(asked, replies.getLast()));
      else if (first) giveUpWatching();
      else if (asked != task.request() && replies.getLast() instanceof WireReply.Nil)
        end(new RequestOutcome.Refused("overtaken"));
      else end(RequestOutcome.of(asked, replies));
    }

    /** What is still watched would make a later block of the connection fail. */
    private void giveUpWatching() {
      leave();
      end(new RequestOutcome.Refused("could not be read"));
    }

    private void end(RequestOutcome fate) {
      Task ended = task;
      task = null;
      boolean writes = !ended.request().action().onlyReads();
      switch (fate) {
        case RequestOutcome.Done(io.vertikv.proof.check.ClientAnswer answer) -> {
          if (writes) acknowledged++;
          else reads++;
          if (writes) cluster.acts(ended.feature());
          cluster.trace().note(home, writes ? "acknowledges" : "answers a read", number, era);
          invocation.ok(answer);
        }
        case RequestOutcome.Refused no -> {
          // No reply to these clients is long enough to be streamed.
          SimViolation.check(!no.why().startsWith(RequestOutcome.TOO_OLD)
              || asked.commands().size() > 1 && cluster.profile().snapshotsMayEnd(), "%s was answered: %s",
              asked.commands(), no.why());
          cluster.trace().note(home, "refuses, " + no.why().split(" ", 2)[0], number, era);
          invocation.failed();
        }
        case RequestOutcome.Unknown maybe -> {
          if (writes) unknown++;
          cluster.trace().note(home, "does not know", number, era);
          invocation.unknown();
        }
        case RequestOutcome.Strange odd -> throw new SimViolation(asked.commands() + " was answered: " + odd.what());
      }
      boolean done = fate instanceof RequestOutcome.Done;
      if (!done && audits()) audit.add(ended);
      if (connection != null && (lastAsked || !done && random.nextBoolean())) leave();
      later();
    }
  }
}
