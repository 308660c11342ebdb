package io.vertikv.resp.server;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.CommandTable;
import io.vertikv.redis.command.Databases;
import io.vertikv.redis.command.Keys;
import io.vertikv.redis.keyspace.DataCommands;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Encoding;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.Numbers;
import io.vertikv.redis.type.ValueType;
import io.vertikv.resp.acl.SharedUsers;
import io.vertikv.resp.admin.AclCommands;
import io.vertikv.resp.admin.AdminCommands;
import io.vertikv.resp.admin.ConfigCommands;
import io.vertikv.resp.admin.ServerCommands;
import io.vertikv.resp.cluster.ClusterMap;
import io.vertikv.resp.eval.Scripts;
import io.vertikv.resp.node.DiskRoom;
import io.vertikv.resp.node.RespConfig;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.session.FrontLoop;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.resp.session.TestPorts;
import io.vertikv.resp.session.dispatch.FrontEnds;
import io.vertikv.resp.session.operation.Migration;
import io.vertikv.resp.shared.PasswordCipher;
import io.vertikv.resp.table.ConnectionCommands;
import io.vertikv.resp.table.TransactionCommands;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.Tx;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A server with all commands on a free port of this machine, over a {@link MemoryGateway}, and with one more: HALFWAY, which
 * writes and then fails.
 */
public final class TestServer implements AutoCloseable {
  private static final int TIMEOUT_SECONDS = 20;
  private static final CommandSpec HALFWAY = CommandSpec.write("HALFWAY", 2, Keys.at(1), TestServer::halfway);

  private final Vertx vertx;
  private final Scripts scripts;
  private final FrontEnd frontEnd;
  private final MemoryGateway region;
  private final TestFacts facts;
  private final List<RespServer> servers = new CopyOnWriteArrayList<>();
  private volatile DiskRoom diskRoom = DiskRoom.ENOUGH;

  private TestServer(RespConfig config, long seed, int loops, boolean sleeping) {
    this(config, seed, loops, sleeping, new TestFacts(new CompletableFuture<>()), Map.of());
  }

  private TestServer(RespConfig config, long seed, int loops, boolean sleeping, TestFacts facts,
      Map<CommandSpec, SessionCommand> further) {
    this.facts = facts;
    region = new MemoryGateway(seed);
    Databases databases = new Databases(config.databases());
    Map<String, SessionCommand> session = new HashMap<>(AdminCommands.all(facts));
    if (!sleeping) session.compute("DEBUG", (name, debug) -> (client, args) -> debug(debug, client, args));
    scripts = new Scripts(System::nanoTime);
    session.putAll(scripts.sessionCommands());
    vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(loops));
    ConfigCommands directives = new ConfigCommands(facts, PasswordCipher.withoutSecret());
    session.putAll(directives.handlers());
    session.putAll(AclCommands.all(null, new Random(seed)));
    session.put("MIGRATE", Migration.through(new NetDialer(vertx)));
    further.forEach((spec, code) -> session.put(spec.name(), code));
    List<CommandSpec> more = Stream.concat(Stream.of(HALFWAY), further.keySet().stream()).toList();
    frontEnd = FrontEnds.create(config, table(databases, more, scripts), session, databases,
        TestPorts.alone(feature -> true, () -> diskRoom.lacking()).withScripts(scripts));
    scripts.serve(frontEnd);
    frontEnd.tracking().follow(region.changes());
    await(vertx.deployVerticle(() -> {
      RespServer server = new RespServer(frontEnd, region::on, Optional.empty());
      servers.add(server);
      return server;
    }, new DeploymentOptions().setInstances(loops)).toCompletionStage().toCompletableFuture());
    Loop home = servers.getFirst().frontLoop().loop();
    frontEnd.events().leaveFrom(home);
    SharedUsers.open(frontEnd.access(), home, region.on(home), null, (table, written) -> written.run(),
        SharedUsers.none());
    directives.open(frontEnd, home, region.on(home), null);
  }

  public static TestServer start(RespConfig config, long seed, int loops) {
    return new TestServer(config, seed, loops, false);
  }

  /**
   * On one loop: {@link MemoryGateway} holds nothing while a transaction commits, so another loop could read what was before.
   *
   * @param seed of the region's moods, 0: none
   */
  public static TestServer start(long seed) {
    return start(config(), seed, 1);
  }

  public static TestServer start() { return start(config(), 0, 1); }

  /** One with a further session command, on one loop. */
  static TestServer with(RespConfig config, CommandSpec spec, SessionCommand code) {
    return new TestServer(config, 0, 1, false, new TestFacts(new CompletableFuture<>()), Map.of(spec, code));
  }

  /** One where DEBUG SLEEP waits, as in the product. */
  public static TestServer sleeping() {
    return new TestServer(config(), 0, 1, true);
  }

  /** One that takes itself for a node of this cluster. */
  public static TestServer in(ClusterMap cluster) {
    return new TestServer(config(), 0, 1, false, new TestFacts(new CompletableFuture<>(), cluster), Map.of());
  }

  /** On any free port; the same for all loops. */
  public static RespConfig config() {
    return RespConfig.defaults().listeningOn("127.0.0.1", 0);
  }

  /** What the product has. */
  public static CommandTable table() {
    return table(new Databases(), List.of(), new Scripts(System::nanoTime));
  }

  static CommandTable table(Databases databases, List<CommandSpec> more, Scripts scripts) {
    return new CommandTable(
        Stream.of(lines(databases, more), scripts.commands()).flatMap(List::<CommandSpec>stream).toList());
  }

  private static List<CommandSpec> lines(Databases databases, List<CommandSpec> more) {
    return Stream.of(ConnectionCommands.TABLE, TransactionCommands.TABLE, DataCommands.TABLE,
        ServerCommands.table(databases), more).flatMap(List::<CommandSpec>stream).toList();
  }

  /** The data's clock is moved; nobody waits. */
  private RespReply debug(SessionCommand debug, Session session, Args args) {
    if (!args.is(1, "SLEEP") || args.count() != 3 || !args.text(2).matches("[0-9.]+")) return debug.run(session, args);
    region.tx().advance((long) (args.decimal(2) * 1000));
    return RespReply.OK;
  }

  /** Nothing of it may stay. */
  private static RespReply halfway(Tx tx, Args args) {
    KeyEntry entry = KeyEntry.of(tx, args.key(1));
    entry.write(Header.of(ValueType.STRING, Encoding.PLAIN, 0, Numbers.text(-1)));
    throw CommandError.SYNTAX;
  }

  public int port() { return servers.getFirst().port(); }

  /** Of each loop. */
  List<Integer> ports() { return servers.stream().map(RespServer::port).toList(); }

  public FrontEnd frontEnd() { return frontEnd; }

  /** Of a memory account. */
  public long usedBytes(String account) {
    return frontEnd.memoryAccounts().stream().filter(each -> each.name().equals(account)).findFirst().orElseThrow()
        .bytes();
  }

  public List<FrontLoop> loops() { return servers.stream().map(RespServer::frontLoop).toList(); }

  void diskRoom(DiskRoom room) { diskRoom = room; }

  public MemoryGateway region() { return region; }

  /** Moves the clock of the data. */
  public void advance(long millis) { region.tx().advance(millis); }

  public Wire connect() { return new Wire(port()); }

  /** Done when a client has asked for the server's end. */
  public CompletableFuture<Void> shutDownAsked() {
    return facts.asked();
  }

  public static <T> T await(CompletableFuture<T> future) {
    try {
      return future.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException | java.util.concurrent.ExecutionException
        | java.util.concurrent.TimeoutException failure) {
      throw new AssertionError(failure);
    }
  }

  @Override
  public void close() {
    await(vertx.close().toCompletionStage().toCompletableFuture());
  }
}
