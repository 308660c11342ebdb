package io.vertikv.redis.rdb;

import io.vertikv.redis.type.Slice;
import io.vertikv.redis.type.stream.IdempotentAdd;
import io.vertikv.redis.type.stream.StreamId;
import io.vertikv.redis.type.stream.StreamValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Joins the parts of a value of one of Redis' own types. Of a stream it holds all but the entries. */
final class CoreJoiner implements ValueJoiner {
  private final boolean forValkey;
  private final boolean forRedis88;
  private final RdbEncoder out = new RdbEncoder();
  private int code;
  private long count;
  private long nodes;
  private long leastMillis = Long.MAX_VALUE;
  private StreamId firstId;
  private StreamValue position;
  private final Map<Slice, StreamValue.Group> groups = new LinkedHashMap<>();
  private final List<IdempotentAdd> remembered = new ArrayList<>();

  CoreJoiner(RdbDialect dialect) {
    forValkey = dialect == RdbDialect.VALKEY9;
    forRedis88 = dialect.hasFormatsOfRedis88();
  }

  @Override
  public void measure(RdbValue part) {
    switch (part) {
      case RdbValue.Text(byte[] bytes) -> count(RdbDecoder.STRING, bytes.length);
      case RdbValue.ListOf(List<byte[]> elements) -> count(RdbDecoder.LIST, elements.size());
      case RdbValue.SetOf(List<byte[]> members) -> count(RdbDecoder.SET, members.size());
      case RdbValue.SortedSet(List<RdbValue.Scored> members) -> count(RdbDecoder.ZSET, members.size());
      case RdbValue.Hash(List<byte[]> flat) -> count(RdbDecoder.HASH, flat.size() / 2);
      case RdbValue.ExpiringHash(List<byte[]> _, List<Long> times) -> {
        for (long millis : times) if (millis != 0) leastMillis = Math.min(leastMillis, millis);
        count(RdbDecoder.HASH, times.size());
      }
      case RdbValue.StreamOf(StreamValue stream) -> count += add(stream);
      case RdbValue.OfModule _, RdbValue.ModulePiece _ -> throw ofModule();
    }
  }

  private static BadPayload ofModule() { return BadPayload.content("a module's value among the parts of another"); }

  private void count(int type, int elements) {
    code = type;
    count += elements;
  }

  private int add(StreamValue stream) {
    position = stream;
    nodes += RdbStreamEncoder.nodeCount(stream.entries());
    if (firstId == null && !stream.entries().isEmpty()) firstId = stream.entries().getFirst().id();
    for (StreamValue.Group group : stream.groups())
      groups.computeIfAbsent(Slice.of(group.name()), _ -> new StreamValue.Group(group.name(), group.lastId(),
          group.entriesRead(), new ArrayList<>(), group.consumers())).pending().addAll(group.pending());
    remembered.addAll(stream.remembered());
    return stream.entries().size();
  }

  private StreamValue withoutEntries() {
    StreamValue rest = position.with(List.of(), List.copyOf(groups.values()), remembered);
    return forRedis88 ? rest : rest.forOlderServers();
  }

  private boolean fieldsExpire() { return leastMillis != Long.MAX_VALUE; }

  @Override
  public int code() {
    if (position != null) return RdbStreamEncoder.code(withoutEntries());
    return !fieldsExpire() ? code : forValkey ? RdbDecoder.VALKEY_HASH_WITH_TIMES : RdbDecoder.HASH_WITH_TIMES;
  }

  @Override
  public byte[] begin() {
    if (fieldsExpire() && !forValkey) out.millis(leastMillis);
    out.length(position == null ? count : nodes);
    return out.take();
  }

  @Override
  public byte[] write(RdbValue part) {
    switch (part) {
      case RdbValue.Text(byte[] bytes) -> out.raw(bytes);
      case RdbValue.ListOf(List<byte[]> elements) -> elements.forEach(out::string);
      case RdbValue.SetOf(List<byte[]> members) -> members.forEach(out::string);
      case RdbValue.SortedSet(List<RdbValue.Scored> members) -> out.members(members);
      case RdbValue.Hash(List<byte[]> flat) when fieldsExpire() ->
        fields(flat, Collections.nCopies(flat.size() / 2, 0L));
      case RdbValue.Hash(List<byte[]> flat) -> flat.forEach(out::string);
      case RdbValue.ExpiringHash(List<byte[]> flat, List<Long> times) -> fields(flat, times);
      case RdbValue.StreamOf(StreamValue stream) -> new RdbStreamEncoder(out).entries(stream.entries());
      case RdbValue.OfModule _, RdbValue.ModulePiece _ -> throw ofModule();
    }
    return out.take();
  }

  private void fields(List<byte[]> flat, List<Long> times) {
    if (forValkey) out.fieldsOfValkey(flat, times);
    else out.fields(flat, times, leastMillis);
  }

  @Override
  public byte[] end() {
    if (position == null) return out.take();
    new RdbStreamEncoder(out).end(withoutEntries(), count, firstId == null ? StreamId.MIN : firstId);
    return out.take();
  }
}
