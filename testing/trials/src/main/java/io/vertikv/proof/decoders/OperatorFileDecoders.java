package io.vertikv.proof.decoders;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.vertikv.proof.decoders.TestedDecoder.MemoryBound;
import io.vertikv.proof.decoders.TestedDecoder.Vocabulary;
import io.vertikv.redis.command.CommandTable;
import io.vertikv.redis.keyspace.DataCommands;
import io.vertikv.redis.rdb.RdbDialect;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.resp.acl.CommandCatalog;
import io.vertikv.resp.acl.User;
import io.vertikv.resp.acl.UserTable;
import io.vertikv.resp.acl.UserText;
import io.vertikv.resp.table.BoundCommands;
import io.vertikv.server.config.ConfigReader;
import io.vertikv.server.config.ConfigRefused;
import io.vertikv.server.config.ConfigSources;
import io.vertikv.server.config.NodeConfig;
import io.vertikv.server.config.setting.Machine;
import io.vertikv.store.bytes.ByteWriter;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.random.RandomGenerator;

/** The readers of the files that an operator writes: of users, and of settings. */
final class OperatorFileDecoders {
  private static final List<String> RULES = List.of("on", "off", "nopass", ">pencil", ">a <a", "#" + "0a".repeat(32),
      "$" + "0a".repeat(32) + ":" + "1b".repeat(64), "resetkeys ~key:* %R~[a-c]?\\* %W~log", "allkeys",
      "resetchannels &news.*",
      "allchannels", "+@all -@dangerous", "+@read -get +object|encoding", "+set|key", "(~a* +get)", "(+get ~f(x))",
      "(%RW~b &c +@write -del)",
      "clearselectors", "reset", "max-connections=10", "max-bytes-in-per-second=64kb", "skip-sanitize-payload",
      "alldbs");
  private static final List<String> HOCON_LINES = List.of("port = 6380#one", "bind = 127.0.0.1 // a comment",
      "bind = ::\njoin = [a:7000, [::1]:7000]", "store.labels = zone=a,rack=b",
      "server { requirepass = \"a#b\", databases = 16 }",
      "server.timeout = 1500ms", "server.requirepass = \"\"\"a\"b\"\"\"",
      "server.backlog = 511\nserver.databases = ${server.backlog}",
      "limits { connections: ${?limits.absent} }", "tracing.endpoint = \"http://collector:4318\"",
      "server.notify-keyspace-events = KEA");
  private static final List<String> REDIS_LINES = List.of("port 6380", "bind 127.0.0.1 -::1",
      "requirepass \"a\\x41 b\"",
      "timeout 300", "loglevel notice", "save 900 1", "maxmemory 1gb", "dir /var/lib/redis\naclfile users.acl",
      "user default on nopass ~* &* +@all", "appendonly yes", "lua-time-limit 5000", "server.databases 4");
  /** The first line decides the syntax of a file, so it is not damaged. */
  private static final String REDIS_START = "databases 16\n";
  private static final int HOCON_BYTES_MAX = 8 << 10;
  /** Three bytes make an empty selector, which is read three times and written three times, with about 2 KiB of garbage each. */
  private static final MemoryBound OF_USERS = new MemoryBound(1 << 20, 8192);
  private static final Machine MACHINE = new Machine(4, 8L << 30, 2L << 30);

  private OperatorFileDecoders() {}

  /** Of the commands on data. Those of a session would need a node. */
  static CommandCatalog catalog() {
    return new CommandCatalog(
        new BoundCommands(new CommandTable(DataCommands.TABLE), Set.of(), _ -> true, () -> RdbDialect.REDIS88));
  }

  /** ACL SETUSER has the same rules. Users that were read must also be read again from ACL SAVE's file, and from their record. */
  static TestedDecoder users() {
    CommandCatalog catalog = catalog();
    return new TestedDecoder(random -> new DecoderSample("file",
        ("# users\n" + userLine("default", random) + userLine("other", random)).getBytes(ISO_8859_1), input -> {
          SortedMap<String, User> users = readUsers(catalog, input.bytes());
          UserText.passwords(input.bytes());
          requireSameAgain(catalog, users);
        }),
        Vocabulary.of(
            "\n \r \nuser ( ) () (~a +get) ~ % %R %RW~ & + - +@ | * [ \\ > < # ! $ = max- db=1 \0 \205 \357\273\277",
            LengthForm.DECIMAL),
        List.of(CommandError.class), OF_USERS);
  }

  private static String userLine(String name, RandomGenerator random) {
    return "user " + name + " " + String.join(" ", Draws.some(5, random, () -> Draws.oneOf(RULES, random))) + "\n";
  }

  private static SortedMap<String, User> readUsers(CommandCatalog catalog, byte[] file) {
    return UserText.read("users.acl", file, name -> User.named(catalog, name, 1));
  }

  private static void requireSameAgain(CommandCatalog catalog, SortedMap<String, User> users) {
    byte[] saved = UserText.write(users.values());
    try {
      for (SortedMap<String, User> again : List.of(readUsers(catalog, saved),
          UserTable.decode(catalog, new UserTable(1, users).encode()).users()))
        if (!Arrays.equals(saved, UserText.write(again.values())))
          throw new IllegalStateException("the saved users are read as other users");
    } catch (CommandError refusal) {
      throw new IllegalStateException("the saved users are refused: " + refusal.text(), refusal);
    }
  }

  /**
   * No sample and no word is an include, which would make the reader open whatever file or URL the damage names. None appends to a
   * setting either: HOCON's library takes seconds for hundreds of such lines.
   */
  static TestedDecoder settings() {
    List<String> defaults = NodeConfig.settings().stream()
        .map(setting -> setting.path() + " = \"" + setting.defaultText() + "\"").toList();
    List<String> properties = defaults.stream().map(line -> line.replace("\"", "")).toList();
    return new TestedDecoder(random -> switch (random.nextInt(6)) {
      case 0 ->
        new DecoderSample("properties", someOf(properties, random), input -> readSettings(".properties", input));
      case 1, 2 -> new DecoderSample("redis.conf", someOf(REDIS_LINES, random),
          rest -> new ByteWriter().raw(REDIS_START.getBytes(ISO_8859_1)).raw(rest).toByteArray(),
          input -> readSettings(".conf", input));
      case 3 -> hocon("defaults", someOf(defaults, random));
      default -> hocon("HOCON", someOf(HOCON_LINES, random));
    }, Vocabulary
        .of("\n \r = : , . { } [ ] \" \"\"\" ' \\ \\u \\u0000 \\x00 # // ${ ${port} a.a a{ null - e % * mb GiB ms d "
            + "requirepass \0 \377\376 \357\273\277", LengthForm.DECIMAL),
        List.of(ConfigRefused.class),
        new MemoryBound(4 << 20, 4096));
  }

  private static byte[] someOf(List<String> lines, RandomGenerator random) {
    return (String.join("\n", Draws.some(3, random, () -> Draws.oneOf(lines, random))) + "\n").getBytes(ISO_8859_1);
  }

  /** HOCON's library allocates for the square of the words in a value, so these inputs are cut, and get room for that. */
  private static DecoderSample hocon(String variant, byte[] text) {
    return new DecoderSample(variant, text, input -> readSettings(".conf", input)).quadratic(HOCON_BYTES_MAX, 4);
  }

  private static void readSettings(String suffix, DecoderInput input) throws IOException {
    try (ScratchFile file = ScratchFile.of(suffix, input)) {
      ConfigReader.read(new ConfigSources(Map.of(), Map.of(), Optional.of(file.path())), MACHINE);
    }
  }
}
