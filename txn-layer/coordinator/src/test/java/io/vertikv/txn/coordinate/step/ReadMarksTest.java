package io.vertikv.txn.coordinate.step;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.txn.Participant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReadMarksTest {
  @Test
  void ofTooManyRegionsTheOneThatWasReadLongestAgoIsForgotten() {
    ReadMarks marks = new ReadMarks();
    Participant.ReadMark mark = new Participant.ReadMark(1, 5);
    for (long region = 1; region <= 1 << 14; region++) marks.learn(region, mark, 0);
    marks.learn(1, mark, 0);
    marks.learn(100_000, mark, 0);
    assertEquals(List.of(mark, Participant.ReadMark.NONE, mark), List.of(marks.of(1), marks.of(2), marks.of(3)));
  }
}
