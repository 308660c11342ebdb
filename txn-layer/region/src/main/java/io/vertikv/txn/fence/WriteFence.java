package io.vertikv.txn.fence;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.Tx;
import io.vertikv.txn.lease.RetentionLease;
import java.util.Arrays;

/**
 * Says who may write: the clients, or only one restore or the task by which a standby applies its primary's commits. It is part of the
 * {@link SharedSettings}, so it changes in all regions at one timestamp, and also stops writes that are already under way.
 *
 * <pre>
 * version u8 = 4 | writer u64 | record sized | the other settings, which are Redis' (DatabaseNumbers)
 * </pre>
 *
 * @param writer {@link #CLIENTS}, or the token that a command's caller must have
 * @param record the cluster's role, which the standby's code writes; empty if it never had one
 */
public record WriteFence(long writer, Bytes record) {
  public static final long CLIENTS = 0;
  public static final WriteFence NONE = new WriteFence(CLIENTS, Bytes.EMPTY);
  /** The tokens of standbys and jobs are positive, and -1 marks a node's own connection. */
  public static final long LOCAL_RESTORE_TOKEN_MAX = -2;
  private static final int VERSION = 4;

  /** True for the token of a restore that is no job. Only such a token is accepted from outside the node. */
  public static boolean isOfLocalRestore(long writer) {
    return writer <= LOCAL_RESTORE_TOKEN_MAX;
  }

  public static WriteFence of(SharedSettings settings) { return readFrom(new ByteReader(settings.content().array())); }

  /** Cheap enough for every write. */
  public static long writerOf(SharedSettings settings) {
    byte[] content = settings.content().array();
    return content.length == 0 || content[0] != VERSION ? CLIENTS : new ByteReader(content, 1, Long.BYTES).u64();
  }

  /** Cheap enough for every read. */
  public static boolean recordStartsWith(SharedSettings settings, Bytes start) {
    byte[] content = settings.content().array();
    if (content.length == 0 || content[0] != VERSION) return false;
    ByteReader in = new ByteReader(content, 1 + Long.BYTES, content.length - 1 - Long.BYTES);
    if (in.varint() < start.length()) return false;
    int from = content.length - in.remaining();
    return Arrays.equals(content, from, from + start.length(), start.array(), 0, start.length());
  }

  public static boolean admits(Tx tx, long writer) { return writerOf(tx.region().settings()) == writer; }

  /** True while another server's writes are repeated here. They rely on every key, so expiry and eviction must remove none. */
  public static boolean stopsRemovals(Tx tx) {
    return tx.region().leases().keep(RetentionLease.Kind.EXPIRED) || !admits(tx, CLIENTS);
  }

  public static WriteFence readFrom(ByteReader in) {
    if (in.remaining() == 0 || in.peek() != VERSION) return NONE;
    in.u8();
    return new WriteFence(in.u64(), Bytes.of(in.sized()));
  }

  public ByteWriter writeTo(ByteWriter out) {
    return equals(NONE) ? out : out.u8(VERSION).u64(writer).sized(record.array());
  }
}
