package io.vertikv.txn.region.check;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.txn.region.apply.CheckEntry;
import io.vertikv.txn.region.apply.CheckedKeys;
import java.nio.charset.StandardCharsets;

/**
 * What the leader's store asks of a store with a replica. The reply is a {@link CheckAnswer}.
 *
 * <pre>
 * kind u8 = CHECK | 1 | region u64 | peer u64 | index u64
 * kind u8 = CHECK | 2 | region u64 | peer u64 | version u64 | conf version u64 | reason sized, in UTF-8
 * kind u8 = CHECK | 3 | region u64 | peer u64 | index u64                     as 1, without the tables; from cluster version 24
 * kind u8 = CHECK | 4 | region u64 | peer u64 | version u64 | conf version u64 | commit_ts u64         from cluster version 24
 * kind u8 = CHECK | 5 | region u64 | peer u64 | index u64 | rows | reminders  as 3, for two KeyPrefixes; from cluster version 24
 * kind u8 = CHECK | 6 | the fields of 4                                       as 4, after 5; from cluster version 24
 * </pre>
 */
sealed interface CheckRequest {
  int READ = 1;
  int REPLACE = 2;
  int READ_ROWS = 3;
  int EQUAL = 4;
  int READ_PART = 5;
  int EQUAL_PART = 6;

  long region();

  long peer();

  /**
   * Asks for the checksum before the {@link CheckEntry} at this index. It is repeated until the answer is final.
   *
   * @param withTables the replica's tables are read for damage too; only with all keys
   */
  record Read(long region, long peer, long index, boolean withTables, CheckedKeys keys) implements CheckRequest {}

  /**
   * Tells that all replicas were equal, with this epoch and all writes up to this timestamp.
   *
   * @param whole false: only the keys that were written since the last comparison were read
   */
  record Equal(long region, long peer, RegionEpoch epoch, long commitTs, boolean whole) implements CheckRequest {}

  /** Asks to quarantine the replica, if the region still has this epoch. */
  record Replace(long region, long peer, RegionEpoch epoch, String reason) implements CheckRequest {}

  default byte[] encode() {
    ByteWriter out = new ByteWriter().u8(RequestKind.CHECK.code());
    switch (this) {
      case Read read when !read.keys.isAll() ->
        read.keys.writeTo(out.u8(READ_PART).u64(region()).u64(peer()).u64(read.index));
      case Read read -> out.u8(read.withTables ? READ : READ_ROWS).u64(region()).u64(peer()).u64(read.index);
      case Equal equal -> out.u8(equal.whole ? EQUAL : EQUAL_PART).u64(region()).u64(peer())
          .u64(equal.epoch.version()).u64(equal.epoch.confVersion()).u64(equal.commitTs);
      case Replace replace -> out.u8(REPLACE).u64(region()).u64(peer()).u64(replace.epoch.version())
          .u64(replace.epoch.confVersion()).sized(replace.reason.getBytes(StandardCharsets.UTF_8));
    }
    return out.toByteArray();
  }

  /** @throws MalformedBytes if it is no such request */
  static CheckRequest decode(byte[] payload) {
    ByteReader in = new ByteReader(payload);
    in.skip(1);
    int form = in.u8();
    CheckRequest request = switch (form) {
      case READ, READ_ROWS -> new Read(in.u64(), in.u64(), in.u64(), form == READ, CheckedKeys.ALL);
      case READ_PART -> new Read(in.u64(), in.u64(), in.u64(), false, CheckedKeys.read(in));
      case EQUAL, EQUAL_PART ->
        new Equal(in.u64(), in.u64(), new RegionEpoch(in.u64(), in.u64()), in.u64(), form == EQUAL);
      case REPLACE -> new Replace(in.u64(), in.u64(), new RegionEpoch(in.u64(), in.u64()), in.text());
      default -> throw new MalformedBytes("a request of a check in form " + form);
    };
    in.expectEnd();
    return request;
  }
}
