package io.vertikv.proof.differential;

import io.vertikv.redis.command.CommandSpec;
import java.util.HashMap;
import java.util.Map;

/** Which commands take part, and how their replies are compared. Those that are not here are asked of all and compared exactly. */
public final class Rules {
  /** @param why nobody compares it exactly; for {@link CommandScope#OURS} and {@link CommandScope#NOBODY} why not everybody is asked */
  record Rule(CommandScope part, ReplyEquivalence likeness, String why) {}

  private static final Rule USUAL = new Rule(CommandScope.ALL, ReplyEquivalence.EXACT, "");
  private static final Map<String, Rule> RULES = table();

  private Rules() {}

  private static Map<String, Rule> table() {
    Map<String, Rule> rules = new HashMap<>();
    rule(rules, CommandScope.ALL, ReplyEquivalence.ANY_ORDER, "Redis promises no order", "SMEMBERS", "KEYS", "SUNION",
        "SINTER",
        "SDIFF",
        "HKEYS", "HVALS");
    rule(rules, CommandScope.ALL, ReplyEquivalence.PAIRS_IN_ANY_ORDER, "Redis promises no order", "HGETALL");
    rule(rules, CommandScope.ALL, ReplyEquivalence.DRAWN, "chance chooses", "SPOP", "SRANDMEMBER", "HRANDFIELD",
        "ZRANDMEMBER",
        "RANDOMKEY");
    rule(rules, CommandScope.ALL, ReplyEquivalence.ANY_ORDER, "equally near elements come in any order", "VSIM");
    rule(rules, CommandScope.ALL, ReplyEquivalence.DRAWN, "chance chooses", "VRANDMEMBER");
    rule(rules, CommandScope.ALL, ReplyEquivalence.FORM, "a read compresses Redis' digest", "TDIGEST.INFO");
    rule(rules, CommandScope.ALL, ReplyEquivalence.FORM, "every server has its own graph", "VINFO", "VLINKS");
    rule(rules, CommandScope.ALL, ReplyEquivalence.SERIES_STATE, "every server has its own chunks", "TS.INFO");
    rule(rules, CommandScope.ALL, ReplyEquivalence.SORTED, "BY something without * takes the elements as they come",
        "SORT", "SORT_RO");
    rule(rules, CommandScope.ALL, ReplyEquivalence.KEYS_NAMED, "a key may be named like an option", "COMMAND|GETKEYS");
    rule(rules, CommandScope.ALL, ReplyEquivalence.TIME_LEFT, "time goes by", "TTL", "PTTL", "EXPIRETIME",
        "PEXPIRETIME");
    rule(rules, CommandScope.OURS, ReplyEquivalence.TIME_LEFT, "time goes by", "RAW.PTTL");
    rule(rules, CommandScope.ALL, ReplyEquivalence.ENCODING, "the limits of small layouts differ", "OBJECT|ENCODING");
    rule(rules, CommandScope.ALL, ReplyEquivalence.DRAWN, "cursors differ; whole iterations are compared besides",
        "SCAN", "SSCAN",
        "HSCAN",
        "ZSCAN");
    rule(rules, CommandScope.ALL, ReplyEquivalence.FORM, "every server has its own", "HELLO", "TIME", "LASTSAVE",
        "CLIENT|ID",
        "CLIENT|INFO",
        "CLIENT|LIST", "MEMORY|USAGE", "OBJECT|REFCOUNT", "OBJECT|IDLETIME", "DUMP", "LOLWUT", "INFO", "SLOWLOG|LEN",
        "SLOWLOG|GET", "MEMORY|STATS", "MEMORY|DOCTOR", "LATENCY|LATEST", "LATENCY|HISTORY",
        "LATENCY|DOCTOR", "CONFIG|GET", "CONFIG|RESETSTAT", "COMMAND|COUNT", "COMMAND|LIST");
    rule(rules, CommandScope.ALL, ReplyEquivalence.FORM, "the texts are the server's own", "CLIENT|HELP", "OBJECT|HELP",
        "COMMAND|HELP",
        "CONFIG|HELP", "LATENCY|HELP", "MEMORY|HELP", "SLOWLOG|HELP");
    rule(rules, CommandScope.OURS, ReplyEquivalence.EXACT, "a Redis that is no cluster refuses them", "READONLY",
        "READWRITE", "ASKING",
        "CLUSTER|KEYSLOT", "CLUSTER|COUNTKEYSINSLOT", "CLUSTER|GETKEYSINSLOT");
    rule(rules, CommandScope.OURS, ReplyEquivalence.EXACT,
        "Redis says nothing when it is refused behind other commands", "AUTH");
    rule(rules, CommandScope.OURS, ReplyEquivalence.FORM, "the timestamp of its moment", "BEGIN");
    rule(rules, CommandScope.NOBODY, ReplyEquivalence.EXACT, "tells who leads, which differs by design", "CLUSTER|HELP",
        "CLUSTER|INFO",
        "CLUSTER|LINKS", "CLUSTER|MYID", "CLUSTER|MYSHARDID", "CLUSTER|NODES", "CLUSTER|REPLICAS", "CLUSTER|SHARDS",
        "CLUSTER|SLAVES", "CLUSTER|SLOTS", "CLUSTER|COUNT-FAILURE-REPORTS", "ROLE", "WAIT", "WAITAOF");
    rule(rules, CommandScope.NOBODY, ReplyEquivalence.EXACT,
        "a Redis that is no Sentinel refuses them, and they name nodes",
        "SENTINEL|CKQUORUM", "SENTINEL|GET-MASTER-ADDR-BY-NAME", "SENTINEL|HELP", "SENTINEL|MASTER", "SENTINEL|MASTERS",
        "SENTINEL|MYID",
        "SENTINEL|REPLICAS", "SENTINEL|SENTINELS", "SENTINEL|SLAVES");
    rule(rules, CommandScope.NOBODY, ReplyEquivalence.EXACT,
        "would end the test, or change the server for other clients", "SHUTDOWN",
        "CLIENT|KILL", "CLIENT|PAUSE", "CLIENT|UNPAUSE", "CONFIG|SET", "CONFIG|REWRITE", "CONFIG|STORED",
        "CONFIG|STORE", "CONFIG|UNSET", "PLACEMENT|SET", "ALLOW-OOM", "ALLOW-LONG-ARGUMENTS", "WRITE-DEADLINE",
        "DEBUG");
    rule(rules, CommandScope.NOBODY, ReplyEquivalence.EXACT,
        "long, and of the server's own commands: the scripts compare them",
        "COMMAND",
        "COMMAND|DOCS", "COMMAND|INFO");
    rule(rules, CommandScope.NOBODY, ReplyEquivalence.EXACT, "only nodes send them", "STANDBY|CHECKPOINT",
        "STANDBY|GET",
        "STANDBY|HELP", "STANDBY|NODES", "STANDBY|SET", "STANDBY|SETUSERS", "STANDBY|USERS", "STANDBY|WRITER",
        "STANDBY|YIELD");
    rule(rules, CommandScope.NOBODY, ReplyEquivalence.EXACT, "jobs need a storage", "JOB|BACKUP", "JOB|CANCEL",
        "JOB|EXPORT-SCHEDULE", "JOB|HELP", "JOB|LIST", "JOB|PAUSE", "JOB|RESTORE", "JOB|RESUME", "JOB|SCHEDULE",
        "JOB|STATUS", "JOB|UNSCHEDULE");
    rule(rules, CommandScope.NOBODY, ReplyEquivalence.EXACT, "replies are counted", "CLIENT|REPLY");
    rule(rules, CommandScope.NOBODY, ReplyEquivalence.EXACT,
        "they answer once for each channel: the scripts compare them", "SUBSCRIBE",
        "PSUBSCRIBE", "SSUBSCRIBE", "UNSUBSCRIBE", "PUNSUBSCRIBE", "SUNSUBSCRIBE");
    rule(rules, CommandScope.NOBODY, ReplyEquivalence.EXACT, "the client would be told what it has not asked for",
        "MONITOR",
        "CLIENT|TRACKING");
    rule(rules, CommandScope.NOBODY, ReplyEquivalence.EXACT, "events are the server's own", "LATENCY|GRAPH",
        "LATENCY|HISTOGRAM",
        "LATENCY|RESET", "SLOWLOG|RESET", "MEMORY|PURGE", "MEMORY|MALLOC-STATS");
    rule(rules, CommandScope.ALL, ReplyEquivalence.FORM, "the text is the server's own", "SCRIPT|HELP",
        "FUNCTION|HELP");
    rule(rules, CommandScope.ALL, ReplyEquivalence.ANY_ORDER, "Redis promises no order", "FUNCTION|LIST");
    rule(rules, CommandScope.ALL, ReplyEquivalence.FORM, "Redis compresses it", "FUNCTION|DUMP");
    rule(rules, CommandScope.NOBODY, ReplyEquivalence.EXACT, "what was only run is known where it was run",
        "SCRIPT|LOAD",
        "SCRIPT|EXISTS",
        "SCRIPT|FLUSH", "SCRIPT|KILL", "SCRIPT|DEBUG", "FUNCTION|KILL");
    rule(rules, CommandScope.NOBODY, ReplyEquivalence.EXACT, "old replies are allowed, and so differ",
        "CLIENT|STALE-READS");
    rule(rules, CommandScope.ALL, ReplyEquivalence.TIME_LEFT, "time goes by", "HTTL", "HPTTL", "HEXPIRETIME",
        "HPEXPIRETIME");
    rule(rules, CommandScope.ALL, ReplyEquivalence.STREAM_STATE, "time goes by", "XPENDING", "XINFO|STREAM",
        "XREADGROUP",
        "XINFO|CONSUMERS");
    rule(rules, CommandScope.ALL, ReplyEquivalence.FORM, "the texts are the server's own", "XINFO|HELP", "XGROUP|HELP",
        "ACL|HELP", "MODULE|HELP");
    rule(rules, CommandScope.ALL, ReplyEquivalence.FORM, "every server has its own", "ACL|GENPASS", "ACL|LOG",
        "ACL|CAT", "MODULE|LIST");
    rule(rules, CommandScope.OURS, ReplyEquivalence.EXACT, "the advice that comes with the refusal is the server's own",
        "ACL|LOAD", "ACL|SAVE");
    rule(rules, CommandScope.NOBODY, ReplyEquivalence.EXACT, "only SQL servers and backups send them", "SQL.SESSION",
        "SQL.USERS");
    rule(rules, CommandScope.NOBODY, ReplyEquivalence.EXACT, "they need another server, or a file", "MIGRATE",
        "REPLICAOF", "SLAVEOF", "PSYNC", "SYNC",
        "REPLCONF", "SAVE", "BGSAVE", "RESTORE-PART", "RESTORE-KEYS", "REPLAY");
    rule(rules, CommandScope.NOBODY, ReplyEquivalence.EXACT, "they copy the rows of TiKV's transactions", "TIKV.SET",
        "TIKV.DEL", "TIKV.ROW", "TIKV.SCAN", "TIKV.DELRANGE");
    rule(rules, CommandScope.NOBODY, ReplyEquivalence.EXACT, "timestamps and regions differ by design",
        "RAW.LEADS", "RETENTION|CREATE", "RETENTION|RENEW", "RETENTION|TIMELINE",
        "RETENTION|DROP", "RETENTION|LIST", "CHANGES", "SNAPSHOT|CURSORS", "SNAPSHOT|SCAN", "RETENTION|HELP",
        "SNAPSHOT|HELP", "SNAPSHOT|DATABASES", "SNAPSHOT|SCAN-KEPT", "PLACEMENT|GET", "PLACEMENT|HELP");
    return Map.copyOf(rules);
  }

  private static void rule(Map<String, Rule> rules, CommandScope part, ReplyEquivalence likeness, String why,
      String... names) {
    Rule rule = new Rule(part, likeness, why);
    for (String name : names) rules.put(name, rule);
  }

  /** By the commands' names. */
  public static Map<String, Rule> all() {
    return RULES;
  }

  /** @param name of subcommands {@code CONTAINER|NAME} */
  static Rule of(String name) {
    return RULES.getOrDefault(name, USUAL);
  }

  public static CommandScope part(String name, CommandSpec command) {
    boolean own = isNewer(command) || command.doc().group() == CommandSpec.Group.RAW
        || command.doc().group() == CommandSpec.Group.MODULE || command.doc().since().equals("VertiKV");
    return own && of(name).part() == CommandScope.ALL ? CommandScope.OURS : of(name).part();
  }

  /** Redis 7.2 has it not yet. */
  public static boolean isNewer(CommandSpec command) {
    return command.doc().since().matches("(7\\.4|8)\\..*");
  }
}
