package io.vertikv.redis.command;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The commands of Redis 8.8 that this server does not have, each with the reason. */
public final class MissingCommands {
  /** @param names in lower case, as {@code cluster|meet} */
  public record Group(List<String> names, String reason) {}

  public static final List<Group> ALL = List.of(
      group("bgrewriteaof", "Every write is in the log, which is truncated automatically. There are no AOF files."),
      group("failover", "Raft elects the leaders, and a Redis replica cannot become one."),
      group(
          "cluster|addslots cluster|addslotsrange cluster|delslots cluster|delslotsrange cluster|flushslots cluster|setslot cluster|bumpepoch "
              + "cluster|set-config-epoch cluster|saveconfig",
          "Placement splits and moves regions, and records their locations."),
      group("cluster|meet cluster|forget cluster|replicate cluster|failover cluster|reset",
          "Nodes join with `--join`; `vertikv ctl` changes members and leaders."),
      group("module|load module|loadex module|unload", "Modules are C libraries for Redis' own memory."),
      group("pfdebug pfselftest", "They test Redis' own code."),
      group("ft.explain ft.explaincli ft.profile", "They show the plans and iterators of Redis' own search engine."),
      group("ft.spellcheck ft.dictadd ft.dictdel ft.dictdump",
          "There is no spelling correction. Fuzzy words and FT.SUGGET FUZZY tolerate typing errors."),
      group("ft.synupdate ft.syndump", "There are no synonyms. A query can name the alternatives: `car|auto`."),
      group("ft.add ft.del ft.get ft.mget", "Deprecated since RediSearch 2.0. Use HSET, DEL and HGETALL."),
      group("cluster|slot-stats cluster|migration cluster|syncslots trimslots",
          "Redis 8.2 and 8.4. Placement measures and moves regions, not slots."),
      group("hotkeys hotkeys|get hotkeys|help hotkeys|reset hotkeys|start hotkeys|stop", "Redis 8.6. Not implemented."),
      group("increx", "Redis 8.8. Not implemented; a script can do the same."),
      group(
          "arcount ardel ardelrange arget argetrange argrep arinfo arinsert arlastitems arlen armget armset arnext arop "
              + "arring arscan arseek arset",
          "Redis 8.8. There is no array type."));

  private MissingCommands() {}

  private static Group group(String names, String reason) { return new Group(List.of(names.split(" ")), reason); }

  public static Set<String> names() {
    return ALL.stream().flatMap(group -> group.names.stream()).collect(Collectors.toUnmodifiableSet());
  }
}
