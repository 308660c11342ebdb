package io.vertikv.txn.change;

import io.vertikv.txn.SharedSettings;
import java.util.function.Consumer;

/**
 * Turns a commit into records of the change log, at every replica, and may block. A description that takes long is ended by an exception
 * from its rows or its consumer, and repeated on another thread than the apply thread. So it must have no other effect than its records.
 */
@FunctionalInterface
public interface ChangeFormat {
  /** For a store whose keys mean nothing. */
  ChangeFormat NOTHING = (_, _) -> {};

  /**
   * Must take bounded memory, however much it emits. If it throws, the log restarts after the write.
   *
   * @param records takes any number of them, in order; each must be readable alone
   */
  void describe(CommittedWrite write, Consumer<byte[]> records);

  /** As {@code KeyUnits.haveSameLayout}. If false, the history of keys ends at the change of the settings. */
  default boolean haveSameLayout(SharedSettings before, SharedSettings after) {
    return false;
  }
}
