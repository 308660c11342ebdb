package io.vertikv.resp.datatype.core;

import io.vertikv.resp.command.CommandSpec;
import io.vertikv.resp.command.collection.SetAlgebraCommands;
import io.vertikv.resp.command.collection.SetCommands;
import io.vertikv.resp.rdb.PartBuilder;
import io.vertikv.resp.rdb.RdbValue;
import io.vertikv.resp.type.Header;
import io.vertikv.resp.type.Key;
import io.vertikv.resp.type.Slice;
import io.vertikv.resp.type.ValueType;
import io.vertikv.resp.type.set.RedisSet;
import io.vertikv.txn.Tx;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;

/** Sets. */
public final class SetType extends MemberType {
  public SetType() { super(ValueType.SET, "set", "hashtable", "SADD", "SREM"); }

  @Override
  public List<CommandSpec> commands() { return joined(List.of(SetCommands.TABLE, SetAlgebraCommands.TABLE)); }

  @Override
  public RdbValue read(Tx tx, Key key, Header header, LongConsumer weigh) {
    List<byte[]> members = new ArrayList<>();
    RedisSet.of(tx, key).each((name, _) -> members.add(weighed(name, weigh)));
    return new RdbValue.SetOf(members);
  }

  @Override
  void add(byte[] name, byte[] record, PartBuilder part) { part.element(name); }

  @Override
  public boolean owns(RdbValue value) { return value instanceof RdbValue.SetOf; }

  @Override
  public void create(Tx tx, Key key, RdbValue value) {
    RedisSet.replace(tx, key, ((RdbValue.SetOf) value).members().stream().map(Slice::of).toList());
  }

  @Override
  public void append(Tx tx, Key key, long offset, RdbValue part) {
    RedisSet set = RedisSet.of(tx, key);
    ((RdbValue.SetOf) part).members().forEach(set::add);
    set.save();
  }

  @Override
  Member member(Slice name, byte[] record) { return new Member(List.of(name), 0); }

  @Override
  void eachInline(Tx tx, Key key, BiConsumer<Slice, Member> visitor) {
    RedisSet.of(tx, key).each((name, _) -> visitor.accept(name, new Member(List.of(name), 0)));
  }
}
