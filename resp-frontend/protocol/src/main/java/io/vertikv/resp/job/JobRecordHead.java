package io.vertikv.resp.job;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.resp.shared.RecordAccess;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.txn.Tx;

/**
 * The start of the record of all jobs. A transaction reads it to make sure that its coordinator has not been replaced.
 *
 * <pre>
 * version u8 = 1 | number varint | token u64
 * </pre>
 *
 * @param number rises with each change of the record
 * @param token  of the claim on the present job, or {@link #UNCLAIMED}
 */
public record JobRecordHead(long number, long token) {
  public static final long UNCLAIMED = 0;
  private static final int VERSION = 1;
  private static final CommandError REPLACED = new CommandError(ErrorKind.TRY_AGAIN,
      "another node coordinates the job, or the job has ended");

  public ByteWriter writeTo(ByteWriter out) { return out.u8(VERSION).varint(number).u64(token); }

  public static JobRecordHead readFrom(ByteReader in) {
    in.expectVersion(VERSION, "a record of jobs");
    return new JobRecordHead(in.varint(), in.u64());
  }

  /** @throws CommandError the stored record has another token */
  public static void requireClaim(Tx tx, long token) {
    byte[] record = RecordAccess.get(tx, RedisKeys.jobs());
    if (record == null || readFrom(new ByteReader(record)).token != token) throw REPLACED;
  }
}
