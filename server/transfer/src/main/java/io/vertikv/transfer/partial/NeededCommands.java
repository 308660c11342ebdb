package io.vertikv.transfer.partial;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.CommandTable;
import io.vertikv.redis.index.CatalogCommands;
import io.vertikv.redis.keyspace.DataCommands;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.keyspace.OrderedKeySpace;
import io.vertikv.redis.rdb.KeyPart;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.transfer.load.KeySelection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The commands of a backup on which some Redis keys may depend. Data passes between keys only by SWAPDB, and by commands that name
 * both keys. So all databases and names that take part in one are replayed too. For one thread.
 */
final class NeededCommands {
  private static final CommandTable COMMANDS = new CommandTable(DataCommands.TABLE);
  /** With more linked names, all keys are replayed. */
  private static final long LINKED_BYTES_MAX = 32 << 20;
  private static final int BYTES_PER_NAME = 100;

  private final KeySelection names;
  /** Empty: all. */
  private final Set<Integer> databases;
  private final Set<Bytes> linked = new HashSet<>();
  private long linkedBytes;

  NeededCommands(List<Integer> databases, List<String> patterns) {
    this.databases = new HashSet<>(databases);
    names = new KeySelection(List.of(), patterns, List.of());
  }

  /** For each of the changes, before {@link #needs}. */
  void survey(WriteCommand command) {
    String name = command.name();
    if (!isOfRedis(command) || name.equals("DEL") || linkedBytes > LINKED_BYTES_MAX) return;
    if (name.equals("SWAPDB") && !databases.isEmpty())
      Collections.addAll(databases, Integer.parseInt(command.text(1)), Integer.parseInt(command.text(2)));
    List<byte[]> keys = keysOf(command);
    if (keys.size() < 2 && !name.equals("MOVE")) return;
    for (byte[] key : keys) if (linked.add(Bytes.of(key))) linkedBytes += BYTES_PER_NAME + key.length;
  }

  boolean needs(WriteCommand command) {
    if (!isOfRedis(command)) return false;
    List<byte[]> keys = keysOf(command);
    boolean inDatabase = databases.isEmpty() || databases.contains(command.db());
    return keys.isEmpty() || linkedBytes > LINKED_BYTES_MAX || keys.stream()
        .anyMatch(key -> (inDatabase && names.takes(command.db(), key, null)) || linked.contains(Bytes.of(key)));
  }

  private static boolean isOfRedis(WriteCommand command) {
    return !(KeySpaces.ofCommand(command.name()) instanceof OrderedKeySpace) && !command.name().equals("FUNCTION")
        && !CatalogCommands.isWrite(command);
  }

  /** None for an unknown command, which the replay then refuses. */
  private static List<byte[]> keysOf(WriteCommand command) {
    if (command.name().equals(KeyPart.COMMAND)) return List.of(command.words().get(1));
    Args args = Args.of(0, command.words().toArray(byte[][]::new));
    CommandSpec spec = COMMANDS.find(args);
    List<byte[]> keys = new ArrayList<>();
    if (spec != null && spec.accepts(args.count()))
      spec.chosenBy(args).keys().each(args, at -> keys.add(command.words().get(at)));
    return keys;
  }
}
