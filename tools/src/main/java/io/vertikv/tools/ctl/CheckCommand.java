package io.vertikv.tools.ctl;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vertikv ctl check}. */
@Command(name = "check", description = "Read all replicas from disk and compare them; replace one that is damaged or "
    + "differs. Exits with 1 unless all are equal. --seconds applies to each region.")
final class CheckCommand extends CtlSubcommand {
  /** Each pass takes the regions that the last one could not check, or that have split or merged since. */
  private static final int PASSES_MAX = 3;
  private static final long POLL_MILLIS = 50;
  private static final long PASS_PAUSE_MILLIS = 1000;
  private static final long TICKETS = 1L << 53;
  private static final String EQUAL = "equal";
  private static final String NOT_CHECKED = "not-checked";
  private static final String CHANGED = "it has split, merged or moved during the check";

  @Option(names = "--region", paramLabel = "ID", description = "Only this region.")
  private Long region;

  /** @param region 0: no leader has reported this range. Its bounds are in hex; an empty end is that of all keys */
  private record Part(long region, long version, String start, String end) {
    static Part of(JsonObject region) {
      return new Part(region.getLong("region"), region.getLong("version"), region.getString("start"),
          region.getString("end"));
    }

    String name() { return region == 0 ? "range [" + start + ", " + end + ")" : "region " + region; }
  }

  @Override
  public Integer call() throws InterruptedException {
    return ctl.run(client -> {
      Map<Part, JsonObject> results = checkAll(client);
      JsonArray rows = new JsonArray();
      results.forEach((part, result) -> rows
          .add(JsonObject.of("region", part.region, "start", part.start, "end", part.end).mergeIn(result)));
      show(JsonObject.of("regions", rows), CheckCommand::print);
      String failed = results.entrySet().stream().filter(each -> !is(EQUAL, each.getValue()))
          .map(each -> each.getKey().name() + ": " + each.getValue().getString("result"))
          .collect(Collectors.joining(", "));
      if (!failed.isEmpty()) throw new CtlFailed(failed);
    });
  }

  /** Each page is checked before the next one is read, because a list of all regions would be hours old at its end. */
  private Map<Part, JsonObject> checkAll(AdminClient client) throws InterruptedException {
    Map<Part, JsonObject> results = new LinkedHashMap<>();
    for (int pass = 0;; pass++) {
      Set<Part> listed = new HashSet<>();
      boolean hasChecked = false;
      String from = "";
      do {
        List<Part> page = page(client, from);
        for (Part part : page) {
          if (!listed.add(part) || results.containsKey(part) && !is(NOT_CHECKED, results.get(part))) continue;
          if (pass == PASSES_MAX) {
            results.putIfAbsent(part, notChecked(CHANGED));
            continue;
          }
          if (pass > 0 && !hasChecked) Thread.sleep(PASS_PAUSE_MILLIS);
          hasChecked = true;
          results.put(part, check(client, part));
        }
        from = page.getLast().end;
      } while (region == null && !from.isEmpty());
      results.entrySet().removeIf(each -> !listed.contains(each.getKey()) && !isFinding(each.getValue()));
      if (!hasChecked) return results;
    }
  }

  /** The region that was asked for, or else parts without a gap that begin with the key's. Never empty. */
  private List<Part> page(AdminClient client, String from) throws InterruptedException {
    if (region != null) return List.of(Part.of(client.placement("regions?id=" + region)));
    JsonArray rows = client.placement("regions?from=" + from).getJsonArray("regions");
    if (rows.isEmpty()) return List.of(new Part(0, 0, from, ""));
    List<Part> parts = new ArrayList<>();
    String next = from;
    for (int i = 0; i < rows.size(); i++) {
      Part part = Part.of(rows.getJsonObject(i));
      if (part.start.compareTo(next) > 0) parts.add(new Part(0, 0, next, part.start));
      parts.add(part);
      next = part.end;
    }
    return parts;
  }

  private JsonObject check(AdminClient client, Part part) throws InterruptedException {
    if (part.region == 0) return notChecked("no leader has reported this range");
    long ticket = ThreadLocalRandom.current().nextLong(TICKETS);
    long beganNanos = System.nanoTime();
    while (true) {
      JsonObject said = client.post("/check?region=" + part.region + "&ticket=" + ticket);
      // Placement may not know of a split yet, and the keys that have split off were not read.
      if (is(EQUAL, said) && said.getLong("version") != part.version) return notChecked(CHANGED);
      if (!is("running", said)) return said;
      if (System.nanoTime() - beganNanos > TimeUnit.SECONDS.toNanos(ctl.seconds()))
        return notChecked("not finished after " + ctl.seconds() + " s; raise --seconds or check.rate");
      Thread.sleep(POLL_MILLIS);
    }
  }

  private static boolean is(String result, JsonObject said) { return result.equals(said.getString("result")); }

  private static boolean isFinding(JsonObject said) { return !is(EQUAL, said) && !is(NOT_CHECKED, said); }

  private static JsonObject notChecked(String why) { return JsonObject.of("result", NOT_CHECKED, "detail", why); }

  private static void print(JsonObject said, PrintWriter out) {
    Table table = new Table("region", "result", "detail");
    each(said.getJsonArray("regions"),
        row -> table.row(row.getLong("region"), row.getString("result"), row.getString("detail")));
    table.print(out);
  }
}
