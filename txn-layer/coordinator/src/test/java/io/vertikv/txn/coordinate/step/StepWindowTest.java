package io.vertikv.txn.coordinate.step;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StepWindowTest {
  private final List<Integer> sent = new ArrayList<>();

  @Test
  void eachStepThatEndsMakesRoomForTheNextOne() {
    List<Runnable> ends = new ArrayList<>();
    StepWindow.send(List.of(0, 1, 2, 3), 2, (step, ended) -> {
      sent.add(step);
      ends.add(ended);
    });
    assertEquals(List.of(0, 1), sent);
    ends.get(1).run();
    assertEquals(List.of(0, 1, 2), sent);
    for (int step : List.of(2, 0, 3)) ends.get(step).run();
    assertEquals(List.of(0, 1, 2, 3), sent);
  }

  @Test
  void stepsThatEndWithinTheCallDoNotDeepenTheStack() {
    List<Integer> steps = IntStream.range(0, 100_000).boxed().toList();
    StepWindow.send(steps, 1, (step, ended) -> {
      sent.add(step);
      ended.run();
    });
    assertEquals(steps, sent);
  }
}
