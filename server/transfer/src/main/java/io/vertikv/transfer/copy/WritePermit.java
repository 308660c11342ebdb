package io.vertikv.transfer.copy;

import java.io.IOException;

/**
 * Lets others stop a load that may have stalled. Its links ask after each renewal of their {@link WriteDeadline}, and before they write under it. So
 * once the permit is withdrawn, no write of the load runs after the longest deadline that it has confirmed. Any thread; may block.
 */
@FunctionalInterface
public interface WritePermit {
  WritePermit ALWAYS = _ -> {};

  /**
   * @param waitMillis after so long the writes under this deadline can run no more; 0: they have no deadline
   * @throws IOException nothing may be written under it
   */
  void confirm(long waitMillis) throws IOException;
}
