package io.vertikv.resp.tracking;

import java.util.List;

/**
 * A change on its way to the directory of its keys.
 *
 * @param notified the stores to which the reporting store has sent the change itself
 */
record ReportedChange(ChangedKeys change, List<Long> notified) {
  long weight() { return change.weight() + (long) Long.BYTES * notified.size(); }
}
