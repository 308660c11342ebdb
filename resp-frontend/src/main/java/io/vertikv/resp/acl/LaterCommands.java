package io.vertikv.resp.acl;

import java.util.List;
import java.util.Set;

/** Commands of Redis 8.8, its modules and Valkey 9.1 that this server lacks. Their ACL files may name them. */
final class LaterCommands {
  private static final Set<String> NAMES = Set.of(
      """
          arcount ardel ardelrange arget argetrange argrep arinfo arinsert arlastitems arlen armget armset arnext arop
          arring arscan arseek arset client|capa client|import-source cluster|cancelslotmigrations cluster|flushslot
          cluster|getslotmigrations cluster|migrateslots cluster|migration cluster|slot-stats cluster|syncslots clusterscan
          commandlog commandlog|get commandlog|help commandlog|len commandlog|reset delifeq hotkeys hotkeys|get hotkeys|help
          hotkeys|reset hotkeys|start hotkeys|stop increx script|show trimslots vadd vcard vdim vemb vgetattr vinfo
          vismember vlinks vrandmember vrange vrem vsetattr vsim"""
          .split("\\s+"));
  private static final List<String> MODULE_PREFIXES = List.of("bf.", "cf.", "cms.", "ft.", "json.", "tdigest.", "topk.",
      "ts.");

  private LaterCommands() {}

  /** @param name in lower case, as {@code client|capa} */
  static boolean contains(String name) {
    return NAMES.contains(name) || !RuleText.hasBlank(name) && MODULE_PREFIXES.stream().anyMatch(name::startsWith);
  }
}
