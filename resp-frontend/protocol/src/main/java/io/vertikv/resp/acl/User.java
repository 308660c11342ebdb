package io.vertikv.resp.acl;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Caller;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.Scope;
import io.vertikv.redis.reply.ReplyFields;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.limit.UserLimit;
import io.vertikv.resp.table.BoundCommand;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Digest;
import io.vertikv.txn.ordered.SqlRange;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Who may log in with which passwords, and what he may do then. Immutable once it is made; any thread.
 *
 * <pre>
 * name sized | since varint | count varint | rule sized*
 * </pre>
 */
public final class User {
  public static final String DEFAULT = "default";
  private static final Pattern BLANKS = Pattern.compile("\\s+");
  private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");
  private static final Pattern SCRAM_RULE = Pattern.compile("\\$([0-9a-f]{64}):((?:[0-9a-f]{128}){1,2})");
  /** Of one user in one command or file. Further passwords get their keys at their first login to SQL. */
  private static final int DERIVED_PASSWORDS_MAX = 16;
  private static final BadRule NO_HASH = new BadRule(
      "The password hash must be exactly 64 characters and contain only lowercase hexadecimal characters");
  private static final BadRule NO_SUCH_PASSWORD = new BadRule(
      "The password you are trying to remove from the user does not exist");

  private final CommandCatalog catalog;
  private final String name;
  private final long since;
  /** SHA-256, in hex. */
  private final Set<String> passwords = new LinkedHashSet<>();
  /** By the hash of their password. */
  private final Map<String, ScramKeys> scram = new HashMap<>();
  /** The user's own rules first. */
  private final List<Selector> selectors = new ArrayList<>();
  private final Map<UserLimit, Long> limits = new EnumMap<>(UserLimit.class);
  private boolean enabled;
  private boolean needsNoPassword;
  /** Only kept: payloads are always checked. */
  private boolean sanitizes = true;
  private boolean unrestricted;
  private boolean usesSql;
  private byte[] encoded;
  private byte[] permissions;
  /** Null until it is needed. */
  private volatile User widened;

  private User(CommandCatalog catalog, String name, long since) {
    this.catalog = catalog;
    this.name = name;
    this.since = since;
    selectors.add(new Selector(catalog));
  }

  /**
   * One who may do nothing.
   *
   * @param since tells him from an earlier one of his name
   */
  public static User named(CommandCatalog catalog, String name, long since) {
    return new User(catalog, name, since).done();
  }

  /** The default user as long as nobody has defined him. @param password empty: none */
  public static User ofPassword(CommandCatalog catalog, String password) {
    List<String> rules = List.of("on", passwordRule(password), "~*", "&*", "+@all");
    return named(catalog, DEFAULT, 0).with(rules).withScramKeys(passwordsIn(rules));
  }

  /** The rule that gives a configured password; empty: none. */
  public static String passwordRule(String password) {
    return password.isEmpty() ? "nopass" : ">" + RuleText.of(password.getBytes(StandardCharsets.UTF_8));
  }

  static User readFrom(CommandCatalog catalog, ByteReader in) {
    User user = new User(catalog, RuleText.of(in.sized()), in.varint());
    for (long left = in.varint(); left > 0; left--) user.apply(RuleText.of(in.sized()), true);
    return user.done();
  }

  /**
   * The same user after these rules, all or none of them.
   *
   * @param refusal makes what is thrown of a rule that cannot be applied
   */
  public User with(List<String> rules, BiFunction<String, BadRule, RuntimeException> refusal) {
    User next = new User(catalog, name, since);
    next.scram.putAll(scram);
    for (String rule : words()) next.apply(rule, true);
    for (String rule : rules) {
      try {
        next.apply(rule, false);
      } catch (BadRule bad) {
        throw refusal.apply(rule, bad);
      }
    }
    return next.done();
  }

  /** For rules that are known to be right. */
  public User with(List<String> rules) {
    return with(rules, (_, bad) -> bad);
  }

  /** The passwords that the rules give as text, and that keys for SCRAM are derived from. */
  public static List<String> passwordsIn(List<String> rules) {
    return rules.reversed().stream().filter(rule -> rule.startsWith(">")).limit(DERIVED_PASSWORDS_MAX)
        .map(rule -> rule.substring(1)).toList();
  }

  User withScramKeys(List<String> given) {
    return with(given.stream().map(password -> ScramKeys.rule(name, password)).toList());
  }

  void writeScramKeys(ByteWriter out) {
    for (String hash : passwords) out.sized(scram.containsKey(hash) ? scram.get(hash).encoded() : new byte[0]);
  }

  /** While the user is being read. */
  void readScramKeys(ByteReader in) {
    for (String hash : passwords) {
      byte[] keys = in.sized();
      if (keys.length > 0) scram.put(hash, new ScramKeys(keys));
    }
  }

  /** ACL LIST leaves these out, so that Redis can read it. */
  public List<String> scramRules() {
    return passwords.stream().filter(scram::containsKey).map(hash -> scram.get(hash).rule(hash)).toList();
  }

  /** None while the user is off. */
  Stream<ScramKeys> scramKeys() {
    return enabled ? scram.values().stream() : Stream.empty();
  }

  boolean lacksScramKeys() { return scram.size() < passwords.size(); }

  public boolean lacksScramKeys(String password) {
    String hash = hash(RuleText.bytes(password));
    return passwords.contains(hash) && !scram.containsKey(hash);
  }

  boolean hasSqlPassword() { return enabled && usesSql && !passwords.isEmpty(); }

  public boolean usesSql() { return usesSql; }

  /** No rule lets it use the raw keys of tables. */
  public boolean isConfinedToSql() {
    return selectors.stream().noneMatch(Selector::reachesSqlKeys);
  }

  /** With the rights that the node's SQL layer needs to work for this user. */
  public User widened() {
    if (widened == null) widened = usesSql ? with(List.of("(~* +@all)")) : this;
    return widened;
  }

  /** A selector may be spread over several words: each becomes one. @param unclosed makes what is thrown of the word that begins one without an end */
  public static List<String> rulesOf(List<String> words, Function<String, RuntimeException> unclosed) {
    List<String> rules = new ArrayList<>();
    for (int i = 0; i < words.size(); i++) {
      int first = i;
      while (words.get(first).startsWith("(") && !words.get(i).endsWith(")"))
        if (++i == words.size()) throw unclosed.apply(words.get(first));
      if (words.get(first).startsWith("(")) i = endOfListedSelector(words, first, i);
      rules.add(String.join(" ", words.subList(first, i + 1)));
    }
    return rules;
  }

  /**
   * A pattern or a first argument may end with a parenthesis. So a selector in the form of {@link #line}, which names its channels and
   * {@code @all}, ends only with the last parenthesis before the next selector.
   *
   * @param closed the first word that ends with a parenthesis
   */
  private static int endOfListedSelector(List<String> words, int first, int closed) {
    int last = closed;
    for (int i = closed + 1; i < words.size() && !words.get(i).startsWith("("); i++)
      if (words.get(i).endsWith(")") && "+-".indexOf(words.get(i).charAt(0)) >= 0) last = i;
    if (last == closed) return closed;
    List<String> whole = words.subList(first, last + 1);
    return whole.stream().anyMatch(word -> word.matches("\\(?(resetchannels|&\\*)"))
        && whole.stream().anyMatch(word -> word.matches("[+-]@all\\)?")) ? last : closed;
  }

  private User done() {
    scram.keySet().retainAll(passwords);
    unrestricted = selectors.getFirst().allowsEverything();
    usesSql = selectors.stream().anyMatch(Selector::allowsSql);
    encoded = encode(words());
    permissions = limits.isEmpty() ? encoded : encode(permissionWords());
    return this;
  }

  private byte[] encode(List<String> words) {
    ByteWriter out = new ByteWriter().sized(RuleText.bytes(name)).varint(since).varint(words.size());
    for (String word : words) out.sized(RuleText.bytes(word));
    return out.toByteArray();
  }

  private void apply(String rule, boolean trusted) {
    String word = RuleText.lower(rule);
    switch (word) {
      case "" -> {}
      case "on", "off" -> enabled = word.equals("on");
      case "sanitize-payload", "skip-sanitize-payload" -> sanitizes = word.equals("sanitize-payload");
      case "nopass", "resetpass" -> {
        needsNoPassword = word.equals("nopass");
        passwords.clear();
      }
      case "clearselectors" -> selectors.subList(1, selectors.size()).clear();
      case "resetlimits" -> limits.clear();
      case "reset" ->
        List.of("resetpass", "resetkeys", "resetchannels", "off", "sanitize-payload", "clearselectors", "-@all",
            "resetlimits").forEach(each -> apply(each, trusted));
      default -> {
        if ("><#!".indexOf(rule.charAt(0)) >= 0) password(rule.charAt(0), rule.substring(1));
        else if (word.startsWith("max-")) LimitRules.apply(word, limits);
        else if (rule.startsWith("$")) addScramKeys(SCRAM_RULE.matcher(rule));
        else if (rule.startsWith("(") && rule.endsWith(")")) addSelector(rule.substring(1, rule.length() - 1), trusted);
        else selectors.getFirst().apply(rule, trusted);
      }
    }
  }

  private void password(char sign, String text) {
    String hash = sign == '>' || sign == '<' ? hash(RuleText.bytes(text)) : text;
    if (!HASH.matcher(hash).matches()) throw NO_HASH;
    if (sign == '>' || sign == '#') {
      passwords.add(hash);
      needsNoPassword = false;
    } else if (!passwords.remove(hash)) {
      throw NO_SUCH_PASSWORD;
    }
  }

  private void addScramKeys(Matcher rule) {
    if (!rule.matches()) throw BadRule.SYNTAX;
    scram.put(rule.group(1), new ScramKeys(HexFormat.of().parseHex(rule.group(2))));
  }

  private void addSelector(String rules, boolean trusted) {
    Selector selector = new Selector(catalog);
    for (String rule : BLANKS.split(rules, -1)) if (!rule.isEmpty()) selector.apply(rule, trusted);
    selectors.add(selector);
  }

  private static String hash(byte[] password) {
    return Digest.SHA_256.hex(password);
  }

  public String name() { return name; }

  /** For people, and CLIENT LIST. */
  public String shownName() { return RuleText.shown(name); }

  public long since() { return since; }

  /** Read only. */
  public byte[] encoded() { return encoded; }

  /** The same without the limits, which a script's node does not need, and an older one could not read. */
  public byte[] permissions() {
    return permissions;
  }

  public Map<UserLimit, Long> limits() { return Collections.unmodifiableMap(limits); }

  /** Nothing need be checked. */
  public boolean isUnrestricted() { return unrestricted; }

  /** True for a user with {@code +@all ~*}, whatever its channels are. */
  public boolean mayRunAllOnAllKeys() {
    return selectors.stream().anyMatch(Selector::allowsAllCommandsAndKeys);
  }

  public boolean needsNoPassword() { return needsNoPassword; }

  /** Whoever connects is this user. */
  public boolean isOpen() { return enabled && needsNoPassword; }

  boolean accepts(byte[] password) {
    byte[] given = RuleText.bytes(hash(password));
    boolean right = needsNoPassword;
    for (String known : passwords) right |= MessageDigest.isEqual(given, RuleText.bytes(known));
    return right && enabled;
  }

  /** Null: one of his selectors allows it. */
  public Denial check(BoundCommand command, Args args) {
    Denial denial = Denial.OF_COMMAND;
    for (int i = 0; i < selectors.size(); i++) {
      Denial its = selectors.get(i).check(command, args);
      if (its == null) return usesSql ? null : SqlAccess.check(catalog, command, args);
      denial = denial.orLater(its);
    }
    return denial;
  }

  /** The arguments of an allowed command, marked if it works on a range and must leave SQL's keys alone, or checks keys itself. */
  public Args confine(BoundCommand command, Args args) {
    if (command.is(CommandSpec.Trait.CHECKS_KEYS)) return args.by(new Caller("", permissions));
    return command.scope == Scope.RANGE && !usesSql ? args.by(Caller.WITHOUT_SQL) : args;
  }

  /** False if the raw key belongs to SQL, and the user has no right to SQL. */
  public boolean mayUseRawKey(byte[] key) {
    return usesSql || !SqlRange.contains(key);
  }

  /** For a command that makes up the names of keys. */
  boolean readsAllKeys(BoundCommand command, Args args) {
    return selectors.stream()
        .anyMatch(each -> each.allowsAllKeys(CommandCatalog.READ) && each.check(command, args) == null);
  }

  /** Whether the user may read the key with some command. */
  public boolean mayRead(byte[] key) {
    return selectors.stream().anyMatch(each -> each.allowsReading(key));
  }

  /** Whether one selector lets the command read, or read and write, every key that begins with one of the prefixes. */
  public boolean mayUsePrefixes(BoundCommand command, Args args, List<byte[]> prefixes, boolean writes) {
    int access = writes ? CommandCatalog.READ | CommandCatalog.WRITE : CommandCatalog.READ;
    return selectors.stream().anyMatch(each -> each.check(command, args) == null
        && prefixes.stream().allMatch(prefix -> each.allowsPrefix(prefix, access)));
  }

  public boolean mayReadAllKeys() { return selectors.stream().anyMatch(each -> each.allowsReading(null)); }

  public boolean mayLock(byte[] key) { return selectors.stream().anyMatch(each -> each.allowsLock(key)); }

  public boolean mayHear(byte[] channel, boolean isPattern) {
    return selectors.stream().anyMatch(each -> each.allowsChannel(channel, isPattern));
  }

  private List<String> flags() {
    List<String> flags = new ArrayList<>(List.of(enabled ? "on" : "off"));
    if (needsNoPassword) flags.add("nopass");
    flags.add(sanitizes ? "sanitize-payload" : "skip-sanitize-payload");
    return flags;
  }

  /** The rules that make him. */
  private List<String> words() {
    return Stream.concat(permissionWords().stream(), LimitRules.words(limits).stream()).toList();
  }

  private List<String> permissionWords() {
    List<String> words = flags();
    for (String hash : passwords) words.add("#" + hash);
    words.addAll(selectors.getFirst().words());
    for (Selector selector : selectors.subList(1, selectors.size()))
      words.add("(" + String.join(" ", selector.words()) + ")");
    return words;
  }

  /** As a file has him, and ACL LIST. */
  public String line() {
    return "user " + name + " " + String.join(" ", words());
  }

  /** ACL GETUSER. */
  public RespReply describe() {
    ReplyFields fields = new ReplyFields().put("flags", RespReply.set(flags().stream().map(RuleText::bulk).toList()))
        .put("passwords", RespReply.array(passwords.stream().map(RuleText::bulk).toList()));
    List<RespReply> others = selectors.stream().skip(1).map(each -> each.describe(new ReplyFields()).map()).toList();
    ReplyFields all = selectors.getFirst().describe(fields).put("selectors", RespReply.array(others));
    return (limits.isEmpty() ? all : all.put("limits", String.join(" ", LimitRules.words(limits)))).map();
  }
}
