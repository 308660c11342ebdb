package io.vertikv.resp.session.operation;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Keys;
import io.vertikv.resp.table.BoundCommand;
import io.vertikv.resp.table.BoundCommand.Kind;
import io.vertikv.txn.region.RegionOperation.Mode;

/** Decides which commands {@linkplain Args#keepKeys keep their keys}, which a transaction's routing and run would each encode again, and estimates that memory. */
final class KeptKeys {
  private static final int ARGUMENTS_MIN = 4;
  private static final int ARGUMENTS_MAX = 64;
  /** What the objects of one kept key take. */
  private static final int OBJECTS_BYTES = 96;
  private static final int REFERENCE_BYTES = 4;

  private KeptKeys() {}

  /** True for a short write that may have several keys. */
  static boolean areWanted(BoundCommand route, Args args) {
    if (args.count() < ARGUMENTS_MIN || args.count() > ARGUMENTS_MAX || route.mode != Mode.WRITE) return false;
    Keys.Fixed fixed = route.command.keys().fixed();
    return route.kind == Kind.SCRIPT || fixed.last() != fixed.first();
  }

  /** The table has a reference for each argument. Each short key is kept as its name and as its header's key. */
  static int bytes(BoundCommand route, Args args) {
    int[] bytes = {REFERENCE_BYTES * args.count()};
    route.command.keys().each(args, position -> {
      if (args.length(position) <= Args.KEPT_KEY_BYTES_MAX) bytes[0] += OBJECTS_BYTES + 2 * args.length(position);
    });
    return bytes[0];
  }
}
