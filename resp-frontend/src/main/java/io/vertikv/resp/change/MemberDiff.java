package io.vertikv.resp.change;

import io.vertikv.resp.type.FieldRecord;
import io.vertikv.resp.type.Key;
import io.vertikv.resp.type.KeyChange;
import io.vertikv.resp.type.Numbers;
import io.vertikv.resp.type.RedisHash;
import io.vertikv.resp.type.RedisKeys;
import io.vertikv.resp.type.Slice;
import io.vertikv.resp.type.ValueType;
import io.vertikv.resp.type.set.RedisSet;
import io.vertikv.resp.type.zset.ElementsZset;
import io.vertikv.resp.type.zset.RedisZset;
import io.vertikv.txn.Tx;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The commands for a {@link KeyChange} that leaves a hash, a set or a sorted set. Members come before others go: an empty key would lose its time to die. */
final class MemberDiff {
  /** @param value of a field, a score as text, or empty */
  private record Member(Slice value, long expireAtMillis) {}

  private static final Member IN_SET = new Member(Slice.EMPTY, 0);

  private MemberDiff() {}

  static void describe(KeyChange change) {
    change.removeUnlessContinued();
    ValueType type = change.after().type();
    Map<Slice, Member> members = change.after().encoding().hasParts()
        ? written(change)
        : inline(change.is(), change.key(), type);
    if (change.before() != null && !change.hasSameParts())
      inline(change.was(), change.key(), type).forEach((name, old) -> {
        if (!members.containsKey(name)) members.put(name, null);
        else if (old.equals(members.get(name))) members.remove(name);
      });
    List<Slice> put = new ArrayList<>();
    List<Slice> removed = new ArrayList<>();
    members.forEach((name, member) -> {
      if (member == null) removed.add(name);
      else
        put.addAll(type == ValueType.SET
            ? List.of(name)
            : type == ValueType.HASH ? List.of(name, member.value) : List.of(member.value, name));
    });
    change.emitAll(type == ValueType.SET ? "SADD" : type == ValueType.HASH ? "HSET" : "ZADD", put);
    change.emitAll(type == ValueType.SET ? "SREM" : type == ValueType.HASH ? "HDEL" : "ZREM", removed);
    members.forEach((name, member) -> {
      if (member != null && member.expireAtMillis != 0)
        change.emit("HPEXPIREAT", change.key().name(), member.expireAtMillis, "FIELDS", 1, name);
    });
    change.emitExpiry();
  }

  /** Null: it was removed. */
  private static Map<Slice, Member> written(KeyChange change) {
    Map<Slice, Member> members = new LinkedHashMap<>();
    change.elements().forEach((key, record) -> {
      if (record == null && !change.hasSameParts()) return;
      members.put(Slice.of(RedisKeys.subOf(change.key(), key)), record == null ? null : switch (change.after().type()) {
        case HASH -> new Member(FieldRecord.value(record), FieldRecord.expireAtMillis(record));
        case ZSET -> scored(ElementsZset.decode(record));
        default -> IN_SET;
      });
    });
    return members;
  }

  private static Map<Slice, Member> inline(Tx tx, Key key, ValueType type) {
    Map<Slice, Member> members = new LinkedHashMap<>();
    switch (type) {
      case HASH -> RedisHash.of(tx, key).each((name, value) -> members.put(name, new Member(value, 0)));
      case ZSET -> RedisZset.of(tx, key).each((name, score) -> members.put(name, scored(score)));
      default -> RedisSet.of(tx, key).each((name, none) -> members.put(name, IN_SET));
    }
    return members;
  }

  private static Member scored(double score) {
    return new Member(Slice.of(Numbers.text(score).getBytes(StandardCharsets.US_ASCII)), 0);
  }
}
