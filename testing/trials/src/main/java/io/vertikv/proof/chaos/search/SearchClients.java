package io.vertikv.proof.chaos.search;

import io.vertikv.proof.chaos.load.Endpoints;
import io.vertikv.proof.chaos.load.LoadPlan;
import io.vertikv.proof.chaos.load.RespSession;
import io.vertikv.proof.chaos.load.SuccessCounts;
import io.vertikv.proof.chaos.side.RoamingSession;
import io.vertikv.proof.chaos.side.SideLoad;
import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.search.ParallelClients;
import io.vertikv.proof.search.SearchWire;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.proof.workload.RequestOutcome;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;

/**
 * Writers and searchers at all nodes. A writer queries at once what it has written or deleted in half of the cases, and a searcher looks
 * for the newest acknowledged write of any writer. Every answer is checked against the {@link WriteLedger}.
 */
public final class SearchClients implements SideLoad {
  private static final int ANSWER_MILLIS = 60_000;
  private static final int REQUESTS_PER_CONNECTION = 40;
  private static final int ONE_DELETION_IN = 4;
  private static final int PROBLEMS_MAX = 20;
  private static final int REASON_LENGTH_MAX = 90;
  private static final List<SearchedData> DATA = List.of(SearchedData.values());

  private final Endpoints endpoints;
  private final LoadPlan plan;
  private final int writers;
  private final SplittableRandom seeds;
  private final Map<SearchedData, WriteLedger> ledgers = new EnumMap<>(SearchedData.class);
  private final List<Thread> threads = new ArrayList<>();
  private final Queue<String> problems = new ConcurrentLinkedQueue<>();
  private final SuccessCounts acknowledged;
  private final SuccessCounts answeredAt;
  private final SuccessCounts served;
  private final LongAdder unknown = new LongAdder();
  private final AtomicLongArray answered = new AtomicLongArray(QueryForm.values().length);
  private final Map<String, Long> refusals = new ConcurrentSkipListMap<>();
  private volatile boolean over;

  private SearchClients(Endpoints endpoints, LoadPlan plan) {
    this.endpoints = endpoints;
    this.plan = plan;
    seeds = new SplittableRandom(plan.seed());
    writers = Math.ceilDiv(plan.clients(), 2);
    acknowledged = SuccessCounts.atNodes("writes", endpoints.nodes());
    answeredAt = SuccessCounts.atNodes("answers", endpoints.nodes());
    served = new SuccessCounts(plan.clients(), client -> "client " + client);
  }

  /** Creates the indexes and the first documents, then starts the plan's clients. Half of them write. */
  public static SearchClients start(Endpoints endpoints, LoadPlan plan) throws IOException, InterruptedException {
    SearchClients load = new SearchClients(endpoints, plan);
    for (SearchedData data : DATA) load.fill(data);
    load.resume();
    return load;
  }

  /** Whether these clients write this key. */
  public static boolean owns(String key) {
    return key.startsWith(SearchedData.PREFIX);
  }

  /** Starts the clients again after {@link #pauseAndCompare}. */
  public void resume() {
    over = false;
    threads.clear();
    for (int i = 0; i < plan.clients(); i++) {
      int client = i;
      SplittableRandom random = seeds.split();
      threads.add(Thread.ofPlatform().daemon().name("search client " + client)
          .uncaughtExceptionHandler((thread, defect) -> problem(thread.getName() + ": " + defect))
          .start(() -> run(client, random)));
    }
  }

  /** Half of the documents are older than their index. */
  private void fill(SearchedData data) throws IOException, InterruptedException {
    List<DocumentVersion> states = IntStream.range(0, data.documents())
        .mapToObj(document -> DocumentVersion.written(document, 0)).toList();
    ParallelClients clients = new ParallelClients(endpoints.port(0), Credentials.APP, 2);
    clients.send(0, states.size() / 2, document -> data.write(states.get(document)));
    try (RespWire wire = Credentials.APP.connect(endpoints.port(0))) {
      if (data.create().isPresent()) SearchWire.askPatiently(wire, data.create().get());
    }
    clients.send(states.size() / 2, states.size(), document -> data.write(states.get(document)));
    ledgers.put(data, new WriteLedger(states));
  }

  private void run(int client, SplittableRandom random) {
    // The clients visit the nodes in turn, so that every node soon has a writer and a searcher.
    for (int home = client; !over; home++) {
      try (RoamingSession session = new RoamingSession(endpoints, RespSession.within(ANSWER_MILLIS, Credentials.APP),
          home)) {
        for (int i = 0; i < REQUESTS_PER_CONNECTION && !over; i++) {
          if (session.connected()) step(client, session, random);
          TimeUnit.MICROSECONDS.sleep(random.nextLong(2 * plan.restMicros() + 1));
        }
      } catch (InterruptedException abandoned) {
        return;
      }
    }
  }

  private void step(int client, RoamingSession session, SplittableRandom random) {
    SearchedData data = DATA.get(random.nextInt(DATA.size()));
    WriteLedger ledger = ledgers.get(data);
    List<QueryForm> forms = QueryForm.of(data);
    QueryForm form = forms.get(random.nextInt(forms.size()));
    if (client >= writers) {
      if (query(session, data, form, ledger.newest())) served.count(client);
    } else if (client < data.documents()) {
      int document = client + writers * random.nextInt(Math.ceilDiv(data.documents() - client, writers));
      WriteLedger.Entry write = ledger.begin(document, random.nextInt(ONE_DELETION_IN) == 0);
      if (!write(session, data, write)) return;
      served.count(client);
      if (random.nextBoolean()) query(session, data, form, write.state());
    }
  }

  /** True if the write was acknowledged. */
  private boolean write(RoamingSession session, SearchedData data, WriteLedger.Entry write) {
    WriteLedger ledger = ledgers.get(data);
    List<String> command = data.write(write.state());
    try {
      WireReply reply = session.ask(command);
      if (!(reply instanceof WireReply.Failure(String message))) {
        ledger.acknowledged(write);
        acknowledged.count(session.node());
        return true;
      }
      countError(session, command, message);
      if (SearchWire.isRefusal(reply)) {
        ledger.refused(write);
        return false;
      }
    } catch (IOException broken) {
      count(command, "the connection was lost");
    }
    ledger.unknown(write);
    unknown.increment();
    return false;
  }

  /** True if the query was answered. */
  private boolean query(RoamingSession session, SearchedData data, QueryForm form, DocumentVersion sought) {
    WriteLedger ledger = ledgers.get(data);
    List<String> command = form.command(data, sought);
    long began = ledger.beginRead();
    try {
      WireReply reply = session.ask(command);
      if (reply instanceof WireReply.Failure(String message)) {
        countError(session, command, message);
        return false;
      }
      form.violation(sought, reply, ledger, began, ledger.now()).ifPresent(violation -> problem(
          "%s at node %d, at %s: %s %s".formatted(data.title(), session.node() + 1, Instant.now(), form.title(),
              violation)));
      answered.incrementAndGet(form.ordinal());
      answeredAt.count(session.node());
      return true;
    } catch (IOException broken) {
      count(command, "the connection was lost");
      return false;
    } finally {
      ledger.endRead(began);
    }
  }

  private void countError(RoamingSession session, List<String> command, String message) {
    if (!SearchWire.isRefusal(new WireReply.Failure(message))
        && RequestOutcome.ofError(message) instanceof RequestOutcome.Strange)
      problem(command.getFirst() + " at node " + (session.node() + 1) + " fails: " + message);
    String general = message.replaceAll("\\d+", "N");
    count(command, general.substring(0, Math.min(general.length(), REASON_LENGTH_MAX)));
  }

  private void count(List<String> command, String reason) {
    refusals.merge(command.getFirst() + ": " + reason, 1L, Long::sum);
  }

  private void problem(String what) {
    if (problems.size() < PROBLEMS_MAX) problems.add(what);
  }

  @Override
  public Map<String, Long> successes() {
    Map<String, Long> all = served.byName();
    all.putAll(acknowledged.byName());
    all.putAll(answeredAt.byName());
    return all;
  }

  @Override
  public List<String> problems() {
    return List.copyOf(problems);
  }

  /** The counts so far. */
  public String progress() {
    return String.format(Locale.ROOT, "%,d writes acknowledged, %,d unknown; %,d answers checked", acknowledged.sum(),
        unknown.sum(), answers());
  }

  private long answers() { return answeredAt.sum(); }

  /** Bounds the memory of a long run. Any thread, before {@link #finish}. */
  public void forgetReplacedWrites() {
    ledgers.values().forEach(WriteLedger::forgetReplaced);
  }

  @Override
  public String finish() throws InterruptedException {
    List<String> compared = pauseAndCompare();
    List<String> lines = new ArrayList<>(List.of("search: " + progress()));
    for (QueryForm form : QueryForm.values()) {
      lines.add(String.format(Locale.ROOT, "  %,d answers of %s", answered.get(form.ordinal()), form.title()));
      if (answered.get(form.ordinal()) == 0) problem("no " + form.title() + " was answered");
    }
    refusals.forEach((reason, count) -> lines.add(String.format(Locale.ROOT, "  %,d times: %s", count, reason)));
    lines.addAll(compared);
    return String.join(System.lineSeparator(), lines);
  }

  /** Stops the clients, and compares the rows with their writes and with every node's answers. Returns lines for the output. */
  public List<String> pauseAndCompare() throws InterruptedException {
    over = true;
    for (Thread each : threads) each.join();
    List<String> lines = new ArrayList<>();
    try {
      for (SearchedData data : DATA) lines.add(FinalAnswers.compare(endpoints, data, ledgers.get(data), this::problem));
    } catch (IOException broken) {
      throw new TrialFailed("a node has ended the connection while nothing was wrong", broken);
    }
    return lines;
  }

  @Override
  public void abandon() {
    over = true;
    threads.forEach(Thread::interrupt);
  }
}
