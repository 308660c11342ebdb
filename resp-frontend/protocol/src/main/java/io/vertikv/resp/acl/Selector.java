package io.vertikv.resp.acl;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.replay.ReplayCommand;
import io.vertikv.redis.replay.RestoreKeysCommand;
import io.vertikv.redis.reply.ReplyFields;
import io.vertikv.redis.type.Glob;
import io.vertikv.resp.table.BoundCommand;
import io.vertikv.txn.ordered.SqlRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/** Commands, keys and channels that are allowed together. Changed only while its user is being made. */
final class Selector {
  private static final int BOTH = CommandCatalog.READ | CommandCatalog.WRITE;

  private record KeyPattern(String text, Glob glob, int access) {
    @Override
    public String toString() { return (access == BOTH ? "~" : access == CommandCatalog.READ ? "%R~" : "%W~") + text; }
  }

  private final CommandCatalog catalog;
  private final CommandRules commands;
  private final List<KeyPattern> keys = new ArrayList<>();
  /** The positions in {@link #keys}, by the text of the pattern. */
  private final Map<String, Integer> keyPositions = new HashMap<>();
  private final Map<String, Glob> channels = new LinkedHashMap<>();
  private boolean allKeys;
  private boolean allChannels;

  Selector(CommandCatalog catalog) {
    this.catalog = catalog;
    commands = new CommandRules(catalog);
  }

  /** @param trusted see {@link CommandRules#apply} */
  void apply(String rule, boolean trusted) {
    String word = RuleText.lower(rule);
    switch (word) {
      case "allkeys", "~*", "resetkeys" -> {
        allKeys = !word.equals("resetkeys");
        keys.clear();
        keyPositions.clear();
      }
      case "allchannels", "&*", "resetchannels" -> {
        allChannels = !word.equals("resetchannels");
        channels.clear();
      }
      case "allcommands" -> commands.apply("+@all", trusted);
      // Valkey's. Every user may use all databases here, so a limit is refused rather than ignored.
      case "alldbs" -> {}
      case "resetdbs" -> throw BadRule.DATABASES;
      case "nocommands" -> commands.apply("-@all", trusted);
      default -> {
        if (rule.startsWith("~") || rule.startsWith("%")) addKeys(rule);
        else if (rule.startsWith("&")) addChannels(rule.substring(1));
        else if (rule.startsWith("+") || rule.startsWith("-")) commands.apply(rule, trusted);
        else throw word.startsWith("db=") ? BadRule.DATABASES : BadRule.SYNTAX;
      }
    }
  }

  private void addKeys(String rule) {
    if (allKeys) throw behindAll("keys", "patterns");
    int tilde = rule.indexOf('~');
    int access = switch (RuleText.lower(tilde < 0 ? rule : rule.substring(0, tilde))) {
      case "", "%rw", "%wr" -> BOTH;
      case "%r" -> CommandCatalog.READ;
      case "%w" -> CommandCatalog.WRITE;
      default -> throw BadRule.SYNTAX;
    };
    String text = tilde < 0 ? "" : rule.substring(tilde + 1);
    if (RuleText.hasBlank(text)) throw BadRule.SYNTAX;
    Integer at = keyPositions.putIfAbsent(text, keys.size());
    if (at != null) access |= keys.get(at).access;
    KeyPattern pattern = new KeyPattern(text, Glob.of(RuleText.bytes(text)), access);
    // It is written as ~*, behind which no other pattern could be read again.
    if (pattern.glob.matchesAll() && access == BOTH) apply("allkeys", false);
    else if (at == null) keys.add(pattern);
    else keys.set(at, pattern);
  }

  private void addChannels(String pattern) {
    if (allChannels) throw behindAll("channels", "channels");
    if (RuleText.hasBlank(pattern)) throw BadRule.SYNTAX;
    channels.putIfAbsent(pattern, Glob.of(RuleText.bytes(pattern)));
  }

  private static BadRule behindAll(String what, String listed) {
    return new BadRule("Adding a pattern after the * pattern (or the 'all" + what
        + "' flag) is not valid and does not have any effect. Try 'reset"
        + what + "' to start with an empty list of " + listed);
  }

  boolean allowsSql() { return commands.allows(catalog.named("sql.login")); }

  boolean reachesSqlKeys() {
    return (allKeys || allowsKey(Args.of(0, SqlRange.versionKey()), 0, 0))
        && IntStream.range(0, catalog.count()).mapToObj(catalog::at)
            .anyMatch(command -> command.space == KeySpaces.RAW && commands.allows(command));
  }

  boolean allowsAllCommandsAndKeys() { return commands.allowsAll() && allowsAllKeys(BOTH); }

  boolean allowsEverything() { return allKeys && allChannels && commands.allowsAll(); }

  /** Null: it is allowed. */
  Denial check(BoundCommand command, Args args) {
    if (!commands.allows(command, args)) return Denial.OF_COMMAND;
    CommandCatalog.Line line = catalog.line(command);
    return switch (line.subject()) {
      case NOTHING -> null;
      case KEYS -> checkKeys(command, line, args);
      case LOCKED_KEYS -> commands.allowsWritingKeys() ? checkKeys(command, line, args) : Denial.OF_COMMAND;
      case ALL_KEYS -> allowsAllKeys(line.access()) ? null : Denial.OF_ALL_KEYS;
      case ALL_KEYS_OR_NAMED -> allowsAllKeys(line.access()) || commands.names(command) ? null : Denial.OF_ALL_KEYS;
      case REPLAYED_COMMANDS ->
        allowsAllKeys(line.access()) ? checkCarried(ReplayCommand.inAnyDatabase(args)) : Denial.OF_ALL_KEYS;
      case BATCHED_COMMANDS -> allowsAllKeys(line.access()) ? checkBatched(args) : Denial.OF_ALL_KEYS;
      case CHANNEL -> checkChannels(args, 2, false);
      case CHANNELS -> checkChannels(args, args.count(), false);
      case CHANNEL_PATTERNS -> checkChannels(args, args.count(), true);
    };
  }

  private Denial checkBatched(Args args) {
    return commands.allowsAll() ? null : checkCarried(RestoreKeysCommand.commands(args));
  }

  private Denial checkCarried(List<Args> carried) {
    for (Args each : carried) {
      BoundCommand command = catalog.find(each);
      if (command != null && !commands.allows(command, each)) return Denial.OF_COMMAND;
    }
    return null;
  }

  private Denial checkKeys(BoundCommand command, CommandCatalog.Line line, Args args) {
    if (allKeys) return null;
    if (command.command.needsAllKeys(args) && !allowsAllKeys(BOTH)) return Denial.OF_ALL_KEYS;
    int ofAll = line.access();
    IntUnaryOperator access = ofAll < 0 ? catalog.access(command, args) : null;
    int[] denied = {0};
    line.keys().each(args, at -> {
      if (denied[0] == 0 && !allowsKey(args, at, ofAll < 0 ? access.applyAsInt(at) : ofAll)) denied[0] = at;
    });
    return denied[0] == 0 ? null : new Denial(Denial.Reason.KEY, denied[0]);
  }

  private boolean allowsKey(Args args, int at, int access) {
    for (int i = 0; i < keys.size(); i++) {
      KeyPattern pattern = keys.get(i);
      if ((pattern.access & access) == access && pattern.glob.matches(args.buffer(), args.offset(at), args.length(at)))
        return true;
    }
    return false;
  }

  boolean allowsLock(byte[] key) {
    return commands.allowsWritingKeys() && (allKeys || allowsKey(Args.of(0, key), 0, CommandCatalog.WRITE));
  }

  /** @param key null: every key */
  boolean allowsReading(byte[] key) {
    return commands.allowsReading()
        && (allowsAllKeys(CommandCatalog.READ) || key != null && allowsKey(Args.of(0, key), 0, CommandCatalog.READ));
  }

  /** A pattern that ends with a wildcard star and matches the prefix also matches all that may follow it. */
  boolean allowsPrefix(byte[] prefix, int access) {
    return allowsAllKeys(access) || keys.stream().anyMatch(
        pattern -> (pattern.access & access) == access && endsWithStar(pattern.text) && pattern.glob.matches(prefix));
  }

  /** False if the star is escaped, or may belong to a class of characters. */
  private static boolean endsWithStar(String pattern) {
    boolean mayBeInClass = pattern.contains("[")
        && (pattern.lastIndexOf('[') > pattern.lastIndexOf(']') || pattern.contains("\\]"));
    return pattern.endsWith("*") && !pattern.endsWith("\\*") && !mayBeInClass;
  }

  boolean allowsAllKeys(int access) {
    return allKeys
        || keys.stream().anyMatch(pattern -> pattern.glob.matchesAll() && (pattern.access & access) == access);
  }

  private Denial checkChannels(Args args, int until, boolean patterns) {
    for (int i = 1; i < until && !allChannels; i++)
      if (!allowsChannel(args.bytes(i), patterns)) return new Denial(Denial.Reason.CHANNEL, i);
    return null;
  }

  /** A pattern is allowed only by the very same one. */
  boolean allowsChannel(byte[] name, boolean isPattern) {
    if (allChannels) return true;
    return isPattern
        ? channels.containsKey(RuleText.of(name))
        : channels.values().stream().anyMatch(pattern -> pattern.matches(name));
  }

  /** The rules that make it. */
  List<String> words() {
    List<String> words = new ArrayList<>(keyWords());
    if (!allChannels) words.add("resetchannels");
    words.addAll(channelWords());
    words.addAll(commands.words());
    return words;
  }

  private List<String> keyWords() { return allKeys ? List.of("~*") : keys.stream().map(KeyPattern::toString).toList(); }

  private List<String> channelWords() {
    return allChannels ? List.of("&*") : channels.keySet().stream().map(pattern -> "&" + pattern).toList();
  }

  /** As ACL GETUSER tells it. */
  ReplyFields describe(ReplyFields fields) {
    return fields.put("commands", RuleText.bulk(String.join(" ", commands.words())))
        .put("keys", RuleText.bulk(String.join(" ", keyWords())))
        .put("channels", RuleText.bulk(String.join(" ", channelWords())));
  }
}
