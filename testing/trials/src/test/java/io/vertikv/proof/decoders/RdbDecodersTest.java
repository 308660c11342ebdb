package io.vertikv.proof.decoders;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.vertikv.proof.decoders.DumpedValues.Dumped;
import org.junit.jupiter.api.Test;

class RdbDecodersTest {
  /** A wrong sample would be refused with and without damage, and its type would go untested. */
  @Test
  void eachSampleIsRestoredAndTakesTheCommandsOfItsType() {
    for (Dumped value : DumpedValues.all()) {
      ScratchTx tx = new ScratchTx();
      assertDoesNotThrow(() -> tx.run("RESTORE", DumpedValues.KEY, 0, value.payload()), value.name());
      for (String line : value.uses())
        assertDoesNotThrow(() -> tx.run(DumpedValues.words(line)), value.name() + ": " + line);
    }
  }
}
