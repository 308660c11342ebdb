package io.vertikv.tools.ctl;

import io.vertikv.server.admin.NodeQuestions;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vertikv ctl members}. A node of an older release ignores the options, and tells only what it knows itself. */
@Command(name = "members",
    description = "Print the stores with their leaders and followers, and how far each replica is.")
final class MembersCommand extends CtlSubcommand {
  @Option(names = "--limit", defaultValue = "100", paramLabel = "N",
      description = "Show at most so many groups, those that are worst off: up to 1000, by default ${DEFAULT-VALUE}.")
  private int limit;

  @Option(names = "--group", paramLabel = "ID",
      description = "Show only this group. A region's group has the region's id.")
  private Long group;

  @Override
  public Integer call() throws InterruptedException {
    return ctl.run(client -> {
      JsonObject status = client.get("/cluster?replicas=all&limit=" + limit + (group == null ? "" : "&group=" + group));
      if (group != null && NodeQuestions.objects(status, "groups").isEmpty())
        throw new CtlFailed("no node that answered has a replica of group " + group);
      show(status, MembersCommand::print);
    });
  }

  private static void print(JsonObject status, PrintWriter out) {
    out.printf("cluster %s (%s), as store %d sees it%n%n", status.getString("cluster"), status.getString("clusterId"),
        status.getLong("store"));
    line(out, "%-8s %-28s %-10s %-9s %-7s %-8s %s", "store", "address", "connected", "replicas", "leads", "lagging",
        "behind");
    for (JsonObject store : NodeQuestions.objects(status, "stores"))
      line(out, "%-8s %-28s %-10s %-9s %-7s %-8s %s", store.getLong("store"), store.getString("address"),
          yesOrNo(store.getBoolean("connected")), store.getLong("replicas"), store.getLong("leads"),
          store.getLong("lagging"),
          store.getLong("behindMax"));
    for (JsonObject store : NodeQuestions.objects(status, "stores")) {
      if (store.containsKey("catchUp"))
        out.println("store " + store.getLong("store") + " lacks " + store.getString("catchUp"));
    }
    NodeQuestions.objects(status, "groups").forEach(each -> printGroup(each, out));
    List<JsonObject> missing = NodeQuestions.objects(status, "missing");
    if (status.getBoolean("more", false) || !missing.isEmpty()) out.println();
    if (status.getBoolean("more", false))
      out.println("There are more groups; these are the worst off. Use --limit or --group to see others.");
    for (JsonObject store : missing) out.println("store " + store.getLong("store") + " " + store.getString("why"));
  }

  private static void printGroup(JsonObject group, PrintWriter out) {
    long leader = group.getLong("leaderStore");
    out.printf("%n%s (group %d): term %d, committed %d, %s%n", group.getString("name"), group.getLong("group"),
        group.getLong("term"), group.getLong("commitIndex"), leader == 0 ? "no leader" : "led by store " + leader);
    line(out, "  %-8s %-8s %-8s %-12s %-8s %-8s %s", "peer", "store", "votes", "has", "answers", "behind", "applied");
    for (JsonObject member : NodeQuestions.objects(group, "members"))
      line(out, "  %-8s %-8s %-8s %-12s %-8s %-8s %s", member.getLong("peer"), member.getLong("store"),
          member.getBoolean("votes") ? "yes" : "learner", member.getLong("matchedIndex"),
          yesOrNo(member.getBoolean("answers")),
          member.getLong("behind"), member.getLong("appliedIndex"));
  }

  /** A figure that is not known is left blank. */
  private static void line(PrintWriter out, String format, Object... cells) {
    out.println(
        String.format(format, Stream.of(cells).map(cell -> Objects.toString(cell, "")).toArray()).stripTrailing());
  }

  private static String yesOrNo(Boolean answer) { return answer == null ? null : answer ? "yes" : "no"; }
}
