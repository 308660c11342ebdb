package io.vertikv.transfer.partial;

import io.vertikv.redis.rdb.KeyPart;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.GuardedWrites;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.LoadLimits;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.ReplyParts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** A value of several parts is built under another name and then renamed, so that clients never see or change half of it. */
final class KeyInParts {
  /** The draft of a restore that was interrupted expires. */
  private static final Duration DRAFT_TTL = Duration.ofHours(1);

  private final ClusterLink link;
  /** A late first part would cut off the draft, and another one could create it anew. */
  private final GuardedWrites parts;
  private final LoadLimits limits;
  private final MergeTally tally;
  private final int db;
  private final byte[] key;
  private final byte[] draft = LeaseKeeper.newName(KeyPart.DRAFT_PREFIX).getBytes(StandardCharsets.UTF_8);
  private final boolean existed;
  private boolean skipped;

  KeyInParts(ClusterLink link, GuardedWrites parts, LoadLimits limits, MergeTally tally, KeyPart first)
      throws IOException {
    this.link = link;
    this.parts = parts;
    this.limits = limits;
    this.tally = tally;
    db = first.db();
    key = first.key();
    existed = exists();
    skipped = existed && !tally.overwrites();
    if (skipped) tally.kept(db, key);
  }

  private boolean exists() throws IOException {
    return ReplyParts.integer(link.call(WriteCommand.of(db, "EXISTS", key))) > 0;
  }

  void add(KeyPart part) throws IOException {
    if (skipped) return;
    long expireAtMillis = part.isFirst() ? System.currentTimeMillis() + DRAFT_TTL.toMillis() : 0;
    WriteCommand command = new KeyPart(db, draft, part.offset(), expireAtMillis, part.payload()).toCommand();
    String objection = limits.objection(command);
    RespReply reply = objection == null
        ? parts.send(List.of(command)).getFirst()
        : RespReply.error(ErrorKind.ERR.text(objection));
    if (reply instanceof RespReply.Failure(String text)) giveUp(new Refusal(text));
    else if (!prolongDraft()) giveUp(new Refusal(ErrorKind.ERR, "it was evicted or deleted while it was built"));
  }

  /** False: earlier parts are gone. A later part of a hash or a set then creates the draft anew, but without a TTL. */
  private boolean prolongDraft() throws IOException {
    return ReplyParts.integer(link.call(WriteCommand.of(db, "PEXPIRE", draft, DRAFT_TTL.toMillis(), "XX"))) == 1;
  }

  private void giveUp(Refusal refusal) throws IOException {
    skipped = true;
    link.call(WriteCommand.of(db, "DEL", draft));
    tally.refused(db, key, refusal);
  }

  void finish(KeyPart last) throws IOException {
    add(last);
    if (skipped) return;
    try {
      if (!KeyMerge.hasPassed(last.expireAtMillis())) publish(last.expireAtMillis());
      link.call(WriteCommand.of(db, "DEL", draft));
    } catch (Refusal refusal) {
      giveUp(refusal);
    }
  }

  private void publish(long expireAtMillis) throws IOException {
    link.call(expireAtMillis == 0
        ? WriteCommand.of(db, "PERSIST", draft)
        : WriteCommand.of(db, "PEXPIREAT", draft, expireAtMillis));
    AtomicBoolean tried = new AtomicBoolean();
    boolean renamed = link.patiently(() -> {
      boolean again = tried.getAndSet(true);
      RespReply reply = link.once(List.of(WriteCommand.of(db, tally.overwrites() ? "RENAME" : "RENAMENX", draft, key)))
          .getFirst();
      // An earlier try has done it, and its reply was lost.
      if (again && reply.is(ErrorKind.NO_SUCH_KEY) && exists()) return true;
      return !Refusal.unless(reply).equals(RespReply.integer(0));
    });
    if (renamed) tally.restored(existed);
    else tally.kept(db, key);
  }
}
