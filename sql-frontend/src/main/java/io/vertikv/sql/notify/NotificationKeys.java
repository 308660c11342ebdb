package io.vertikv.sql.notify;

import io.vertikv.client.RawRange;
import io.vertikv.client.tuple.Tuple;
import io.vertx.core.buffer.Buffer;

/**
 * The keys of notifications. They lie among the keys of SQL, so only users of SQL can read or write them.
 *
 * <pre>
 * ("sql", "notify", "end")                    the tuple of the next number of the log
 * ("sql", "notify", "log", number)            a {@link NotificationBatch}, which expires
 * ("sql", "notify", "outbox", sender, slot)   a batch that has committed, and is not in the log yet
 * </pre>
 */
final class NotificationKeys {
  private static final Tuple ROOT = Tuple.of("sql", "notify");

  static final Buffer END = ROOT.with("end").pack();
  static final RawRange OUTBOX = RawRange.prefix(ROOT.with("outbox"));

  private NotificationKeys() {}

  static Buffer log(long number) { return ROOT.with("log", number).pack(); }

  static Buffer outbox(long sender, long slot) { return ROOT.with("outbox", sender, slot).pack(); }
}
