package io.vertikv.resp.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.CommandTable;
import io.vertikv.redis.command.Databases;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.keyspace.DataCommands;
import io.vertikv.redis.memory.MemoryTx;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.eval.Scripts;
import io.vertikv.resp.node.RegionFacts;
import io.vertikv.resp.node.RespConfig;
import io.vertikv.resp.server.Wire;
import io.vertikv.resp.session.client.Connection;
import io.vertikv.resp.session.dispatch.FrontEnds;
import io.vertikv.resp.session.handler.ReplicaWait;
import io.vertikv.resp.table.ConnectionCommands;
import io.vertikv.resp.table.TransactionCommands;
import io.vertikv.txn.region.CommittedChanges;
import io.vertikv.txn.region.Origin;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.WaitHandle;
import io.vertikv.txn.region.WaitingOperation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pipelines whose commands wait for each other. Each test decides when the region runs an operation, and when the operation completes. */
class HeldCommandsTest {
  /** Its SHA-1 is {@link #HASH}. */
  private static final String SCRIPT = "return(1)";
  private static final String HASH = "930269f31393d0be681588b6ab08dccee7d6bb67";

  private final TickingLoop loop = new TickingLoop();
  private final Region region = new Region();
  private final CommittedChanges changes = new CommittedChanges();
  private final FrontEnd frontEnd = frontEnd();
  private final FrontLoop frontLoop = new FrontLoop(frontEnd, loop, region, RegionFacts.one());
  private final Client client = new Client();
  private final Session session = frontLoop.open(client);

  private static final class Region implements RegionGateway, WaitHandle {
    private final MemoryTx tx = new MemoryTx();
    private final ArrayDeque<RegionOperation> inbox = new ArrayDeque<>();
    private final List<WaitingOperation> awaited = new ArrayList<>();

    /** Does not complete the operation. */
    RegionOperation runNext() {
      RegionOperation next = inbox.remove();
      next.run(tx);
      tx.commit();
      return next;
    }

    @Override
    public void submit(RegionOperation operation) { inbox.add(operation); }

    @Override
    public WaitHandle await(WaitingOperation operation) {
      awaited.add(operation);
      return this;
    }

    @Override
    public void flush() {}

    @Override
    public void withdraw() {}

    @Override
    public RequestId name() { return null; }
  }

  private static final class Client implements Connection {
    private final StringBuilder heard = new StringBuilder();

    @Override
    public ByteBuf buffer() { return Unpooled.buffer(); }

    @Override
    public void send(ByteBuf bytes) {
      heard.append(bytes.toString(StandardCharsets.US_ASCII));
      bytes.release();
    }

    @Override
    public void flush() {}

    @Override
    public void reading(boolean on) {}

    @Override
    public long unsentBytes() { return 0; }

    @Override
    public void closeAfterSending() {}

    @Override
    public void close() {}

    @Override
    public String peerAddress() { return "127.0.0.1:4242"; }

    @Override
    public String localAddress() { return "127.0.0.1:6379"; }
  }

  private FrontEnd frontEnd() {
    Scripts scripts = new Scripts(() -> 0);
    Map<String, SessionCommand> code = new HashMap<>(scripts.sessionCommands());
    code.put("WAIT", (caller, _) -> ReplicaWait.of(caller,
        new ReplicaWait.Requirement(ReplicaWait.Where.NOWHERE, 2, 1, RespReply::integer), 0));
    List<CommandSpec> commands = Stream.of(ConnectionCommands.TABLE, TransactionCommands.TABLE, DataCommands.TABLE,
        scripts.commands(), List.of(CommandSpec.session("WAIT", 1))).flatMap(List::stream).toList();
    FrontEnd made = FrontEnds.create(RespConfig.defaults(), new CommandTable(commands), code, new Databases(),
        TestPorts.alone().withScripts(scripts));
    scripts.serve(made);
    made.tracking().follow(changes);
    return made;
  }

  private void send(String... lines) {
    session.received(Unpooled
        .wrappedBuffer(Stream.of(lines).map(line -> Wire.encoded(line.split(" ", -1))).toArray(byte[][]::new)));
    loop.runAll();
  }

  /** Runs and completes all operations, and returns what the client has got since the last call. */
  private String finish() {
    for (loop.runAll(); !region.inbox.isEmpty(); loop.runAll()) region.runNext().completed();
    String heard = client.heard.toString();
    client.heard.setLength(0);
    return heard;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aPopBehindAnotherCommandDoesNotWaitForAClientThatHasLeft(boolean isReset) {
    send("WATCH k", "BLPOP queue 0");
    if (isReset) session.disconnected();
    else session.inputEnded();
    finish();

    assertEquals(List.of(), region.awaited, "it would take the next element");
    assertTrue(session.isClosing());
    assertEquals(0, frontEnd.clients().blocked());
  }

  @Test
  void suchAPopStillTakesAnElementThatIsThere() {
    send("RPUSH queue a", "WATCH k", "BLPOP queue 0", "PING");
    session.inputEnded();

    assertEquals(":1\r\n+OK\r\n*2\r\n$5\r\nqueue\r\n$1\r\na\r\n+PONG\r\n", finish());
  }

  @Test
  void aWaitBehindAnotherCommandEndsWithTheInput() {
    send("WATCH k", "WAIT");
    session.inputEnded();

    assertEquals("+OK\r\n:1\r\n", finish());
    assertTrue(session.isClosing());
    assertEquals(0, frontEnd.clients().blocked());
  }

  @Test
  void aReadThatRunsAgainDoesNotSeeALaterScriptThatHasWaitedToPublish() {
    String old = "o".repeat(1 << 20);
    send("SET k " + old);
    finish();
    List<Runnable> barrier = new ArrayList<>();
    frontLoop.barrier().acceptWith(barrier::add);
    int reads = 12;
    send(Stream.concat(Stream.generate(() -> "GET k").limit(reads),
        Stream.of("EVAL redis.call('set','k','new')--publish 0")).toArray(String[]::new));
    assertEquals(reads, region.inbox.size());

    // After two long replies the other reads are postponed.
    for (int i = 0; i < 2; i++) region.runNext().completed();
    barrier.getFirst().run();

    assertEquals("old ".repeat(reads) + "$-1\r\n",
        finish().replace("$" + old.length() + "\r\n" + old + "\r\n", "old "));
  }

  @Test
  void scriptExistsAndFlushKeepTheirPlacesInAPipeline() {
    send("EVAL " + SCRIPT + " 0", "SCRIPT EXISTS " + HASH);
    assertEquals(":1\r\n*1\r\n:1\r\n", finish());

    send("EVALSHA " + HASH + " 0", "SCRIPT FLUSH", "SCRIPT EXISTS " + HASH);
    assertEquals(":1\r\n+OK\r\n*1\r\n:0\r\n", finish());
  }

  /** The replies wait behind a slow read, while the node hears of two writes in one turn. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aBroadcastInvalidatesAnOldValueAfterItsReply(boolean isOwnWrite) {
    send("HELLO 3", "CLIENT TRACKING ON BCAST", "SET k old");
    finish();
    send("GET slow", "SET z 1", "GET k");
    if (isOwnWrite) send("SET k new");
    RegionOperation slow = region.runNext();
    RegionOperation write = region.runNext();
    write.completed();
    region.runNext().completed();
    RegionOperation second = isOwnWrite ? region.runNext() : null;
    if (isOwnWrite) second.completed();

    changes.listener().changed(write.context().origin(), List.of(header("z")), List.of());
    changes.listener().changed(isOwnWrite ? second.context().origin() : null, List.of(header("k")), List.of());
    loop.runAll();
    slow.completed();

    String heard = finish();
    assertTrue(heard.substring(heard.indexOf("$3\r\nold\r\n")).contains("$1\r\nk\r\n"), heard);
  }

  /** A leader on another node reports the change after the write's reply. */
  @Test
  void anOwnChangeIsNotHeldBackWhileItsClientIsBlocked() {
    send("HELLO 3", "CLIENT TRACKING ON", "GET k", "SET k new", "BLPOP queue 0");
    finish();
    assertTrue(session.isBlocked());

    changes.listener().changed(new Origin(0, session.id(), null), List.of(header("k")), List.of());

    assertEquals(">2\r\n$10\r\ninvalidate\r\n*1\r\n$1\r\nk\r\n", finish());
  }

  private static byte[] header(String name) { return new Key(0, name.getBytes(StandardCharsets.US_ASCII)).header(); }
}
