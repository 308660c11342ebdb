package io.vertikv.resp.session;

import io.vertikv.redis.command.CommandSpec.Group;
import io.vertikv.redis.command.CommandSpec.Trait;
import io.vertikv.resp.table.BoundCommand;

/**
 * A connection's commands on different regions run at the same time, since they share no key. But a write may also change a key that is linked to its
 * own: a time series writes its destinations. So the first command that could see such a write stands alone in the lane, which puts that command and all
 * later ones behind the write. The writes themselves stay pipelined: one that needs another region goes to a coordinator, and stands alone then.
 */
public final class LinkOrder {
  /** Whether such a command has set out since the last one that stood alone. */
  private boolean afterWrite;
  private boolean afterScript;

  /** Takes the connection's next command. True: it must stand alone. */
  public boolean admit(BoundCommand route) {
    if (!route.concernsLinks) return false;
    boolean isScript = route.kind == BoundCommand.Kind.SCRIPT;
    boolean sees = isScript || route.is(Trait.SEES_LINKED_WRITES);
    // A script's calls are not known in advance. Only the type's own commands wait for one, so that other connections lose nothing.
    if (sees && (afterWrite || (afterScript && route.command.doc().group() == Group.MODULE))) {
      afterWrite = false;
      afterScript = false;
      return true;
    }
    afterWrite |= route.is(Trait.WRITES_LINKED_KEYS);
    afterScript |= isScript && route.mayWrite();
    return false;
  }

  /** For WATCH, and for EXEC with watched keys. True: the operation must stand alone. */
  public boolean hasWrites() {
    return afterWrite;
  }
}
