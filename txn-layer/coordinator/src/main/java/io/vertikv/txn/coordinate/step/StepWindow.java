package io.vertikv.txn.coordinate.step;

import java.util.Iterator;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Sends the steps of one transaction in their order, with a limited number under way. Steps for 10,000 regions at once would wait in the
 * stores' queues for longer than the timeouts of Raft and of the steps themselves. For one loop.
 */
public final class StepWindow<T> {
  public static final int STEPS_MAX = 1_024;

  private final Iterator<T> unsent;
  private final BiConsumer<T, Runnable> send;
  private int room;
  private boolean sending;

  private StepWindow(List<T> steps, int size, BiConsumer<T, Runnable> send) {
    unsent = steps.iterator();
    room = size;
    this.send = send;
  }

  /** @param send runs the task once when the step has ended, perhaps within the call */
  public static <T> void send(List<T> steps, int size, BiConsumer<T, Runnable> send) {
    if (steps.size() > size) new StepWindow<>(steps, size, send).fill();
    else for (T step : steps) send.accept(step, () -> {});
  }

  private void fill() {
    if (sending) return;
    sending = true;
    while (room > 0 && unsent.hasNext()) {
      room--;
      send.accept(unsent.next(), this::ended);
    }
    sending = false;
  }

  private void ended() {
    room++;
    fill();
  }
}
