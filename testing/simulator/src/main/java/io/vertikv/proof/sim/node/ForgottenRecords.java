package io.vertikv.proof.sim.node;

import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.mutation.Sabotage;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.Family;
import java.util.Arrays;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** The mutations by which a replica forgets a record in META. A store that opens reads the records by a cursor, and others read them by key. */
final class ForgottenRecords {
  /** As {@code RegionKeys} and {@code GroupRecord} have it: the region's id follows the first byte. */
  private static final int KIND_AT = 9;
  private static final int APPLIED_STATE = 1;
  private static final int FLOORS = 2;
  private static final int MEMBERSHIP = 1;
  /** As {@code AppliedState} has it: behind a version and three numbers. */
  private static final int CLOCK_AT = 25;
  private static final Set<Mutation> FORGETFUL = Set.of(Mutation.FLOORS_FORGOTTEN, Mutation.REQUESTS_FORGOTTEN,
      Mutation.MEMBERSHIP_FORGOTTEN, Mutation.REGION_CLOCK_FORGOTTEN);

  private final Mutation mutation;

  ForgottenRecords(Mutation mutation) { this.mutation = mutation; }

  static boolean isAppliedState(Family family, byte[] key) {
    return family == Family.META && key.length == KIND_AT + 1 && is(key, 'r', APPLIED_STATE);
  }

  /** What the store gets for a stored record. Null: the record is forgotten. */
  byte[] read(byte[] key, byte[] value) {
    if (value == null || hides(key)) return null;
    if (mutation == Mutation.REGION_CLOCK_FORGOTTEN && isAppliedState(Family.META, key))
      Arrays.fill(value, CLOCK_AT, CLOCK_AT + Long.BYTES, (byte) 0);
    return value;
  }

  EngineCursor read(EngineCursor stored) { return FORGETFUL.contains(mutation) ? new Cursor(stored) : stored; }

  private boolean hides(byte[] key) {
    return switch (mutation) {
      case FLOORS_FORGOTTEN -> is(key, 'r', FLOORS);
      case REQUESTS_FORGOTTEN -> Sabotage.isRequests(Family.META, key);
      case MEMBERSHIP_FORGOTTEN -> key.length == KIND_AT + 1 && is(key, 'g', MEMBERSHIP);
      default -> false;
    };
  }

  private static boolean is(byte[] key, char prefix, int kind) {
    return key.length > KIND_AT && key[0] == prefix && key[KIND_AT] == kind;
  }

  private final class Cursor implements EngineCursor {
    private final EngineCursor stored;

    Cursor(EngineCursor stored) { this.stored = stored; }

    @Override
    public boolean seek(byte[] key) { return skipHidden(stored.seek(key), stored::next); }

    @Override
    public boolean seekBack(byte[] key) { return skipHidden(stored.seekBack(key), stored::previous); }

    @Override
    public boolean next() { return skipHidden(stored.next(), stored::next); }

    @Override
    public boolean previous() { return skipHidden(stored.previous(), stored::previous); }

    private boolean skipHidden(boolean moved, BooleanSupplier move) {
      boolean found = moved;
      while (found && hides(stored.key())) found = move.getAsBoolean();
      return found;
    }

    @Override
    public byte[] key() { return stored.key(); }

    @Override
    public byte[] value() { return read(stored.key(), stored.value()); }

    @Override
    public void close() { stored.close(); }
  }
}
