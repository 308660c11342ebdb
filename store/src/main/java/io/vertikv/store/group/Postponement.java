package io.vertikv.store.group;

import java.util.function.BooleanSupplier;

/**
 * Says that an {@link ApplyTarget} has stopped before an entry which needs long work. The apply thread serves other groups meanwhile.
 *
 * @param applied the number of entries that were applied; the next one is postponed
 */
public record Postponement(int applied, Preparation preparation) {
  /** The target is broken. It has applied none of the entries, and leaves them to a later start. */
  public static final Postponement PASSED_OVER = new Postponement(0, _ -> {});

  /** The long work of a postponed entry. */
  @FunctionalInterface
  public interface Preparation {
    /**
     * Runs on another thread, and may block. The engine has all earlier entries of the group, and no task of the group runs until this
     * method returns. The entry is then given to the target again. An exception stops the store.
     *
     * @param isClosing once it is true, the work should end early; the entry is then left to the next start
     */
    void run(BooleanSupplier isClosing);
  }
}
