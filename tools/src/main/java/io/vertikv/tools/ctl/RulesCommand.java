package io.vertikv.tools.ctl;

import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vertikv ctl rules}. */
@Command(name = "rules", description = "List the placement rules and how far each is met, or set or remove one.")
final class RulesCommand extends CtlSubcommand {
  /** The placement leader checks that they name one range. */
  static final class RuleKeys {
    @Option(names = "--all", description = "All keys.")
    private boolean all;
    @Option(names = "--prefix", paramLabel = "KEY", description = "The raw keys with this prefix; \\xNN is any byte.")
    private String prefix;
    @Option(names = "--from", paramLabel = "KEY", description = "The raw keys from this one on.")
    private String from;
    @Option(names = "--to", paramLabel = "KEY", description = "The raw keys before this one.")
    private String to;
    @Option(names = "--tikv", description = "The keys of TiKV's transactions: all, or by --prefix, --from and --to.")
    private boolean tikv;
    @Option(names = "--tag", paramLabel = "TAG", description = "The slot of the Redis keys with this hash tag.")
    private String tag;
    @Option(names = "--slots", paramLabel = "FIRST[-LAST]", description = "These slots of database 0.")
    private String slots;

    private String query() {
      String space = tikv ? "tikv-" : "";
      // By itself --tikv names all of its keys, so that it is refused beside --all, --tag and --slots.
      String start = tikv && prefix == null && from == null ? "" : from;
      return given("all", all) + given(space + "prefix", prefix) + given(space + "from", start)
          + given(space + "to", to)
          + given("tag", tag) + given("slots", slots);
    }
  }

  @Override
  public Integer call() throws InterruptedException { return showPlacement("rules", RulesCommand::print); }

  private static void print(JsonObject said, PrintWriter out) {
    Table table = new Table("rule", "keys", "priority", "replicas", "on", "leader", "regions", "placed", "led",
        "state");
    each(said.getJsonArray("rules"), rule -> table.row(rule.getString("rule"), rule.getString("keys"),
        rule.getLong("priority"), rule.getLong("replicas"), rule.getString("on"), rule.getString("leader"),
        rule.getLong("regions"), rule.getLong("placed"), rule.getLong("led"),
        rule.getString("state") + (rule.getString("problem").isEmpty() ? "" : ": " + rule.getString("problem"))));
    table.print(out);
  }

  @Command(name = "set", description = "Set the replicas of some keys, or replace the rule of this name.")
  int set(@Parameters(paramLabel = "NAME") String name,
      @ArgGroup(exclusive = false, multiplicity = "1") RuleKeys keys,
      @Option(names = "--replicas", paramLabel = "N",
          description = "Default: the present value of the setting replicas.") Integer replicas,
      @Option(names = "--on", paramLabel = "LABEL",
          description = "Only on stores with zone=a, zone=a,b, zone!=a, ssd or !ssd. Repeatable.") List<String> on,
      @Option(names = "--leader", paramLabel = "LABEL",
          description = "Leaders on such stores, while one can lead. Repeatable.") List<String> leader,
      @Option(names = "--priority", paramLabel = "N",
          description = "Where rules overlap, the highest counts. Default: 100, and 0 with --all.") Integer priority,
      @Option(names = "--force",
          description = "Even if the stores cannot meet it, or it makes keys less safe.") boolean force)
      throws InterruptedException {
    return changePlacement(
        "rules/put?name=" + encoded(name) + keys.query() + given("replicas", replicas)
            + labels("on", on) + labels("leader", leader) + given("priority", priority) + given("force", force));
  }

  @Command(name = "remove", description = "Remove a rule. Its keys follow the next rule, or the settings.")
  int remove(@Parameters(paramLabel = "NAME") String name,
      @Option(names = "--force", description = "Even if that makes keys less safe.") boolean force)
      throws InterruptedException {
    return changePlacement("rules/remove?name=" + encoded(name) + given("force", force));
  }

  private static String labels(String name, List<String> constraints) {
    return constraints == null ? "" : given(name, String.join(" ", constraints));
  }

  private static String given(String name, Object value) {
    return value == null ? "" : "&" + name + "=" + encoded(value.toString());
  }
}
