package io.vertikv.resp.session.output;

import io.vertikv.resp.reply.CommandError;
import io.vertikv.resp.session.Errors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * What the long replies of a node take in memory, from the moment that a region has made one until its client has taken it. When they fill
 * what there is for them, only short ones are made: a command whose reply would be longer is refused and has done nothing. Any thread.
 */
public final class ReplyMemory {
  /** Shorter ones are not counted: the number of commands under way bounds them. */
  public static final int SHORT_BYTES = 16 << 10;

  private final LongSupplier bytesMax;
  private final AtomicLong bytes = new AtomicLong();

  public ReplyMemory(LongSupplier bytesMax) { this.bytesMax = bytesMax; }

  /** How long a reply may be that is made now. */
  public long room(long replyBytesMax) {
    return bytes.get() < bytesMax.getAsLong() ? replyBytesMax : SHORT_BYTES;
  }

  /** False: there is more than there should be. */
  public boolean hasRoom() {
    return bytes.get() <= bytesMax.getAsLong();
  }

  /** For a reply that finds no room: BUSY only where it is of use to ask again. */
  public CommandError refusalOf(long replyBytes) {
    return replyBytes > bytesMax.getAsLong() ? Errors.REPLY_EXCEEDS_MEMORY : Errors.REPLIES_OVERLOAD;
  }

  public long bytes() { return bytes.get(); }

  /** More than before, or less. */
  public void use(long more) {
    if (more != 0) bytes.addAndGet(more);
  }
}
