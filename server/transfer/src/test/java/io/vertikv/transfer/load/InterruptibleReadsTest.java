package io.vertikv.transfer.load;

import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

class InterruptibleReadsTest {
  @Test
  void aDefectOrAnErrorOfTheWorkReachesTheCallerAsItIs() {
    IllegalStateException defect = new IllegalStateException("defect");
    assertSame(defect, assertThrows(IllegalStateException.class, () -> InterruptibleReads.run("work", () -> {
      throw defect;
    })));
    StackOverflowError error = new StackOverflowError("deep");
    assertSame(error,
        assertThrows(StackOverflowError.class, () -> InterruptibleReads.run("work", () -> { throw error; })));
  }
}
