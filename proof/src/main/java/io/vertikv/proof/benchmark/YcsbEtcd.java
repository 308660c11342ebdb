package io.vertikv.proof.benchmark;

import io.vertikv.tools.bench.etcd.EtcdRpc;
import io.vertikv.tools.bench.etcd.ProtoMessage;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;

/**
 * YCSB on etcd. Reads are linearizable, and one read is a transaction by itself. A transactional write is a read, and then a put
 * on condition that the record's revision is unchanged. The field numbers are those of etcd's rpc.proto and kv.proto.
 */
record YcsbEtcd(EtcdCalls calls, boolean transactional) implements YcsbStore {
  private static final int KEY = 1;
  private static final int RANGE_END = 2;
  private static final int RANGE_LIMIT = 3;
  private static final int RANGE_RECORDS = 2;
  private static final int RECORD_REVISION = 3;
  private static final int RECORD_VALUE = 5;
  private static final int COMPARE_TARGET = 2;
  private static final int COMPARE_KEY = 3;
  private static final int COMPARE_REVISION = 6;
  private static final int TARGET_IS_REVISION = 2;
  private static final int OPERATION_PUT = 2;
  private static final int TXN_COMPARE = 1;
  private static final int TXN_SUCCESS = 2;
  private static final int TXN_SUCCEEDED = 2;

  @Override
  public Future<Buffer> read(Buffer key) {
    return get(key).map(found -> found.isEmpty() ? null : found.getFirst().all(RECORD_VALUE).getFirst().bytes());
  }

  @Override
  public Future<Integer> scan(Buffer from, Buffer to, int limit) {
    return range(new ProtoMessage().add(KEY, from).add(RANGE_END, to).add(RANGE_LIMIT, limit)).map(List::size);
  }

  @Override
  public Future<Void> write(Buffer key, Buffer value) {
    return transactional ? readModifyWrite(key, value) : calls.call("KV/Put", EtcdRpc.put(key, value)).mapEmpty();
  }

  @Override
  public Future<Void> readModifyWrite(Buffer key, Buffer value) {
    if (!transactional) return get(key).compose(_ -> write(key, value));
    return get(key).compose(found -> putIfUnchanged(key, value, found))
        .compose(done -> done ? Future.succeededFuture() : readModifyWrite(key, value));
  }

  private Future<Boolean> putIfUnchanged(Buffer key, Buffer value, List<ProtoMessage> found) {
    ProtoMessage unchanged = new ProtoMessage().add(COMPARE_TARGET, TARGET_IS_REVISION).add(COMPARE_KEY, key)
        .add(COMPARE_REVISION, found.isEmpty() ? 0 : found.getFirst().number(RECORD_REVISION));
    ProtoMessage operation = new ProtoMessage().add(OPERATION_PUT, EtcdRpc.put(key, value).bytes());
    return calls
        .call("KV/Txn", new ProtoMessage().add(TXN_COMPARE, unchanged.bytes()).add(TXN_SUCCESS, operation.bytes()))
        .map(reply -> reply.number(TXN_SUCCEEDED) == 1);
  }

  private Future<List<ProtoMessage>> get(Buffer key) { return range(new ProtoMessage().add(KEY, key)); }

  private Future<List<ProtoMessage>> range(ProtoMessage request) {
    return calls.call("KV/Range", request).map(reply -> reply.all(RANGE_RECORDS));
  }
}
