package io.vertikv.resp.session.operation;

import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.session.MultiBlock.Queued;
import io.vertikv.resp.session.client.WatchedKey;
import io.vertikv.resp.type.RedisKeys;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.WaitingOperation;
import io.vertikv.txn.region.wait.Waiter;
import io.vertikv.txn.route.remote.OperationReader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Makes what sessions on other nodes ask for runnable here, with this node's handlers. */
public final class SessionOperationReader implements OperationReader {
  private final FrontEnd frontEnd;
  private final Loop loop;

  /** @param loop of the region */
  public SessionOperationReader(FrontEnd frontEnd, Loop loop) {
    this.frontEnd = frontEnd;
    this.loop = loop;
  }

  @Override
  public RegionOperation read(ByteReader in) {
    int kind = OperationCodec.begin(in);
    RegionOperation operation = kind == OperationCodec.MONITORED ? monitored(read(in.u8(), in)) : read(kind, in);
    in.expectEnd();
    return operation;
  }

  private static RegionOperation monitored(RegionOperation operation) {
    if (operation instanceof RemoteCommand command) command.run().monitor(ScriptTrail.CALLS_BYTES_MAX);
    else if (operation instanceof RemoteBlock block) block.run().monitor();
    else throw new MalformedBytes("not an operation that runs scripts: " + operation);
    return operation;
  }

  private RegionOperation read(int kind, ByteReader in) {
    return switch (kind) {
      case OperationCodec.COMMAND -> command(in);
      case OperationCodec.BLOCK -> block(in);
      case OperationCodec.TRACKED_COMMAND -> {
        RemoteCommand command = command(in);
        command.run().track();
        yield command;
      }
      case OperationCodec.TRACKED_BLOCK -> {
        RemoteBlock block = block(in);
        block.run().commands().forEach(CommandRun::track);
        yield block;
      }
      case OperationCodec.WATCH -> new RemoteWatch(
          new WatchRun(frontEnd, OperationCodec.all(in, OperationCodec::key)));
      case OperationCodec.SHARE -> share(in, false);
      case OperationCodec.STORED_SHARE -> share(in, true);
      case OperationCodec.WAIT -> wait(in);
      case OperationCodec.FIRST_LOOK -> firstLook(in);
      case OperationCodec.VISIT -> RegionVisit.readFrom(in);
      default -> throw new MalformedBytes("an operation of unknown kind " + kind);
    };
  }

  /** The node of the leader decides whether there is room. */
  @Override
  public RegionFailure refusal(RegionOperation read) {
    String lacking = frontEnd.roomLacking();
    return lacking != null && read instanceof Remote remote && remote.grows()
        ? new RegionFailure.DiskFull(lacking)
        : null;
  }

  private Queued queued(ByteReader in) { return OperationCodec.command(in, frontEnd.routes()); }

  private RemoteCommand command(ByteReader in) {
    Queued queued = queued(in);
    return new RemoteCommand(frontEnd, loop, new CommandRun(queued.route(), queued.args(), frontEnd.replyMemory()));
  }

  private RegionOperation firstLook(ByteReader in) {
    RemoteCommand command = command(in);
    if (!command.run().route().blocks)
      throw new MalformedBytes("not a command that waits: " + command.run().route().name);
    return new RemoteFirstLook(command, new ArrayList<>());
  }

  private RegionOperation wait(ByteReader in) {
    long waitedNanos = in.varint();
    long only = in.varint();
    Queued queued = queued(in);
    if (!queued.route().blocks || only < 0 || only >= queued.args().count())
      throw new MalformedBytes("not a command that waits: " + queued.route().name);
    return new RemoteWait(frontEnd, loop,
        new WaitRun(new CommandRun(queued.route(), queued.args(), frontEnd.replyMemory()), (int) only, waitedNanos));
  }

  private RegionOperation share(ByteReader in, boolean stored) {
    byte[] from = in.sized();
    long database = stored ? in.varint() : ShareRun.AS_SAID;
    Queued queued = queued(in);
    return new RemoteShare(frontEnd, loop,
        new ShareRun(from, database, new CommandRun(queued.route(), queued.args(), frontEnd.replyMemory())));
  }

  private RemoteBlock block(ByteReader in) {
    List<WatchedKey> watched = OperationCodec.all(in, OperationCodec::watched);
    List<Queued> commands = OperationCodec.all(in, this::queued);
    return new RemoteBlock(frontEnd, new BlockRun(frontEnd, loop, watched, commands));
  }

  /** What came from elsewhere is completed there. */
  private interface Remote extends RegionOperation {
    /** May add data. */
    boolean grows();

    /** Each says so itself: what is behind it in its lane may have to be sent back with it. */
    @Override
    boolean mayNeedOtherKeys();

    @Override
    default boolean isOfClient() { return true; }

    @Override
    default void completed() { throw new IllegalStateException("an operation of another node has no end here"); }

    @Override
    default void failed(RegionFailure failure) { completed(); }
  }

  private record RemoteCommand(FrontEnd frontEnd, Loop loop, CommandRun run) implements Remote {
    @Override
    public boolean grows() { return run.route().grows; }

    @Override
    public Mode mode() { return run.route().mode; }

    @Override
    public void keys(Consumer<byte[]> each) { run.keys(frontEnd.databases(), each); }

    @Override
    public void routingKeys(Consumer<byte[]> each) {
      if (!run.routingKeys(frontEnd.databases(), each)) each.accept(RedisKeys.first());
    }

    @Override
    public boolean mayNeedOtherKeys() { return run.mayNeedOtherKeys(); }

    @Override
    public boolean mayRunLong() { return run.mayRunLong(); }

    @Override
    public void run(Tx tx) {
      long start = loop.nanoTime();
      if (mode() == Mode.EXCLUSIVE) frontEnd.doubtDatabases();
      run.run(tx, frontEnd.databasesFor(tx), frontEnd.events(),
          frontEnd.config().limits().travellingReplyBytesMax());
      run.took(loop.nanoTime() - start);
    }

    @Override
    public byte[] outcome() { return OperationCodec.outcome(run::writeOutcome); }

    @Override
    public String toString() { return run.route().name + " of another node"; }
  }

  private record RemoteFirstLook(RemoteCommand command, List<byte[]> lastWords) implements Remote {
    @Override
    public boolean grows() { return command.grows(); }

    @Override
    public Mode mode() { return command.mode(); }

    @Override
    public void keys(Consumer<byte[]> each) { command.keys(each); }

    @Override
    public boolean mayNeedOtherKeys() { return false; }

    @Override
    public void run(Tx tx) {
      command.run(tx);
      lastWords.clear();
      lastWords.addAll(command.run().lastWords(tx, command.frontEnd().databasesFor(tx)));
    }

    @Override
    public byte[] outcome() { return OperationCodec.outcome(command.run(), lastWords); }

    @Override
    public String toString() { return command.toString(); }
  }

  private record RemoteWait(FrontEnd frontEnd, Loop loop, WaitRun run) implements Remote, WaitingOperation {
    @Override
    public boolean mayNeedOtherKeys() { return false; }

    @Override
    public Waiter waiter() { return run.place(); }

    @Override
    public boolean grows() { return run.command().route().grows; }

    @Override
    public Mode mode() { return Mode.WRITE; }

    @Override
    public void keys(Consumer<byte[]> each) { run.keys(frontEnd.databases(), each); }

    @Override
    public void run(Tx tx) {
      long start = loop.nanoTime();
      run.run(tx, frontEnd.databasesFor(tx), frontEnd.events(), frontEnd.config().limits().travellingReplyBytesMax());
      run.command().took(loop.nanoTime() - start);
    }

    @Override
    public byte[] outcome() { return OperationCodec.outcome(run.command()::writeOutcome); }

    @Override
    public String toString() { return run.command().route().name + " of another node, which waits"; }
  }

  private record RemoteBlock(FrontEnd frontEnd, BlockRun run) implements Remote {
    @Override
    public void routingKeys(Consumer<byte[]> each) { run.routingKeys(each); }

    @Override
    public boolean mayNeedOtherKeys() { return run.mayNeedOtherKeys(); }

    @Override
    public boolean mayRunLong() { return run.mayRunLong(); }

    @Override
    public boolean grows() { return run.commands().stream().anyMatch(command -> command.route().grows); }

    @Override
    public Mode mode() { return run.mode(); }

    @Override
    public void keys(Consumer<byte[]> each) { run.keys(each); }

    @Override
    public void run(Tx tx) {
      if (mode() == Mode.EXCLUSIVE) frontEnd.doubtDatabases();
      run.run(tx, frontEnd.config().limits().travellingReplyBytesMax());
    }

    @Override
    public byte[] outcome() { return OperationCodec.outcome(run::writeOutcome); }

    @Override
    public String toString() { return "a block of another node"; }
  }

  private record RemoteShare(FrontEnd frontEnd, Loop loop, ShareRun run) implements Remote {
    @Override
    public boolean mayNeedOtherKeys() { return false; }

    @Override
    public boolean grows() { return false; }

    @Override
    public Mode mode() { return run.command().route().mode; }

    @Override
    public void keys(Consumer<byte[]> each) { each.accept(run.from()); }

    @Override
    public void run(Tx tx) {
      long start = loop.nanoTime();
      run.run(tx, frontEnd, frontEnd.config().limits().travellingReplyBytesMax());
      run.command().took(loop.nanoTime() - start);
    }

    @Override
    public byte[] outcome() { return OperationCodec.outcome(run::writeOutcome); }

    @Override
    public String toString() { return "a share of " + run.command().route().name + " of another node"; }
  }

  private record RemoteWatch(WatchRun run) implements Remote {
    @Override
    public boolean mayNeedOtherKeys() { return false; }

    @Override
    public boolean grows() { return false; }

    @Override
    public Mode mode() { return Mode.READ; }

    @Override
    public void keys(Consumer<byte[]> each) { run.keys(each); }

    @Override
    public void run(Tx tx) { run.run(tx); }

    @Override
    public byte[] outcome() { return OperationCodec.outcome(run::writeOutcome); }

    @Override
    public String toString() { return "WATCH of another node"; }
  }
}
