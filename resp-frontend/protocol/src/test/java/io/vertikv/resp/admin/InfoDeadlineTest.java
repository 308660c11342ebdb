package io.vertikv.resp.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.LoopPromise;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class InfoDeadlineTest implements Loop {
  private final InfoDeadline deadline = new InfoDeadline();
  private final List<Runnable> timers = new ArrayList<>();
  private final List<Consumer<String>> reads = new ArrayList<>();
  private final List<Optional<String>> outcomes = new ArrayList<>();

  private void await() {
    LoopPromise<String, Void> read = (succeeded, _) -> reads.add(succeeded);
    deadline.await(this, read, outcomes::add);
  }

  @Test
  void noReadStartsWhileOneIsOverdue() {
    await();
    timers.removeFirst().run();
    await();
    assertEquals(1, reads.size());
    reads.removeFirst().accept("late");
    await();
    reads.removeFirst().accept("in time");
    assertEquals(List.of(Optional.empty(), Optional.empty(), Optional.of("in time")), outcomes);
    assertEquals(List.of(), timers);
  }

  @Override
  public Cancellable schedule(long delayMillis, Runnable task) {
    timers.add(task);
    return () -> timers.remove(task);
  }

  @Override
  public void execute(Runnable task) { task.run(); }

  @Override
  public long nanoTime() { return 0; }

  @Override
  public long wallMillis() { return 0; }

  @Override
  public boolean inLoop() { return true; }
}
