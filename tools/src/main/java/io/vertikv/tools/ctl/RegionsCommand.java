package io.vertikv.tools.ctl;

import io.vertikv.transfer.load.Report;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.StringJoiner;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vertikv ctl regions}. */
@Command(name = "regions",
    description = "Print regions: slots, range, leader, peers, size, load. For one region, also print why no operator starts.")
final class RegionsCommand extends CtlSubcommand {
  @ArgGroup
  private Choice choice;

  @Option(names = "--from", description = "Go on with a list that was cut, at the place that its last line names.")
  private String from;

  /** One of them. */
  static final class Choice {
    @Option(names = "--id", description = "The region with this id.")
    private Long id;
    @Option(names = "--key", description = "The region of this Redis key of database 0.")
    private String key;
    @Option(names = "--store", description = "Regions with a peer on this store.")
    private Long store;
    @Option(names = "--state",
        description = "down-peer, pending-peer, missing-peer, extra-peer, few-replicas, single-copy, lost-store, "
            + "joint, oversized, large-key, empty or silent.")
    private String state;
    @Option(names = "--hot", description = "The busiest first: read or write.")
    private String hot;

    String query() {
      if (id != null) return "?id=" + id;
      if (key != null) return "?key=" + encoded(key);
      if (store != null) return "?store=" + store;
      if (state != null) return "?state=" + encoded(state);
      return "?hot=" + encoded(hot);
    }
  }

  @Override
  public Integer call() throws InterruptedException {
    String query = choice == null ? "" : choice.query();
    if (from != null) query += (query.isEmpty() ? "?" : "&") + "from=" + encoded(from);
    return showPlacement("regions" + query, RegionsCommand::print);
  }

  private static void print(JsonObject said, PrintWriter out) {
    boolean one = said.containsKey("region");
    Table table = new Table("region", "slots", "start", "end", "version", "leader", "size", "keys", "load", "peers");
    each(one ? new JsonArray().add(said) : said.getJsonArray("regions"), region -> table.row(
        region.getLong("region"), edge(region.getString("slots")), edge(region.getString("start")),
        edge(region.getString("end")),
        region.getLong("version") + "." + region.getLong("confVersion"), "store " + region.getLong("leaderStore"),
        Report.size(region.getLong("bytes")) + (region.getBoolean("oneKey", false) ? " in one key" : ""),
        region.getLong("keys"), Table.rate(region.getLong("load")),
        peers(region.getJsonArray("peers"))));
    table.print(out);
    if (one) {
      out.println();
      said.getJsonArray("explain").forEach(out::println);
      return;
    }
    if (said.getBoolean("more")) {
      out.println();
      out.println("there may be more: " + said.getJsonArray("regions").size() + " are shown at most, of "
          + said.getLong("known"));
      if (said.containsKey("next"))
        out.println("for the next ones, repeat the command with --from " + said.getString("next"));
    }
    if (said.getLong("gaps") > 0) {
      out.println();
      out.println(said.getLong("gaps") + " ranges have not been reported by any leader");
    }
  }

  private static String edge(String text) { return text.isEmpty() ? "-" : text; }

  /** {@code 2@1 4@2 6@3:learner}. */
  private static String peers(JsonArray peers) {
    StringJoiner all = new StringJoiner(" ");
    each(peers, peer -> all.add(peer.getLong("peer") + "@" + peer.getLong("store")
        + (peer.getString("role").equals("voter") ? "" : ":" + peer.getString("role"))
        + (peer.getString("health").equals("good") ? "" : ":" + peer.getString("health"))));
    return all.toString();
  }
}
