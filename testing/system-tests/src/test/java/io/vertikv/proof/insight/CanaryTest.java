package io.vertikv.proof.insight;

import static io.vertikv.proof.insight.ConsoleData.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.clients.RunningNode;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.run.Shape;
import io.vertikv.proof.wire.WireReply;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Canary writes on a single node with two loops, four regions and a lease. */
@Tag("slow")
@Timeout(300)
class CanaryTest {
  @Test
  void canariesAreCommittedLeaveNoTraceAndShowARegionThatCommitsNothing() throws Exception {
    try (RunningNode node = RunningNode.start(Shape.OPEN.withRegions(4), Map.of());
        RespWire wire = node.connect();
        RespWire busy = node.connect();
        HttpClient http = HttpClient.newHttpClient()) {
      ConsoleData data = new ConsoleData(http, "127.0.0.1:" + node.adminPort(), "default");
      wire.ask("SET", "k", "v");
      WireReply lease = wire.ask("RETENTION", "CREATE", "feed", "600", "CHANGES");
      String since = Long.toString(((WireReply.Number) lease).value());
      List<String> before = traces(wire);
      double index = metric(data, "vertikv_raft_commit_index{group=\"data\"}");

      // The metric may have lacked the entries of the SET and the lease, five at most.
      until(() -> {
        data.page("overview");
        return metric(data, "vertikv_raft_commit_index{group=\"data\"}");
      }, now -> now > index + 5);
      // Not "All is well": the disk of this machine may be nearly full.
      data.await("overview", page -> !page.encode().matches(".*(test write|confirm writes).*"));
      assertEquals(before, traces(wire));
      assertEquals(new WireReply.Items(List.of()), ((WireReply.Items) wire.ask("CHANGES", since)).values().get(1));

      // No heartbeat and no condition shows this fault.
      busy.write(List.of("EVAL", "while true do end", "1", "k"));
      busy.flush();
      JsonObject stuck = data.await("overview", page -> page.getString("summary").equals("Writes do not commit."));
      assertTrue(stuck.encode().contains("has not committed a test write to region"), stuck::encode);
      assertTrue(metric(data, "vertikv_canary_wait_seconds") > 5);
      until(() -> wire.ask("SCRIPT", "KILL"), reply -> !(reply instanceof WireReply.Failure));
      until(() -> metric(data, "vertikv_canary_wait_seconds"), seconds -> seconds == 0);
    }
  }

  private static List<String> traces(RespWire wire) throws IOException {
    String info = ((WireReply.Text) wire.ask("INFO", "all")).value();
    return info.lines()
        .filter(line -> line.matches("(db\\d+|rdb_changes_since_last_save|keyspace_\\w+|cmdstat_set):.*"))
        .toList();
  }

  private static double metric(ConsoleData data, String series) throws IOException, InterruptedException {
    return data.send("GET", "/metrics").body().lines().filter(line -> line.startsWith(series + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(series.length()))).findFirst().orElseThrow();
  }
}
