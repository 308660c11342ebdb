package io.vertikv.resp.datatype.core;

import io.vertikv.resp.type.Header;
import io.vertikv.resp.type.Key;
import io.vertikv.resp.type.KeyChange;
import io.vertikv.resp.type.RedisKeys;
import io.vertikv.resp.type.Slice;
import io.vertikv.resp.type.ValueType;
import io.vertikv.txn.Tx;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** A hash, a set or a sorted set: a large one has a row for each member. */
abstract class MemberType extends CollectionType {
  /** @param words what the command that adds the member says of it */
  record Member(List<Slice> words, long expireAtMillis) {}

  private final String addCommand;
  private final String removeCommand;

  MemberType(ValueType tag, String name, String largeEncoding, String addCommand, String removeCommand) {
    super(tag, name, largeEncoding);
    this.addCommand = addCommand;
    this.removeCommand = removeCommand;
  }

  abstract Member member(Slice name, byte[] record);

  /** Of a value that lies in its header. */
  abstract void eachInline(Tx tx, Key key, BiConsumer<Slice, Member> visitor);

  @Override
  public final long rows(Header header) { return header.size(); }

  /** Members are added before others are removed, because an empty key would lose its TTL. */
  @Override
  public final void describe(KeyChange change) {
    change.removeUnlessContinued();
    Map<Slice, Member> members = changed(change);
    List<Slice> added = new ArrayList<>();
    List<Slice> removed = new ArrayList<>();
    members.forEach((name, member) -> {
      if (member == null) removed.add(name);
      else added.addAll(member.words);
    });
    change.emitAll(addCommand, added);
    change.emitAll(removeCommand, removed);
    members.forEach((name, member) -> {
      if (member != null && member.expireAtMillis != 0)
        change.emit("HPEXPIREAT", change.key().name(), member.expireAtMillis, "FIELDS", 1, name);
    });
    change.emitExpiry();
  }

  /** Null: it was removed. */
  private Map<Slice, Member> changed(KeyChange change) {
    Map<Slice, Member> members = new LinkedHashMap<>();
    if (change.after().encoding().hasParts()) {
      change.elements().forEach((row, record) -> {
        Slice name = Slice.of(RedisKeys.subOf(change.key(), row));
        if (record != null) members.put(name, member(name, record));
        else if (change.hasSameParts()) members.put(name, null);
      });
    } else {
      eachInline(change.is(), change.key(), members::put);
    }
    if (change.before() != null && !change.hasSameParts())
      eachInline(change.was(), change.key(), (name, old) -> {
        if (!members.containsKey(name)) members.put(name, null);
        else if (old.equals(members.get(name))) members.remove(name);
      });
    return members;
  }
}
