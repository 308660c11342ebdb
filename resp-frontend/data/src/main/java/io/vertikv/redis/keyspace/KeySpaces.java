package io.vertikv.redis.keyspace;

import io.vertikv.redis.type.DatabaseNumbers;
import io.vertikv.redis.type.RedisCounting;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.RedisUnits;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.Tx;
import io.vertikv.txn.fence.IncompleteCopy;
import io.vertikv.txn.fence.WriteFence;
import io.vertikv.txn.ordered.EtcdUnit;
import io.vertikv.txn.split.KeyCounting;
import io.vertikv.txn.split.KeyUnits;
import io.vertikv.txn.split.UnitLayout;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The list of key spaces, and the ways to find one. A module that this one cannot name adds its own as a service of the type
 * {@link OrderedKeySpace}. The list is made while the settings are read, so making a key space must make no logger.
 */
public final class KeySpaces {
  public static final KeySpace REDIS = new RedisKeySpace();
  public static final OrderedKeySpace RAW = new RawKeySpace();
  /** All but Redis'. */
  public static final List<OrderedKeySpace> ORDERED = Stream.concat(Stream.of(RAW),
      ServiceLoader.load(OrderedKeySpace.class, KeySpaces.class.getClassLoader()).stream()
          .map(ServiceLoader.Provider::get))
      .toList();
  public static final List<KeySpace> ALL = Stream.concat(Stream.of(REDIS), ORDERED.stream()).toList();
  public static final KeyUnits UNITS = new Units();

  private static final KeySpace[] BY_TAG = byTag(ORDERED);
  private static final Map<String, KeySpace> BY_COMMAND = ALL.stream()
      .flatMap(space -> space.commands().stream().map(command -> Map.entry(command.name(), space)))
      .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

  private KeySpaces() {}

  /** @throws IllegalStateException two of them overlap, or one lacks a command without which tools would leave it out */
  static KeySpace[] byTag(List<OrderedKeySpace> ordered) {
    KeySpace[] spaces = new KeySpace[1 << Byte.SIZE];
    Arrays.fill(spaces, REDIS);
    List<KeyRange> taken = new ArrayList<>(List.of(RedisKeys.databases(), KeyRange.prefix(RedisKeys.meta(""))));
    for (OrderedKeySpace space : ordered) {
      if (taken.stream().anyMatch(space.units().all()::overlaps))
        throw new IllegalStateException("the " + space.title() + " overlap another key space");
      for (String verb : List.of("SET", "SCAN", "DELRANGE"))
        if (!space.has(verb)) throw new IllegalStateException("the " + space.title() + " lack " + space.command(verb));
      taken.add(space.units().all());
      spaces[space.units().tag() & 0xFF] = space;
    }
    return spaces;
  }

  /** Of a stored key, or of a position between keys. What is of no other is of Redis'. */
  public static KeySpace of(byte[] key) {
    return key.length == 0 ? REDIS : BY_TAG[key[0] & 0xFF];
  }

  /** @param name in upper case @return null: the command belongs to none */
  public static KeySpace ofCommand(String name) {
    return BY_COMMAND.get(name);
  }

  /** The key space whose command of this verb it is, such as {@code SET} for {@code RAW.SET}; null: it is no such command. */
  public static OrderedKeySpace ofCommand(WriteCommand command, String verb) {
    String name = command.name();
    return ofCommand(name) instanceof OrderedKeySpace space && name.equals(space.command(verb)) ? space : null;
  }

  /** Whether the transaction runs in one region, and that region {@linkplain KeyUnits#isLeftOutOfSettings has no place for keys}. */
  public static boolean isLeftOutOfSettings(Tx tx) {
    return !tx.region().spansRegions() && UNITS.isLeftOutOfSettings(tx.region().range());
  }

  /** Asks the key space of each key. */
  private static final class Units implements KeyUnits {
    private static UnitLayout at(byte[] key) { return of(key).units(); }

    private static boolean isOfEtcd(byte[] key) {
      return key.length > 0 && key[0] == EtcdUnit.ROWS.start()[0] && EtcdUnit.ROWS.contains(key);
    }

    @Override
    public KeyRange walkable() { return RedisKeys.databases(); }

    @Override
    public KeyRange ordered() { return RAW.units().all(); }

    @Override
    public Optional<KeyCounting> counting() { return Optional.of(RedisCounting.INSTANCE); }

    @Override
    public byte[] outline(byte[] value) { return RedisUnits.outline(value); }

    @Override
    public boolean runDelegated(Tx tx, byte[] command) { return ReplayedCommands.runDelegated(tx, command); }

    @Override
    public boolean haveSameLayout(SharedSettings before, SharedSettings after) {
      return DatabaseNumbers.noSwapBetween(before, after);
    }

    @Override
    public boolean haveSameWriter(SharedSettings before, SharedSettings after) {
      // Below cluster version 32, a restore that is no job has no token, and shuts out the clients by its mark alone.
      return WriteFence.writerOf(before) == WriteFence.writerOf(after)
          && IncompleteCopy.isRestoring(before) == IncompleteCopy.isRestoring(after);
    }

    @Override
    public byte[] possibleIn(KeyRange region) {
      return ALL.stream().map(space -> space.units().possibleIn(region)).filter(Objects::nonNull).findFirst()
          .orElse(null);
    }

    @Override
    public byte[] startOf(byte[] key) { return isOfEtcd(key) ? EtcdUnit.ROWS.start() : at(key).startOf(key); }

    @Override
    public boolean isInUnit(byte[] key) { return at(key).isInUnit(key); }

    @Override
    public byte[] endOf(byte[] start) { return isOfEtcd(start) ? EtcdUnit.ROWS.end() : at(start).endOf(start); }

    @Override
    public byte[] record(byte[] start, byte[] name) { return at(start).record(start, name); }

    @Override
    public boolean isConstant(byte[] start) { return Arrays.equals(start, DatabaseNumbers.place()); }

    @Override
    public byte[] borderBetween(byte[] before, byte[] start) { return at(start).borderBetween(before, start); }

    @Override
    public boolean isReadMostly(byte[] start) { return at(start).isReadMostly(start); }

    @Override
    public boolean isPlain(byte[] start, byte[] value) { return at(start).isPlain(start, value); }

    @Override
    public boolean hasNotShrunk(byte[] start, byte[] before, byte[] after) {
      return at(start).hasNotShrunk(start, before, after);
    }

    @Override
    public int counterOf(byte[] start) { return at(start).counterOf(start); }

    @Override
    public boolean isUnexpired(byte[] start, byte[] value, long nowMillis) {
      return at(start).isUnexpired(start, value, nowMillis);
    }

    @Override
    public long expireAtMillis(byte[] start, byte[] first, byte[] key, byte[] value) {
      return at(start).expireAtMillis(start, first, key, value);
    }

    @Override
    public boolean hasRows(byte[] start, byte[] value) { return at(start).hasRows(start, value); }

    @Override
    public boolean changesOnlyWithVersion(byte[] start, byte[] value) {
      return at(start).changesOnlyWithVersion(start, value);
    }

    @Override
    public long uniqueIdOf(byte[] start, byte[] key) { return at(start).uniqueIdOf(start, key); }

    @Override
    public KeyRange rowsOfSameId(byte[] start, byte[] key) { return at(start).rowsOfSameId(start, key); }

    @Override
    public String nameOf(byte[] start) { return at(start).nameOf(start); }
  }
}
