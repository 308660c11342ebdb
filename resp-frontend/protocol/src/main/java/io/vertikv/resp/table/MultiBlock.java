package io.vertikv.resp.table;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.CommandSpec.Flag;
import java.util.ArrayList;
import java.util.List;

/** What MULTI has queued so far. */
public final class MultiBlock {
  /** Bytes that a queued command takes beside its arguments. */
  private static final int OVERHEAD = 96;

  public record Queued(BoundCommand route, Args args) {}

  private final List<Queued> commands = new ArrayList<>();
  private long bytes;
  private boolean spoiled;
  private boolean hasFollower;

  /** False when it does not fit; spoil the block then. */
  public boolean add(BoundCommand route, Args args, long bytesMax) {
    if (spoiled) return true;
    long more = args.totalBytes() + 8L * args.count() + OVERHEAD;
    if (bytes + more > bytesMax) return false;
    bytes += more;
    hasFollower |= route.followsBlock;
    // The read that brought it may be much larger and would be held as a whole until EXEC.
    commands.add(new Queued(route, args.compact()));
    return true;
  }

  /** A command could not be queued: EXEC must not run the others without it. Redis: EXECABORT. */
  public void spoil() {
    spoiled = true;
    commands.clear();
  }

  public boolean spoiled() { return spoiled; }

  /** True if it has a command that {@link CommandSpec.Trait#FOLLOWS_BLOCK}. */
  public boolean hasFollower() {
    return hasFollower;
  }

  public List<Queued> commands() { return commands; }

  public long bytes() { return bytes; }

  public boolean mayGrow() {
    for (Queued queued : commands) if (queued.route().is(Flag.DENYOOM)) return true;
    return false;
  }

  public boolean mayGrowKeys() { return commands.stream().anyMatch(queued -> queued.route().growsKeys); }

  public boolean mayPublish() {
    for (Queued queued : commands) if (queued.route().mayPublish(queued.args())) return true;
    return false;
  }

  /** True if it has a PUBLISH and a command on data. Not if it changes its client's subscriptions, which its messages must follow. */
  public boolean publishesWithData() {
    boolean publishes = false;
    for (Queued queued : commands) {
      if (queued.route().name.endsWith("subscribe")) return false;
      publishes |= queued.route().publishes;
    }
    return publishes && hasData();
  }

  public boolean hasData() { return commands.stream().anyMatch(queued -> queued.route().handler != null); }

  public boolean mayWrite() {
    for (Queued queued : commands)
      if (queued.route().handler != null && queued.route().mayWrite(queued.args())) return true;
    return false;
  }
}
