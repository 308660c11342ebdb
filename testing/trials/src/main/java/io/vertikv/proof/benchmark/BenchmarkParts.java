package io.vertikv.proof.benchmark;

import io.vertikv.proof.benchmark.BenchmarkTable.Unit;
import io.vertikv.proof.benchmark.BenchmarkTurns.Side;
import io.vertikv.proof.benchmark.ClusterWrites.Layout;
import io.vertikv.proof.run.Executables;
import io.vertikv.proof.run.Shape;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.tools.bench.ProcessUsage;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/** What {@code trial compare} measures. Parts that follow each other share their servers if they need the same kind. */
final class BenchmarkParts {
  @FunctionalInterface
  interface Cases {
    void measure(BenchmarkParts parts) throws IOException, InterruptedException;
  }

  /**
   * @param nodes of VertiKV in it
   * @param pieces further names, each of which selects the part, or some of its cases
   */
  record Part(String name, int nodes, boolean byDefault, List<String> pieces, Cases cases) {
    Part(String name, int nodes, boolean byDefault, Cases cases) {
      this(name, nodes, byDefault, List.of(), cases);
    }

    Stream<String> names() { return Stream.concat(Stream.of(name), pieces.stream()); }

    /** Whether it is measured in {@link PairedTurns}. */
    boolean isPaired() {
      return List.of("lone", "sixteen", "spread", "thousand").contains(name);
    }

    /** Whether it is a part of a {@link ProductionRun}. */
    boolean isSustained() {
      return name.equals(PRODUCTION) || pieces.contains(WRITES) || pieces.contains(LEADERS);
    }
  }

  /** The part that has a table of its own, and the chart. */
  static final String PRODUCTION = "production";
  /** The part that may share that table. */
  static final String COLLECTIONS = "collections";
  /** Selects all parts that measure the write path of a cluster. */
  static final String WRITES = "writes";
  /** Selects all parts that check where placement puts the leaders. */
  static final String LEADERS = "leaders";

  /** In the order in which they run. */
  static final List<Part> ALL = List.of(
      new Part("plain", 1, true, BenchmarkParts::plain),
      new Part("latency", 1, true, BenchmarkParts::latency),
      new Part("pipelined", 1, true, BenchmarkParts::pipelined),
      new Part("pubsub", 1, false, parts -> parts.pubsub(parts.inMemory())),
      new Part("queues", 1, false, parts -> parts.queues(parts.inMemory())),
      new Part("scripts", 1, false, BenchmarkParts::scripts),
      new Part("lua", 1, false, BenchmarkParts::lua),
      new Part("types", 1, false, BenchmarkParts::types),
      new Part("users", 1, false, BenchmarkParts::users),
      new Part("hotkey", 1, false, BenchmarkParts::hotKey),
      new Part("observed", 1, false, BenchmarkParts::observed),
      new Part("tests", 1, false, BenchmarkParts::tests),
      new Part("sync", 1, true, BenchmarkParts::sync),
      new Part("keys", 1, false, BenchmarkParts::keys),
      new Part("splitting", 1, false, BenchmarkParts::splitting),
      new Part("lone", 1, false, BenchmarkParts::loneClient),
      new Part(PRODUCTION, 1, false, ProductionNode.PIECES, parts -> new ProductionNode(parts.production()).measure()),
      new Part(PRODUCTION, 3, false, ProductionCluster.PIECES,
          parts -> new ProductionCluster(parts.production()).measure()),
      new Part(COLLECTIONS, 1, false, BenchmarkParts::collections),
      new Part("set", 3, true, BenchmarkParts::replicatedSet),
      new Part("get", 3, false, BenchmarkParts::replicatedGet),
      new Part("pubsub", 3, false, parts -> parts.pubsub(parts.replicated())),
      new Part("queues", 3, false,
          parts -> parts.queues(parts.replicated().stream().filter(each -> !each.isPeer()).toList())),
      new Part("regions", 3, true, BenchmarkParts::regions),
      new Part("exec", 3, false, BenchmarkParts::exec),
      writes("sixteen", parts -> new ClusterWrites(parts.production(), Layout.SIXTEEN).measure()),
      writes("spread", parts -> new ClusterWrites(parts.production(), Layout.SPREAD).measure()),
      writes("thousand", parts -> new ClusterWrites(parts.production(), Layout.THOUSAND).measure()),
      writes("trips", parts -> new ClusterRoundTrips(parts.production()).measure()),
      writes("failover", parts -> new LeaderFailover(parts.production()).measure()),
      leaders("busy", parts -> LeaderTrial.busyLoops(parts.production())),
      leaders("cache", parts -> LeaderTrial.smallCache(parts.production())),
      leaders("steady", parts -> LeaderTrial.steadyLoads(parts.production())),
      leaders("fourth", parts -> LeaderTrial.fourthNode(parts.production())),
      new Part("import", 1, true, BenchmarkParts::importFile),
      new Part("large", 1, true, BenchmarkParts::large),
      new Part("idle", 1, true, BenchmarkParts::idle));

  private static final String SET = "SET {key} {value}";
  private static final String GET = "GET {key}";
  private static final String HSET = "HSET myhash element:{n} {value}";
  private static final String TWO_CALLS = "redis.call('INCR',KEYS[1]) return redis.call('GET',KEYS[1])";
  private static final String REPLICATED = "Three nodes with fsync; peers with two replicas and WAIT 1";
  private static final String SHAPED = "One node with fsync, 16 regions and two loops; peers with appendfsync always";
  private static final String OTHER = "Import, large data and memory, on one node";
  private static final int PIPELINE = 16;
  private static final int MANY_CLIENTS = 256;
  private static final int REGIONS = 8;
  private static final int MANY_REGIONS = 1000;
  private static final int LOADED_SECONDS_MAX = 60;
  private static final double MICROS_PER_SECOND = 1e6;
  private static final int MIB = 1 << 20;
  /** In the part large. RocksDB counts its memtables as part of its cache, whose blocks need at least as much. */
  private static final int DATA_PER_CACHE = 10;
  private static final int MEMTABLES_MIB = 8;
  private static final int ROW_CACHE_MIB = 3;

  private final BenchmarkSettings settings;
  /** This build is the first. Kvrocks is only in {@link #production}. */
  private final List<Competitor> competitors;
  private final Contenders servers;
  private final BenchmarkTurns turns;
  private final BenchmarkTable table;
  private final PrintWriter out;
  private final ProductionRun production;
  private final List<Contender> running = new ArrayList<>();
  private String runningKind = "";
  private boolean isSplit;

  BenchmarkParts(BenchmarkSettings settings, List<Competitor> competitors, Contenders servers, BenchmarkTurns turns,
      BenchmarkTable table, PrintWriter out) {
    this.settings = settings;
    this.competitors = competitors.stream().filter(each -> each.kind() != Competitor.Kind.KVROCKS).toList();
    this.servers = servers;
    this.turns = turns;
    this.table = table;
    this.out = out;
    production = new ProductionRun(settings, competitors, servers, turns, table, out);
  }

  private static Part writes(String name, Cases cases) { return new Part(name, 3, false, List.of(WRITES), cases); }

  private static Part leaders(String name, Cases cases) { return new Part(name, 3, false, List.of(LEADERS), cases); }

  // ---- one node

  private void plain() throws IOException, InterruptedException {
    row("GET", inMemory(), load(GET));
    row("SET", running, load(SET));
  }

  private void latency() throws IOException, InterruptedException {
    String title = "p99 of SET at half of each server's peak";
    table.add(title, Unit.MILLIS, turns.latency(title, sides(inMemory(), _ -> load(SET))));
  }

  private void pipelined() throws IOException, InterruptedException {
    inMemory();
    pipelined("GET", load(GET));
    pipelined("SET", load(SET));
    pipelined("INCR", load("INCR counter:{n}"));
    collections();
    pipelined("XADD", load("XADD mystream * myfield {value}").growing("mystream"));
    // The TTL is longer than a run, so that expiry does not fall into later cases.
    pipelined("script of INCR and PEXPIRE",
        script("redis.call('INCR',KEYS[1]) return redis.call('PEXPIRE',KEYS[1],86400000)", "1 rate:{n}"));
  }

  private void collections() throws IOException, InterruptedException {
    inMemory();
    pipelined("HSET", load(HSET));
    pipelined("LPUSH", load("LPUSH mylist {value}").growing("mylist"));
    pipelined("SADD", load("SADD myset element:{n}"));
    pipelined("ZADD", load("ZADD myzset {n} element:{n}"));
  }

  private void sync() throws IOException, InterruptedException {
    row("SET", single("always", "One node with fsync; peers with appendfsync always"), load(SET));
    pipelined("SET", load(SET));
    pipelined("HSET", load(HSET));
  }

  private void pubsub(List<Contender> contenders) throws IOException, InterruptedException {
    for (int count : List.of(1, 100))
      row("PUBLISH, subscribers: " + count, contenders, load("").bench("--test=publish", "--subscribers=" + count));
  }

  private void queues(List<Contender> contenders) throws IOException, InterruptedException {
    for (int pairs : List.of(1, 50))
      row("LPUSH to a client in BRPOP and back, pairs: " + pairs, contenders,
          load("LPUSH ping:{n} {value} ; BRPOP pong:{n} 0").clients(pairs)
              .partner("BRPOP ping:{n} 0 ; LPUSH pong:{n} {value}"));
  }

  private void scripts() throws IOException, InterruptedException {
    row("script of two calls", inMemory(), script(TWO_CALLS, "1 calls:{n}"));
    row("script of a token bucket", running, script("""
        local b=redis.call('HMGET',KEYS[1],'left','at') local now=redis.call('TIME')[1]+0
        local left=math.min(100,(tonumber(b[1]) or 100)+(now-(tonumber(b[2]) or now))*10) if left<1 then return 0 end
        redis.call('HSET',KEYS[1],'left',left-1,'at',now) redis.call('EXPIRE',KEYS[1],60) return 1""", "1 bucket:{n}"));
  }

  private void lua() throws IOException, InterruptedException {
    inMemory();
    pipelined("script of two calls", script(TWO_CALLS, "1 calls:{n}"));
    row("a million additions, 1 client", running,
        script("local s=0 for i=1,1000000 do s=s+i end return s", "0").clients(1));
    askAll("EVAL",
        """
            local all={} for i=1,10000 do all[i]={id=i,name='user '..i,score=i*0.37,active=i%2==1,tags={'red','green'},note='a "b"'} end
            return redis.call('SET',KEYS[1],cjson.encode(all))""",
        "1", "document");
    row("cjson on 1 MB, 1 client", running,
        script("return #cjson.encode(cjson.decode(redis.call('GET',KEYS[1])))", "1 document").clients(1));
  }

  private void types() throws IOException, InterruptedException {
    inMemory();
    pipelined("XADD with MAXLEN", load("XADD events MAXLEN ~ 100000 * event {value}"));
    askAll("XGROUP", "CREATE", "jobs", "g", "0", "MKSTREAM");
    pipelined("XADD and XREADGROUP",
        load("XADD jobs MAXLEN ~ 100000 * job {value} ; XREADGROUP GROUP g c COUNT 1 NOACK STREAMS jobs >").bench());
    // A search finds about 25 of these places.
    askAll("EVAL", "for i=0,9999 do redis.call('GEOADD',KEYS[1],13+i%100/100,52+math.floor(i/100)/100,'p'..i) end", "1",
        "places");
    pipelined("GEOSEARCH", load("GEOSEARCH places FROMLONLAT 13.5 52.5 BYRADIUS 2.5 km ASC COUNT 10"));
    pipelined("PFADD", load("PFADD visitors {n}"));
  }

  private void users() throws IOException, InterruptedException {
    inMemory();
    askAll("ACL", "SETUSER", "reader", "on", ">secret", "~key:*", "+@read", "+@connection");
    pipelined("GET as the default user", load(GET).bench());
    pipelined("GET as an ACL user", load(GET).bench("--user=reader", "--password=secret"));
  }

  private void hotKey() throws IOException, InterruptedException {
    for (String request : List.of("SET hot {value}", "GET hot", "INCR hot:counter", "HSET hot:hash field {value}",
        "SADD hot:set member", "ZADD hot:zset 0 member"))
      row(request.split(" ")[0] + " of one key", inMemory(), load(request));
  }

  /** Two nodes of this build, of which only the first is watched. */
  private void observed() throws IOException, InterruptedException {
    stopServers();
    table.section("One node with metrics, tracing at 1 % and an open console");
    try (Observers observers = new Observers()) {
      running.add(servers.single(competitors.getFirst(), "never", observers.settings()));
      Contender plain = servers.single(competitors.getFirst(), "never");
      running.add(plain.as("not watched", plain.port()));
      observers.start();
      for (Contender each : running) fill(each, settings.keys());
      prepare(load(GET).pipeline(PIPELINE), settings.prepareSeconds());
      pipelined("GET", load(GET));
      observers.requireWatched();
    }
  }

  private void tests() throws IOException, InterruptedException {
    single(settings.sync(), "One node with sync = " + settings.sync());
    for (String test : settings.tests()) {
      for (int depth : settings.pipelines())
        row(test + ", pipeline " + depth, running, load("").pipeline(depth).bench("--test=" + test));
    }
  }

  // ---- three nodes

  private void replicatedSet() throws IOException, InterruptedException {
    for (int count : settings.clients())
      compare("SET, " + count + (count == 1 ? " client" : " clients"),
          sides(replicated(), each -> load(each.isPeer() ? SET + " ; WAIT 1 0" : SET).clients(count).bench()));
  }

  private void replicatedGet() throws IOException, InterruptedException {
    for (Contender each : replicated()) fill(each, settings.keys());
    row("GET at the leader", running, load(GET));
    row("GET at a follower", running.stream().map(each -> each.as(each.name(), each.otherPort())).toList(), load(GET));
  }

  private void regions() throws IOException, InterruptedException {
    BenchmarkLoad spread = load(SET).clients(MANY_CLIENTS);
    BenchmarkLoad twoKeys = load("MSET {key} {value} {key} {value}").clients(MANY_CLIENTS);
    split();
    for (BenchmarkLoad each : List.of(spread, twoKeys)) prepare(each, settings.prepareSeconds() / 3);
    overRegions("SET, 256 clients", spread, "one region",
        load("SET " + Contenders.FIRST_REGION + "{key} {value}").clients(MANY_CLIENTS));
    overRegions("MSET of two keys, 256 clients", twoKeys, "SET", spread);
  }

  /** The tags a and b are in different halves of the slots. */
  private void exec() throws IOException, InterruptedException {
    split();
    for (int count : List.of(1, MANY_CLIENTS)) {
      BenchmarkLoad oneKey = load("SET {b}:{n} {value}").clients(count).bench();
      overRegions("EXEC over two regions, clients: " + count,
          load("MULTI ; SET {b}:{n} {value} ; SET {a}:{n} {value} ; EXEC").clients(count).bench(), "SET", oneKey);
      overRegions("script over two regions, clients: " + count,
          script("redis.call('SET',KEYS[1],ARGV[1]) return redis.call('SET',KEYS[2],ARGV[1])",
              "2 {b}:{n} {a}:{n} {value}")
              .clients(count).bench(),
          "SET", oneKey);
    }
  }

  /** The baseline is the other build if there is one, and otherwise this build under a simpler load. */
  private void overRegions(String title, BenchmarkLoad load, String simplerName, BenchmarkLoad simpler)
      throws IOException, InterruptedException {
    Contender ours = running.getFirst();
    if (running.size() > 1) row(title, running, load);
    else compare(title, List.of(new Side(ours, load), new Side(ours.as(simplerName, ours.port()), simpler)));
  }

  // ---- the production shape

  private ProductionRun production() throws IOException, InterruptedException {
    stopServers();
    return production;
  }

  private void keyRows() throws IOException, InterruptedException {
    pipelined("GET", load(GET));
    pipelined("SET", load(SET));
    for (int count : List.of(10, 100)) row("MGET of " + count, running, load("MGET" + " {key}".repeat(count)));
  }

  /** What a lease and many regions cost is measured beside a node without them. */
  private void keys() throws IOException, InterruptedException {
    stopServers();
    for (Competitor each : competitors) running.add(servers.shaped(each, 1, Shape.OPEN.regions()));
    for (Contender each : running) warmUpKeys(each);
    table.section(SHAPED);
    keyRows();
    Contender plain = running.getFirst();
    Side baseline = new Side(plain.as("16 regions", plain.port()), load(SET).pipeline(PIPELINE));
    table.section("Other nodes beside that one");
    Contender leased = servers.shaped(competitors.getFirst(), 1, Shape.OPEN.regions());
    Shape.OPEN.takeLease(leased.port());
    warmUpKeys(leased);
    compare("SET with a backup's lease, pipeline 16", List.of(new Side(leased, baseline.load()), baseline));
    servers.stopLastNode();
    Contender divided = servers.shaped(competitors.getFirst(), 1, MANY_REGIONS);
    warmUpKeys(divided);
    compare("SET on 1,000 regions, pipeline 16", List.of(new Side(divided, baseline.load()), baseline));
    // In these two loads both nodes write as many entries, so only the number of regions differs.
    for (var load : List.of(
        Map.entry("keys in one slot, pipeline 16",
            load("SET " + Contenders.FIRST_REGION + "{key} {value}").pipeline(PIPELINE)),
        Map.entry("1 client", load(SET).clients(1)))) {
      compare("SET on 1,000 regions, " + load.getKey(),
          List.of(new Side(divided, load.getValue()), new Side(baseline.contender(), load.getValue())));
    }
  }

  private void warmUpKeys(Contender contender) throws IOException, InterruptedException {
    fill(contender, settings.keys());
    if (!contender.isPeer())
      turns.warmUp(contender, List.of(load(SET).pipeline(PIPELINE), load(GET).pipeline(PIPELINE)),
          settings.prepareSeconds() / 2);
  }

  /** The mean latency of one client, which sends each request after the reply to the last one. */
  private void loneClient() throws IOException, InterruptedException {
    stopServers();
    PairedTurns paired = new PairedTurns(settings, turns);
    for (Competitor each : competitors) {
      Contender server = servers.withPassword(each, Shape.PRODUCTION);
      fill(server, settings.keys());
      SequencedMap<String, BenchmarkLoad> loads = new LinkedHashMap<>();
      loads.put("GET", load(GET).clients(1));
      loads.put("SET", load(SET).clients(1));
      paired.add(server, loads, each.isPeer() ? settings.warmUpSeconds() : settings.prepareSeconds() / 2);
    }
    paired.measure("lone client");
    table.section("Mean latency of a lone client; one node with fsync, a lease and 16 regions");
    for (String title : paired.titles())
      table.add(title, Unit.MICROS, paired.figures(title, turn -> MICROS_PER_SECOND / turn.speed().perSecond()));
    stopServers();
  }

  private void splitting() throws IOException, InterruptedException {
    stopServers();
    Contender node = servers.shaped(competitors.getFirst(), 1, 1);
    fill(node, settings.keys());
    SplitTimeline timeline = new SplitTimeline(servers, node, load("").pipeline(PIPELINE).bench("--mix=get:50,set:50"),
        (int) Math.ceil(3 * settings.prepareSeconds()));
    List<Figure> figures = timeline.slowestAndBefore();
    table.section("One node with fsync and two loops that splits itself");
    if (figures.isEmpty()) out.println("The node has not split in this time.");
    else table.add("slowest second of GET and SET, pipeline 16", Unit.PER_SECOND, figures);
    out.println(timeline.chart());
  }

  // ---- measured once

  private void importFile() throws IOException, InterruptedException {
    stopServers();
    table.section(OTHER);
    Path file = servers.newFolder().resolve("dump.rdb");
    int keys = settings.importKeys();
    StringDump.write(file, keys);
    List<Figure> figures = new ArrayList<>();
    for (Competitor each : competitors) {
      Contender server = each.isPeer() ? null : servers.single(each, "always");
      long cpuNanos = server == null ? 0 : server.cpuNanos();
      long startNanos = System.nanoTime();
      if (server == null) server = servers.single(each, "never", "--dir", file.getParent().toString());
      else Executables.output(each.command(List.of("import", "--port=" + server.port(), file.toString())));
      double seconds = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos) / 1e3;
      server.awaitIdle(LOADED_SECONDS_MAX);
      figures.add(new Figure(each.name(), seconds, (server.cpuNanos() - cpuNanos) / 1e3 / keys));
      if (!server.ask("DBSIZE").equals(new WireReply.Number(keys)))
        throw new TrialFailed(each.name() + " lacks keys of the file");
    }
    table.add(String.format(Locale.ROOT, "time to import or load %,d keys", keys), Unit.SECONDS, figures);
  }

  private void large() throws IOException, InterruptedException {
    stopServers();
    table.section(OTHER);
    int keys = settings.largeKeys();
    long dataMib = (long) keys * (BenchmarkSettings.KEY_BYTES + BenchmarkSettings.VALUE_BYTES) / MIB;
    long cacheMib = Math.max(MEMTABLES_MIB, dataMib / DATA_PER_CACHE - MEMTABLES_MIB - ROW_CACHE_MIB);
    for (Competitor each : competitors) {
      if (each.isPeer()) continue;
      // Small memtables would make the filling several times slower.
      Path data = servers.newFolder();
      fill(servers.node(each, data, "never"), keys);
      servers.stopLastNode();
      running.add(servers.node(each, data, "never", "--memory-block-cache=" + cacheMib + "MiB",
          "--memory-memtables=" + MEMTABLES_MIB + "MiB", "--memory-version-cache=" + ROW_CACHE_MIB + "MiB"));
    }
    BenchmarkLoad reads = new BenchmarkLoad(GET, keys).pipeline(PIPELINE);
    prepare(reads, settings.prepareSeconds() / 6);
    String title = "GET of " + dataMib + " MiB with " + (cacheMib + MEMTABLES_MIB + ROW_CACHE_MIB)
        + " MiB of cache, pipeline 16";
    List<Figure> figures = new ArrayList<>(turns.throughput(title, sides(running, _ -> reads)));
    stopServers();
    if (figures.size() == 1) {
      String printed = Executables.output(competitors.getFirst().command(List.of("bench-engine", "--keys=" + keys,
          "--value-size=" + BenchmarkSettings.VALUE_BYTES, "--cache=" + (cacheMib + ROW_CACHE_MIB),
          "--memtables=" + MEMTABLES_MIB,
          "--seconds=" + (long) Math.ceil(settings.rounds() * settings.turnSeconds()),
          "--folder=" + servers.newFolder())));
      figures.add(new Figure("RocksDB alone", Double.parseDouble(printed.lines().toList().getLast()), Double.NaN));
    }
    table.add(title, Unit.PER_SECOND, figures);
  }

  private void idle() throws IOException, InterruptedException {
    stopServers();
    table.section(OTHER);
    for (Competitor each : competitors) running.add(servers.single(each, "never"));
    Thread.sleep((long) (settings.warmUpSeconds() * TimeUnit.SECONDS.toMillis(1)));
    table.add("resident memory without data or clients", Unit.MEBIBYTES,
        running.stream().map(each -> new Figure(each.name(),
            (double) ProcessUsage.of(each.pids().getFirst()).residentBytes() / MIB, Double.NaN)).toList());
    if (settings.connections() == 0) return;
    for (Contender each : running)
      out.println(
          each.name() + ": " + BenchmarkLoad.execute(each, List.of("--idle-connections=" + settings.connections(),
              "--server-pid=" + each.pids().getFirst(), "--seconds=" + settings.rounds() * settings.turnSeconds())));
  }

  // ---- servers

  private List<Contender> inMemory() throws IOException, InterruptedException {
    return single("never", "One node without fsync; peers in memory only");
  }

  /** One server of each competitor, with all keys set. */
  private List<Contender> single(String sync, String section) throws IOException, InterruptedException {
    table.section(section);
    if (runningKind.equals(sync)) return running;
    stopServers();
    for (Competitor each : competitors) {
      running.add(servers.single(each, sync));
      fill(running.getLast(), settings.keys());
    }
    prepare(load(SET), settings.prepareSeconds() / 6);
    runningKind = sync;
    return running;
  }

  private List<Contender> replicated() throws IOException, InterruptedException {
    table.section(REPLICATED);
    if (!runningKind.equals(REPLICATED)) startReplicated(competitors);
    return running;
  }

  private void startReplicated(List<Competitor> wanted) throws IOException, InterruptedException {
    stopServers();
    for (Competitor each : wanted) running.add(servers.replicated(each));
    prepare(load(SET).clients(MANY_CLIENTS), settings.prepareSeconds());
    runningKind = REPLICATED;
  }

  /** Leaves only the clusters of VertiKV in {@link #running}, each with {@link #REGIONS} regions. */
  private void split() throws IOException, InterruptedException {
    table.section("Three nodes with fsync and " + REGIONS + " regions; all clients at one node");
    if (isSplit) return;
    if (!runningKind.equals(REPLICATED)) startReplicated(competitors.stream().filter(each -> !each.isPeer()).toList());
    running.removeIf(Contender::isPeer);
    for (int i = 0; i < running.size(); i++) running.set(i, servers.split(running.get(i), REGIONS));
    isSplit = true;
  }

  /** Load for the JIT compilers. They take half of the processors in a cluster's first minute. */
  private void prepare(BenchmarkLoad load, double seconds) {
    for (Contender each : running) if (!each.isPeer() && seconds > 0) load.run(each, "--seconds=" + seconds);
  }

  private static void fill(Contender contender, int keys) throws InterruptedException {
    new BenchmarkLoad("", keys).run(contender, "--load-only");
    contender.awaitIdle(LOADED_SECONDS_MAX);
  }

  void stopServers() throws IOException, InterruptedException {
    runningKind = "";
    isSplit = false;
    running.clear();
    servers.stopAll();
  }

  // ---- rows

  private BenchmarkLoad load(String request) { return new BenchmarkLoad(request, settings.keys()); }

  /** @param arguments those of EVALSHA after the digest */
  private BenchmarkLoad script(String source, String arguments) throws IOException {
    return load("EVALSHA " + ((WireReply.Text) askAll("SCRIPT", "LOAD", source)).value() + " " + arguments);
  }

  private WireReply askAll(String... command) throws IOException {
    WireReply reply = null;
    for (Contender each : running) reply = each.ask(command);
    return reply;
  }

  private void pipelined(String title, BenchmarkLoad load) throws IOException, InterruptedException {
    row(title + ", pipeline " + PIPELINE, running, load.pipeline(PIPELINE));
  }

  private void row(String title, List<Contender> contenders, BenchmarkLoad load)
      throws IOException, InterruptedException {
    compare(title, sides(contenders, _ -> load));
  }

  private void compare(String title, List<Side> sides) throws IOException, InterruptedException {
    table.add(title, Unit.PER_SECOND, turns.throughput(title, sides));
  }

  private static List<Side> sides(List<Contender> contenders, Function<Contender, BenchmarkLoad> load) {
    return contenders.stream().map(each -> new Side(each, load.apply(each))).toList();
  }
}
