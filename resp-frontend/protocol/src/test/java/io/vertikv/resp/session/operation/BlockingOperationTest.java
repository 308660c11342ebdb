package io.vertikv.resp.session.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.CommandTable;
import io.vertikv.redis.command.Databases;
import io.vertikv.redis.keyspace.DataCommands;
import io.vertikv.redis.memory.MemoryTx;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.node.RegionFacts;
import io.vertikv.resp.node.RespConfig;
import io.vertikv.resp.server.Wire;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.session.FrontLoop;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.TestPorts;
import io.vertikv.resp.session.client.Connection;
import io.vertikv.resp.session.dispatch.FrontEnds;
import io.vertikv.resp.table.ConnectionCommands;
import io.vertikv.resp.table.TransactionCommands;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.WaitHandle;
import io.vertikv.txn.region.WaitingOperation;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.route.wire.PortableOperation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BlockingOperationTest {
  /** Two milliseconds pass with every look at the clock. */
  private static final class SlowLoop implements Loop {
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private final List<Runnable> timers = new ArrayList<>();
    private long lastDelayMillis;
    private long nanos;

    void runAll() {
      for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) task.run();
    }

    @Override
    public void execute(Runnable task) { tasks.add(task); }

    @Override
    public Cancellable schedule(long delayMillis, Runnable task) {
      timers.add(task);
      lastDelayMillis = delayMillis;
      return () -> {};
    }

    @Override
    public long nanoTime() { return nanos += 2_000_000; }

    @Override
    public long wallMillis() { return 1_700_000_000_000L; }

    @Override
    public boolean inLoop() { return true; }
  }

  /** Nobody can wait there. */
  private static final class Region implements RegionGateway {
    private final MemoryTx tx = new MemoryTx();
    private final ArrayDeque<RegionOperation> inbox = new ArrayDeque<>();

    @Override
    public void submit(RegionOperation operation) { inbox.add(operation); }

    @Override
    public void flush() {
      for (RegionOperation each = inbox.poll(); each != null; each = inbox.poll()) {
        each.run(tx);
        each.completed();
      }
    }
  }

  /** Keeps what it is sent, for the test to answer. */
  private static final class ScriptedRegions implements RegionGateway, WaitHandle {
    private final ArrayDeque<RegionOperation> submitted = new ArrayDeque<>();
    private final ArrayDeque<WaitOperation> awaited = new ArrayDeque<>();

    @Override
    public void submit(RegionOperation operation) { submitted.add(operation); }

    @Override
    public void submitAgain(RegionOperation operation, RequestId name) { submitted.add(operation); }

    @Override
    public WaitHandle await(WaitingOperation operation) {
      awaited.add((WaitOperation) operation);
      return this;
    }

    @Override
    public void flush() {}

    @Override
    public void withdraw() {}

    @Override
    public RequestId name() { return new RequestId(1, 1, false); }
  }

  private static final class Client implements Connection {
    private final StringBuilder heard = new StringBuilder();

    @Override
    public ByteBuf buffer() { return Unpooled.buffer(); }

    @Override
    public void send(ByteBuf bytes) { heard.append(bytes.toString(StandardCharsets.US_ASCII)); }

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

  private static FrontEnd frontEnd() {
    List<CommandSpec> commands = Stream.of(ConnectionCommands.TABLE, TransactionCommands.TABLE, DataCommands.TABLE)
        .flatMap(List::stream).toList();
    return FrontEnds.create(RespConfig.defaults(), new CommandTable(commands), Map.of(), new Databases(),
        TestPorts.alone());
  }

  @Test
  void aClientKeepsItsTurnWhileTheLeaderIsBusy() {
    SlowLoop loop = new SlowLoop();
    ScriptedRegions regions = new ScriptedRegions();
    FrontLoop frontLoop = new FrontLoop(frontEnd(), loop, regions, RegionFacts.one());
    frontLoop.open(new Client()).received(Unpooled.copiedBuffer(Wire.encoded("BLPOP", "a", "b", "0")));
    regions.awaited.remove().failed(new RegionFailure.SeveralRegions());
    RegionOperation look = regions.submitted.remove();
    look.run(new MemoryTx());
    look.completed();
    regions.awaited.remove().failed(new RegionFailure.SeveralRegions());
    WaitOperation atFirstKey = regions.awaited.remove();
    regions.awaited.clear();
    atFirstKey.command().says(RespReply.OK);
    atFirstKey.completed();

    loop.timers.clear();
    regions.submitted.remove().failed(new RegionFailure.Busy("too many operations"));
    assertEquals(List.of(), List.copyOf(regions.awaited), "the turn must not be passed on");
    List.copyOf(loop.timers).forEach(Runnable::run);
    assertTrue(regions.submitted.remove().is(OperationTrait.HAS_TURN));
  }

  @Test
  void aClientWhoseWaitsAreRefusedReturnsSoonAtFirstAndThenSeldom() {
    SlowLoop loop = new SlowLoop();
    ScriptedRegions regions = new ScriptedRegions();
    FrontLoop frontLoop = new FrontLoop(frontEnd(), loop, regions, RegionFacts.one());
    frontLoop.open(new Client()).received(Unpooled.copiedBuffer(Wire.encoded("BLPOP", "a", "b", "0")));
    regions.awaited.remove().failed(new RegionFailure.SeveralRegions());

    for (long pauseMillis : new long[]{2, 4, 8, 16, 32, 64, 100, 100}) {
      RegionOperation look = regions.submitted.remove();
      look.run(new MemoryTx());
      look.completed();
      regions.awaited.remove().failed(new RegionFailure.SeveralRegions());
      regions.awaited.remove().failed(new RegionFailure.NotLeader(0));
      regions.awaited.clear();
      assertEquals(pauseMillis, loop.lastDelayMillis);
      loop.timers.getLast().run();
    }
  }

  /** A BLPOP whose leader was lost without an answer. The next leader has an element. */
  private static final class LostWait {
    final ScriptedRegions regions = new ScriptedRegions();
    final Client client = new Client();
    final MemoryTx tx = new MemoryTx();
    final SlowLoop loop = new SlowLoop();
    final FrontEnd frontEnd = frontEnd();
    final Session session = new FrontLoop(frontEnd, loop, regions, RegionFacts.one()).open(client);

    LostWait(String timeout) {
      call("RPUSH", "l", "a");
      session.received(Unpooled.copiedBuffer(Wire.encoded("BLPOP", "l", timeout)));
    }

    RespReply call(String... words) {
      Args args = Args.of(0,
          Stream.of(words).map(word -> word.getBytes(StandardCharsets.UTF_8)).toArray(byte[][]::new));
      return frontEnd.routes().find(args).handler.run(tx, args);
    }

    void loseLeader() { regions.awaited.remove().failed(new RegionFailure.Unknown("the leader is gone")); }

    /** Runs what is submitted as another node does. */
    void serve() {
      for (RegionOperation each = regions.submitted.poll(); each != null; each = regions.submitted.poll()) {
        ByteWriter form = new ByteWriter();
        ((PortableOperation) each).writeTo(form);
        RegionOperation received = new SessionOperationReader(frontEnd, loop).read(new ByteReader(form.toByteArray()));
        received.run(tx);
        each.codec().recall(received.codec().outcome());
        each.completed();
      }
      loop.runAll();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void nothingIsPoppedAfterAFailoverForAClientThatHasClosed(boolean closesFirst) {
    LostWait lost = new LostWait("0");
    if (closesFirst) lost.session.inputEnded();
    lost.loseLeader();
    if (!closesFirst) lost.session.inputEnded();
    lost.serve();
    assertEquals(RespReply.integer(1), lost.call("LLEN", "l"));
    assertEquals("", lost.client.heard.toString());
    assertEquals(0, lost.frontEnd.clients().blocked());
  }

  @Test
  void aClientThatHasHalfClosedGetsWhatTheLostLeaderHasPoppedForIt() {
    LostWait lost = new LostWait("0");
    WaitOperation served = lost.regions.awaited.element();
    served.run(lost.tx);
    lost.session.inputEnded();
    lost.loseLeader();
    RegionOperation repeated = lost.regions.submitted.remove();
    repeated.codec().recall(served.outcome());
    repeated.completed();
    lost.loop.runAll();
    assertEquals("*2\r\n$1\r\nl\r\n$1\r\na\r\n", lost.client.heard.toString());
  }

  @Test
  void aClientThatHasNeverLookedDoesSoAfterAFailoverAlthoughItsTimeIsOver() {
    LostWait lost = new LostWait("0.1");
    lost.loop.nanos += 1_000_000_000;
    List.copyOf(lost.loop.timers).forEach(Runnable::run);
    lost.loseLeader();
    lost.serve();
    assertEquals("*2\r\n$1\r\nl\r\n$1\r\na\r\n", lost.client.heard.toString());
  }

  /** Found on a busy machine: it was sent to wait when its time was over, and nobody ever withdrew it. */
  @Test
  void oneWhoseTimeIsOverBeforeItIsSentLooksAndIsAnswered() {
    SlowLoop loop = new SlowLoop();
    FrontEnd frontEnd = frontEnd();
    FrontLoop frontLoop = new FrontLoop(frontEnd, loop, new Region(), RegionFacts.one());
    frontLoop.start();
    Client client = new Client();
    Session session = frontLoop.open(client);
    for (String command : new String[]{"BLPOP l 0.001", "RPUSH l a", "BLPOP l 0.001"}) {
      session.received(Unpooled.copiedBuffer(Wire.encoded(command.split(" "))));
      loop.runAll();
    }
    assertEquals("*-1\r\n:1\r\n*2\r\n$1\r\nl\r\n$1\r\na\r\n", client.heard.toString());
    assertEquals(0, frontEnd.clients().blocked());
  }
}
