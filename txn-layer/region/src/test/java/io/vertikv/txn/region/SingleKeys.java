package io.vertikv.txn.region;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Tx;
import io.vertikv.txn.split.KeyUnits;
import java.util.Arrays;

/** A unit is a single key, with the records of transactions behind it: {@code key | 01 | name}. */
public record SingleKeys() implements KeyUnits {
  /** Behind "z". */
  public static final String CONSTANT = "~constant";
  private static final byte RECORD = 1;

  @Override
  public byte[] startOf(byte[] key) {
    for (int i = 0; i < key.length; i++) if (key[i] == RECORD) return Arrays.copyOf(key, i);
    return key;
  }

  @Override
  public byte[] endOf(byte[] start) { return new ByteWriter().raw(start).u8(RECORD + 1).toByteArray(); }

  @Override
  public byte[] record(byte[] start, byte[] name) {
    if (isConstant(start)) throw new IllegalArgumentException("no place for a record");
    return new ByteWriter().raw(start).u8(RECORD).raw(name).toByteArray();
  }

  @Override
  public boolean isConstant(byte[] start) { return Arrays.equals(start, TestOperation.bytes(CONSTANT)); }

  @Override
  public KeyRange walkable() { return KeyRange.ALL; }

  @Override
  public KeyRange ordered() { return new KeyRange(new byte[]{'a'}, new byte[]{'z' + 1}); }

  @Override
  public byte[] outline(byte[] value) { return value; }

  @Override
  public byte[] possibleIn(KeyRange region) { return region.start(); }

  @Override
  public byte[] borderBetween(byte[] before, byte[] start) { return null; }

  /** Values that begin with "!" stand for those with a TTL. */
  @Override
  public boolean isPlain(byte[] start, byte[] value) { return value.length == 0 || value[0] != '!'; }

  /** The command is a key, a blank, and a text to append. Counter 0 counts new keys. The text "fail" fails, "slow" needs a worker, and "tell" has a task. */
  @Override
  public boolean runDelegated(Tx tx, byte[] command) {
    String[] words = TestOperation.text(command).split(" ", 2);
    if (words[1].equals("tell")) tx.execution().afterCommit(() -> {});
    if (words[1].equals("slow")) tx.execution().takeTime();
    if (tx.get(TestOperation.bytes(words[0])) == null) tx.countKey(TestOperation.bytes(words[0]), 0, 1);
    TestOperation.append(words[0], words[1]).run(tx);
    return !words[1].equals("fail");
  }

  @Override
  public int counterOf(byte[] start) { return 0; }

  @Override
  public boolean isUnexpired(byte[] start, byte[] value, long nowMillis) { return isPlain(start, value); }

  /** The value "!@5" is alive until the millisecond 5. */
  @Override
  public long expireAtMillis(byte[] start, byte[] first, byte[] key, byte[] value) {
    boolean isDated = value.length > 2 && value[0] == '!' && value[1] == '@';
    return isDated ? Long.parseLong(TestOperation.text(value).substring(2)) : 0;
  }

  @Override
  public String nameOf(byte[] start) { return TestOperation.text(start); }
}
