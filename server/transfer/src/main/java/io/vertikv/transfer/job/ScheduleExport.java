package io.vertikv.transfer.job;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.resp.shared.PasswordCipher;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;

/**
 * The reply to JOB EXPORT-SCHEDULE: a plan on its way to a cluster with another secret. It is never stored.
 *
 * <pre>
 * version u8 = 1 | revision varint | [{@link SchedulePlan}, without secrets | secrets in clear text, sized]
 * </pre>
 *
 * @param plan    null: there is none
 * @param secrets as {@link TargetSecrets} seals them; empty: there are none
 */
record ScheduleExport(long revision, SchedulePlan plan, String secrets) {
  private static final int VERSION = 1;

  /** Blocks, unless the cipher is prepared. @throws CommandError this node cannot open the secrets */
  static ScheduleExport of(BackupSchedule schedule, PasswordCipher cipher) {
    if (schedule.sealed().isEmpty()) return new ScheduleExport(schedule.revision(), schedule.plan(), "");
    return new ScheduleExport(schedule.revision(), schedule.plan().withSealed(""), cipher.decrypt(schedule.sealed())
        .orElseThrow(() -> new CommandError(
            "ERR the schedule's credentials and keys are encrypted with another cluster secret")));
  }

  /** Blocks. Null: there is no plan. */
  SchedulePlan sealedWith(PasswordCipher cipher) {
    return secrets.isEmpty() ? plan : plan.withSealed(cipher.encrypt(secrets));
  }

  byte[] encode() {
    ByteWriter out = new ByteWriter().u8(VERSION).varint(revision);
    if (plan == null) return out.toByteArray();
    plan.writeTo(out);
    return out.text(secrets).toByteArray();
  }

  static ScheduleExport decode(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    in.expectVersion(VERSION, "an exported schedule");
    long revision = in.varint();
    if (in.remaining() == 0) return new ScheduleExport(revision, null, "");
    ScheduleExport export = new ScheduleExport(revision, SchedulePlan.readFrom(in), in.text());
    in.expectEnd();
    return export;
  }

  @Override
  public String toString() { return "ScheduleExport " + revision; }
}
