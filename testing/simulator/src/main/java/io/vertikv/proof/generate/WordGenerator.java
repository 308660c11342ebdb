package io.vertikv.proof.generate;

import static java.util.Map.entry;

import io.vertikv.redis.command.Argument;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.rdb.RdbFunctions;
import io.vertikv.redis.rdb.RdbPayload;
import io.vertikv.redis.rdb.RdbValue;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Draws a word for an argument, by the name that it has in the command table. There are few keys, fields and members, so that
 * commands meet each other's work; a key's first letter says what it mostly holds.
 */
public final class WordGenerator {
  /** The Unix times that commands give as deadlines. */
  static final List<Long> COMING_SECONDS = List.of(4_000_000_000L, 4_001_000_000L, 4_002_000_000L, 4_003_000_000L,
      4_004_000_000L);
  private static final double SPOILED = 0.05;
  private static final String TYPES = "shltzxgp";
  private static final List<String> PLACES = List.of("%s1", "%s2", "{a}%s", "{b}%s");
  /** What SORT looks up for the elements 1, 2 and 3. */
  private static final List<String> LOOKED_UP = List.of("w_1", "w_2", "w_3", "h1", "h2");
  private static final List<String> EDGES = List.of("9223372036854775807", "-9223372036854775808",
      "9223372036854775808");
  private static final List<String> NONSENSE = List.of("", "x", "1.5", "0x10", " 1", "+1", "1e3", "nan", "-0", "01",
      "9223372036854775807", "9223372036854775808", "KEY", "\u00ff\u0000");
  private static final List<String> PAYLOADS = payloads();
  private static final List<String> LIBRARIES = Stream.of(List.of("l1"), List.of("l2"), List.of("l3", "l3"),
      List.<String>of()).map(WordGenerator::libraries).toList();

  private static final Map<String, Function<WordGenerator, String>> NAMED = Map.ofEntries(
      entry("key", WordGenerator::key), entry("key1", WordGenerator::key), entry("key2", WordGenerator::key),
      entry("newkey", WordGenerator::anyKey), entry("source", WordGenerator::key), entry("src", WordGenerator::key),
      entry("destination", WordGenerator::key), entry("dst", WordGenerator::key), entry("destkey", WordGenerator::key),
      entry("value", WordGenerator::value), entry("expected", WordGenerator::value),
      entry("message", WordGenerator::value),
      entry("element", WordGenerator::element), entry("member", WordGenerator::element),
      entry("pivot", WordGenerator::element),
      entry("field", draw -> draw.oneOf("f1", "f2", "f3", "1", "2")),
      entry("score", WordGenerator::score), entry("weight", draw -> draw.oneOf("1", "2", "-1", "0.5", "0", "inf")),
      entry("increment", draw -> draw.seldom(EDGES, draw.between(-5, 20))),
      entry("decrement", draw -> draw.seldom(EDGES, draw.between(-5, 20))),
      entry("count", WordGenerator::count), entry("num-matches", WordGenerator::count),
      entry("len", WordGenerator::count),
      entry("limit", WordGenerator::count), entry("min-match-len", WordGenerator::count),
      entry("rank", draw -> draw.seldom(EDGES, draw.between(-3, 4))),
      entry("numkeys", draw -> draw.between(0, 3)),
      entry("index", WordGenerator::index), entry("start", WordGenerator::index), entry("stop", WordGenerator::index),
      entry("end", WordGenerator::index), entry("offset", draw -> draw.between(-1, 40)),
      entry("bit", draw -> draw.oneOf("0", "1", "1", "2")),
      entry("min", WordGenerator::scoreBound), entry("max", WordGenerator::scoreBound),
      entry("cursor", draw -> draw.oneOf("0", "0", "0", "x", draw.newer ? "0" : "-1")),
      entry("pattern", draw -> draw.oneOf("*", "*", "*1", "{a}*", "[sh]?", "[^s]*", "w_*", "\\*", "", "f[1-2]")),
      entry("type", draw -> draw.oneOf("string", "hash", "list", "set", "zset", "stream", "thing")),
      entry("db", WordGenerator::database), entry("destination-db", WordGenerator::database),
      entry("index1", WordGenerator::database), entry("index2", WordGenerator::database),
      entry("operation",
          draw -> draw.newer && draw.chance(0.5)
              ? draw.oneOf("DIFF", "DIFF1", "ANDOR", "one")
              : draw.oneOf("AND", "OR", "XOR", "not", "NOR")),
      entry("encoding", draw -> draw.oneOf("u8", "i8", "u1", "i16", "u63", "i64", "u64", "i0", "x")),
      entry("seconds", draw -> draw.duration(1_000)), entry("milliseconds", draw -> draw.duration(1_000_000)),
      entry("ttl", draw -> draw.oneOf("0", "0", "-1", "x", "987654321", "123456789")),
      entry("frequency", draw -> draw.between(0, 10)),
      entry("unix-time-seconds", draw -> draw.moment(1)), entry("unix-time-milliseconds", draw -> draw.moment(1_000)),
      entry("serialized-value", draw -> draw.oneOf(PAYLOADS)),
      entry("from", draw -> draw.oneOf("", "a", "k1", "k2", "z")),
      entry("to", draw -> draw.oneOf("", "a", "k2", "k3", "z")),
      entry("operand", draw -> draw.oneOf("NUMBER", "NUMBER", "KEY", "VALUE", "VALUE.0")),
      entry("filter", WordGenerator::filter),
      entry("slot", draw -> draw.oneOf("15495", "3300", "0", "16383", "16384", "-1", "x")),
      entry("protover", draw -> draw.oneOf("2", "3", "3", "4", "x")),
      entry("username", draw -> "default"), entry("password", draw -> draw.oneOf("secret", "")),
      entry("clientname", draw -> draw.oneOf("me", "a name", "")),
      entry("connection-name", draw -> draw.oneOf("me", "you", "a name", "")),
      entry("libname", draw -> draw.oneOf("lib", "a lib")), entry("libver", draw -> draw.oneOf("1", "1 2")),
      entry("command", draw -> draw.oneOf("GET", "mset", "ZUNIONSTORE", "SORT", "LMPOP", "ping", "nothing")),
      entry("argument", draw -> draw.oneOf("1", "2", "k1", "k2", "STORE", "BY", "left")),
      entry("command-name", draw -> draw.oneOf("get", "SET", "object|encoding", "nothing")),
      entry("numreplicas", draw -> draw.oneOf("0", "x", "-1")), entry("numlocal", draw -> draw.oneOf("0", "x", "2")),
      entry("timeout", draw -> draw.oneOf("1", "x", "-1")), entry("client-id", draw -> draw.oneOf("0", "x", "99999")),
      entry("savepoint", draw -> draw.oneOf("a", "a", "b")),
      entry("moment", draw -> draw.oneOf("0", "0", "x", "-99999999999", "9223372036854775807")),
      entry("channel", WordGenerator::anyKey), entry("shardchannel", WordGenerator::anyKey),
      entry("module-name", draw -> draw.oneOf("json")),
      entry("category", draw -> draw.oneOf("read", "@set", "nothing")), entry("event", draw -> draw.oneOf("command")),
      entry("parameter", draw -> draw.oneOf("appendonly", "nothing", "slowlog*")),
      entry("section", draw -> draw.oneOf("server", "clients", "nothing")),
      entry("version", draw -> draw.between(1, 9)), entry("script", ScriptGenerator::script),
      entry("arg", WordGenerator::value),
      entry("function", draw -> draw.oneOf("f1", "f1", "f2", "F2", "f3", "nothing")),
      entry("function-code", draw -> draw.chance(0.05) ? draw.nonsense() : ScriptGenerator.library(draw)),
      entry("library-name", draw -> draw.oneOf("l1", "l2", "l3", "nothing")),
      entry("library-name-pattern", draw -> draw.oneOf("*", "l1", "L?", "")),
      entry("group", draw -> draw.oneOf("g1", "g1", "g1", "g1", "g2")),
      entry("consumer", draw -> draw.oneOf("c1", "c1", "c2", "c3")),
      entry("id", draw -> draw.streams.id()), entry("lastid", draw -> draw.streams.id()),
      entry("last-id", draw -> draw.streams.newId()),
      entry("max-deleted-id", draw -> draw.streams.id()), entry("threshold", draw -> draw.streams.threshold()),
      entry("entries-added", draw -> draw.between(-1, 30)), entry("entries-read", draw -> draw.between(-2, 12)),
      entry("pid", draw -> draw.oneOf("p1", "p2", "")), entry("stream-id", draw -> draw.streams.id()),
      // Not twice the same: it has expired with its entry's small id, and Redis takes a while to notice.
      entry("iid", draw -> draw.seldom(List.of(""), "i" + draw.number(1_000_000_000))),
      entry("idmp-duration", draw -> draw.oneOf("100", "86400", "86401", "0", "x")),
      entry("idmp-maxsize", draw -> draw.oneOf("1", "10000", "10001", "0", "x")),
      entry("num-vertices", draw -> draw.between(2, 7)),
      entry("min-idle-time", draw -> draw.streams.idleMillis()),
      entry("ms", draw -> draw.oneOf("0", "3000000", "-1", "x")),
      entry("longitude", GeoWords::longitude), entry("latitude", GeoWords::latitude), entry("radius", GeoWords::length),
      entry("width", GeoWords::length), entry("height", GeoWords::length), entry("member1", WordGenerator::element),
      entry("member2", WordGenerator::element), entry("sourcekey", WordGenerator::key),
      entry("numfields", draw -> draw.seldom(List.of("0"), draw.between(1, 3))),
      entry("numids", draw -> draw.seldom(List.of("0"), draw.between(1, 3))),
      entry("digest", draw -> draw.oneOf("78af5f94892f3950", "78AF5F94892F3950", "0000000000000000", "abc")),
      entry("rule", UserWords::rule), entry("bits", draw -> draw.oneOf("8", "0", "4097", "x")),
      entry("sha1", draw -> draw.oneOf("x", "e0e1f9fabfc9d4800c877a703b823ac0578ff8db")));

  /** Where a name means something else than usual. */
  private static final Map<String, Function<WordGenerator, String>> SPECIAL = Map.ofEntries(
      entry("SELECT index", WordGenerator::database),
      entry("XADD id", draw -> draw.streams.newId()),
      entry("XREADGROUP id", draw -> draw.chance(0.7) ? ">" : draw.streams.id()),
      entry("XREAD id", draw -> draw.chance(0.1) ? draw.newer ? "+" : "$" : draw.streams.id()),
      entry("XREAD milliseconds", draw -> draw.between(1, 3)),
      entry("XREADGROUP milliseconds", draw -> draw.between(1, 3)),
      entry("XRANGE start", draw -> draw.streams.border("-")), entry("XRANGE end", draw -> draw.streams.border("+")),
      entry("XREVRANGE start", draw -> draw.streams.border("-")),
      entry("XREVRANGE end", draw -> draw.streams.border("+")),
      entry("XPENDING start", draw -> draw.streams.border("-")),
      entry("XPENDING end", draw -> draw.streams.border("+")),
      entry("XAUTOCLAIM start", draw -> draw.streams.border("-")),
      entry("XCLAIM unix-time-milliseconds", draw -> draw.oneOf("1000", "4000000000000", "-1", "x")),
      entry("PFADD element", draw -> "e" + draw.number(draw.chance(0.3) ? 10 : 100_000)),
      entry("ACL|SETUSER username", UserWords::name), entry("ACL|GETUSER username", UserWords::name),
      entry("ACL|DRYRUN username", UserWords::name), entry("ACL|DELUSER username", _ -> UserWords.IDLE),
      entry("MSETEX unix-time-seconds", draw -> draw.comingMoment(1)),
      entry("MSETEX unix-time-milliseconds", draw -> draw.comingMoment(1_000)),
      // Keys may be left out.
      entry("EVAL numkeys", draw -> draw.oneOf("0", "0", "0", "1")),
      entry("EVAL_RO numkeys", draw -> draw.oneOf("0", "0", "0", "1")),
      entry("FCALL numkeys", draw -> draw.oneOf("0", "0", "0", "1")),
      entry("FCALL_RO numkeys", draw -> draw.oneOf("0", "0", "0", "1")),
      entry("FUNCTION|RESTORE serialized-value", draw -> draw.oneOf(LIBRARIES)),
      entry("BLPOP timeout", WordGenerator::shortWait), entry("BRPOP timeout", WordGenerator::shortWait),
      entry("BLMOVE timeout", WordGenerator::shortWait), entry("BRPOPLPUSH timeout", WordGenerator::shortWait),
      entry("BLMPOP timeout", WordGenerator::shortWait), entry("BZMPOP timeout", WordGenerator::shortWait),
      entry("BZPOPMIN timeout", WordGenerator::shortWait), entry("BZPOPMAX timeout", WordGenerator::shortWait),
      // Redis cuts off what an int does not hold, and changes another element.
      entry("LSET index", draw -> draw.between(-7, 9)),
      // Redis keeps a key that is over when it is made, and counts it for a while.
      entry("SET unix-time-seconds", draw -> draw.comingMoment(1)),
      entry("SET unix-time-milliseconds", draw -> draw.comingMoment(1_000)),
      entry("SETBIT value", draw -> draw.oneOf("0", "1", "1", "2", "x")),
      entry("SETBIT offset", WordGenerator::bitOffset), entry("GETBIT offset", WordGenerator::bitOffset),
      entry("BITFIELD offset", WordGenerator::bitOffset), entry("BITFIELD_RO offset", WordGenerator::bitOffset),
      entry("BITFIELD value", draw -> draw.seldom(EDGES, draw.between(-300, 300))),
      entry("INCRBYFLOAT increment", WordGenerator::fraction), entry("HINCRBYFLOAT increment", WordGenerator::fraction),
      entry("ZINCRBY increment", WordGenerator::score),
      entry("SRANDMEMBER count", WordGenerator::fewOrRepeated), entry("HRANDFIELD count", WordGenerator::fewOrRepeated),
      entry("ZRANDMEMBER count", WordGenerator::fewOrRepeated),
      entry("ZRANGE start", WordGenerator::anyBound), entry("ZRANGE stop", WordGenerator::anyBound),
      entry("ZRANGESTORE min", WordGenerator::anyBound), entry("ZRANGESTORE max", WordGenerator::anyBound),
      entry("ZLEXCOUNT min", WordGenerator::nameBound), entry("ZLEXCOUNT max", WordGenerator::nameBound),
      entry("ZRANGEBYLEX min", WordGenerator::nameBound), entry("ZRANGEBYLEX max", WordGenerator::nameBound),
      entry("ZREVRANGEBYLEX min", WordGenerator::nameBound), entry("ZREVRANGEBYLEX max", WordGenerator::nameBound),
      entry("ZREMRANGEBYLEX min", WordGenerator::nameBound), entry("ZREMRANGEBYLEX max", WordGenerator::nameBound));

  private final Random random;
  private final boolean newer;
  private final StreamWords streams = new StreamWords(this);
  /** Null: the words stay as they are drawn. */
  private IsolatedWords isolated;
  private CommandSpec.Group group = CommandSpec.Group.GENERIC;
  private int progress;

  /** @param newer also what Redis has learnt since 7.2 */
  WordGenerator(Random random, boolean newer) {
    this.random = random;
    this.newer = newer;
  }

  void isolate(IsolatedWords words) { isolated = words; }

  /** Perhaps adds, replaces or removes a word behind the first ones. Not if isolated: the command could name any key. */
  void perhapsSpoil(List<String> drawn, int kept) {
    if (!chance(SPOILED) || isolated != null) return;
    int at = kept + random.nextInt(Math.max(1, drawn.size() - kept));
    switch (random.nextInt(3)) {
      case 0 -> drawn.add(Math.min(at, drawn.size()), nonsense());
      case 1 -> {
        if (at < drawn.size()) drawn.set(at, nonsense());
      }
      default -> {
        if (at < drawn.size()) drawn.remove(at);
      }
    }
  }

  /** Whose arguments are drawn from now on. */
  void begin(CommandSpec command) {
    group = command.doc().group();
    progress++;
  }

  /** How many commands were begun. */
  int progress() { return progress; }

  public static boolean knows(String command, Argument argument) {
    return NAMED.containsKey(argument.name()) || SPECIAL.containsKey(command + ' ' + argument.name())
        || ofModule(command, argument.name()) != null || asAWhole(command) != null;
  }

  /** Null: each argument is drawn by its name. */
  static Function<WordGenerator, List<String>> asAWhole(String command) {
    return TestedTypes.ofCommand(command).map(type -> type.wholeCommands().get(command)).orElse(null);
  }

  private static Function<WordGenerator, String> ofModule(String command, String argument) {
    return TestedTypes.ofCommand(command).map(type -> type.word(command, argument)).orElse(null);
  }

  private String word(String command, Argument argument) {
    Function<WordGenerator, String> ofModule = ofModule(command, argument.name());
    if (ofModule != null) return ofModule.apply(this);
    return SPECIAL.getOrDefault(command + ' ' + argument.name(), NAMED.get(argument.name())).apply(this);
  }

  /** Most arguments are one word. */
  List<String> words(String command, Argument argument) {
    String word = word(command, argument);
    if (isolated != null) word = isolated.adapt(command, argument.name(), word);
    return argument.name().equals("filter") ? List.of(word.split(" ")) : List.of(word);
  }

  private String filter() {
    if (chance(0.3)) return chance(0.3) ? "NOT " + filter() : oneOf("AND 2 ", "OR 2 ") + filter() + " " + filter();
    return oneOf("NUMBER %s INT 50", "NUMBER %s FLOAT 3.25", "KEY %s TEXT s", "VALUE %s BYTES abc", "VALUE.0 %s NULL")
        .formatted(oneOf("EQ", "NE", "LT", "LE", "GT", "GE", "PREFIX"));
  }

  String nonsense() { return oneOf(NONSENSE); }

  public boolean chance(double probability) { return random.nextDouble() < probability; }

  public int number(int bound) { return random.nextInt(bound); }

  public <T> T oneOf(List<T> all) { return all.get(random.nextInt(all.size())); }

  public String oneOf(String... all) { return all[random.nextInt(all.length)]; }

  String seldom(List<String> odd, String usual) { return chance(0.03) ? oneOf(odd) : usual; }

  String between(int least, int most) { return Integer.toString(least + random.nextInt(most - least + 1)); }

  String key() {
    char type = switch (group) {
      case STRING, BITMAP -> 's';
      case HASH -> 'h';
      case LIST -> 'l';
      case SET -> 't';
      case SORTED_SET -> 'z';
      case STREAM -> 'x';
      case GEO -> 'g';
      case HYPERLOGLOG -> 'p';
      case GENERIC, MODULE, RAW, TIKV, TRANSACTIONS, SCRIPTING, PUBSUB, CONNECTION, SERVER, CLUSTER -> '?';
    };
    if (type == '?' || chance(0.08)) return anyKey();
    if (type == 'x' && chance(0.6)) return "x1"; // most of what is done to a stream needs something done before
    return type == 's' && chance(0.2) ? oneOf(LOOKED_UP) : oneOf(PLACES).formatted(type);
  }

  /** One that may stand in a script. */
  String plainKey() {
    return own(oneOf(PLACES).formatted(TYPES.charAt(random.nextInt(TYPES.length()))));
  }

  /** The key with the prefix that keeps it from other clients, if there is one. */
  String own(String key) {
    return isolated == null ? key : isolated.key(key);
  }

  public String anyKey() {
    if (chance(0.1)) return oneOf(LOOKED_UP);
    return chance(0.02)
        ? oneOf("", "a key", "\u00ff\u0000\r\n")
        : oneOf(PLACES).formatted(TYPES.charAt(random.nextInt(TYPES.length())));
  }

  public String element() {
    if (chance(0.02)) return oneOf("", "x".repeat(65), "y".repeat(5_000), "\u00fe\r\n\u0000", "3.0", "-0");
    return chance(0.7) ? between(1, 5) : "m" + random.nextInt(chance(0.5) ? 5 : 300);
  }

  private String value() {
    if (chance(0.05))
      return oneOf("", "x".repeat(44), "x".repeat(45), "z".repeat(6_000), "\u0000\u00ff\r\n", "3.25", "007");
    return chance(0.6) ? between(-3, 120) : oneOf("abc", "ohmytext", "mynewtext", "foobar", "a b");
  }

  private String score() {
    return chance(0.1)
        ? oneOf("inf", "-inf", "+inf", "nan", "1e3", "0.1", "3.0000000000000004", "-0", "1e400", "x")
        : random.nextInt(80) / 4.0 - 5 + "";
  }

  private String fraction() {
    return oneOf("1", "0.5", "-2.25", "1e2", "3.0e3", "0.1", "inf", "x", "1e5000", "10.5", "-0.1");
  }

  private String count() {
    return chance(0.03) ? oneOf("9223372036854775807", "-9223372036854775807", "x") : between(-2, 9);
  }

  /** A large negative one makes Redis answer until its memory is full. */
  private String fewOrRepeated() {
    return chance(0.05) ? oneOf("9223372036854775807", "x", "0") : between(-9, 9);
  }

  /** Nobody else writes: whoever finds nothing waits in vain. */
  private String shortWait() {
    return seldom(List.of("x", "-1", "1e400"), "0.00" + between(1, 3));
  }

  private String index() { return seldom(EDGES, between(-7, 9)); }

  private String bitOffset() { return chance(0.1) ? oneOf("#1", "#3", "-1", "4294967296", "x") : between(0, 200); }

  private String scoreBound() {
    return chance(0.3) ? oneOf("-inf", "+inf", "(inf", "x", "(") : oneOf("", "(") + between(-6, 16);
  }

  private String nameBound() { return chance(0.3) ? oneOf("-", "+", "-", "+", "x") : oneOf("[", "(") + element(); }

  private String anyBound() { return chance(0.5) ? index() : chance(0.5) ? scoreBound() : nameBound(); }

  private String database() { return chance(0.05) ? oneOf("16", "-1", "x", "99999999999") : between(0, 2); }

  /** Far away or over: servers are not equally fast. Hardly ever the same twice, since GT and LT compare. */
  private String duration(int least) {
    if (chance(0.1)) return oneOf("0", "-1", "x", "9223372036854775807", "9223372036854775");
    return Long.toString(least + (long) (random.nextDouble() * 1_000_000_000L));
  }

  private String moment(long perSecond) {
    return chance(0.05) ? "1" : comingMoment(perSecond);
  }

  private String comingMoment(long perSecond) {
    if (chance(0.1)) return oneOf("0", "-1", "x", "9223372036854775807");
    return Long.toString(COMING_SECONDS.get(random.nextInt(COMING_SECONDS.size())) * perSecond);
  }

  private static String libraries(List<String> names) {
    List<byte[]> texts = names.stream().map(name -> "#!lua name=" + name + "\nredis.register_function('f"
        + name.substring(1) + "', function(keys) return redis.call('EXISTS', unpack(keys)) end)")
        .map(text -> text.getBytes(StandardCharsets.US_ASCII)).toList();
    return new String(RdbFunctions.encode(texts), StandardCharsets.ISO_8859_1);
  }

  private static List<String> payloads() {
    List<byte[]> elements = Stream.of("1", "2", "m3").map(text -> text.getBytes(StandardCharsets.US_ASCII)).toList();
    List<RdbValue> values = List.of(new RdbValue.Text(elements.getFirst()), new RdbValue.ListOf(elements),
        new RdbValue.SetOf(elements), new RdbValue.Hash(elements.subList(0, 2)),
        new RdbValue.SortedSet(List.of(new RdbValue.Scored(elements.get(0), 1.5))));
    List<String> all = values.stream().map(RdbPayload::encode)
        .map(payload -> new String(payload, StandardCharsets.ISO_8859_1))
        .collect(Collectors.toCollection(ArrayList::new));
    all.add("nothing of the kind");
    all.add(all.getFirst().substring(0, 6) + "\u0001" + all.getFirst().substring(7));
    return List.copyOf(all);
  }
}
