package io.vertikv.tools.ctl;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code vertikv ctl stores}. */
@Command(name = "stores",
    description = "Print the stores with their states and replicas, or drain, remove or label one.")
final class StoresCommand implements Callable<Integer> {
  /** Of 100; less is nothing that anybody need look at. */
  private static final int SLOW_SCORE = 10;
  private static final long PAUSE_MILLIS = 300;

  @ParentCommand
  private CtlCommand ctl;

  @Override
  public Integer call() throws InterruptedException { return PlacementAsk.show(ctl, "stores", StoresCommand::print); }

  private static void print(JsonObject said, PrintWriter out) {
    Table table = new Table("store", "state", "version", "leaders", "load", "regions", "holds", "free", "silent",
        "address",
        "clients",
        "labels");
    PlacementAsk.each(said.getJsonArray("stores"), store -> {
      JsonObject disk = store.getJsonObject("disk", new JsonObject());
      String labels = store.getJsonObject("labels").stream().map(each -> each.getKey() + "=" + each.getValue())
          .collect(Collectors.joining(","));
      table.row(store.getLong("store"), state(store), version(store),
          leaders(store, said), Table.rate(store.getLong("load")), store.getLong("regions"),
          Table.size(store.getLong("bytes")),
          disk.containsKey("available") ? Table.size(disk.getLong("available")) : "",
          store.getLong("silentMillis") / 1000 + " s", store.getString("address"), store.getString("clientAddress"),
          labels);
    });
    table.print(out);
    if (said.containsKey("clusterVersion")) out.println(upgrade(said)); // older programs say nothing of it
  }

  private static String version(JsonObject store) {
    if (!store.containsKey("version")) return "";
    return store.getString("version").isEmpty() ? "older" : store.getString("version");
  }

  private static String upgrade(JsonObject said) {
    String now = "cluster version " + said.getInteger("clusterVersion");
    JsonArray holding = said.getJsonArray("heldBackBy");
    if (holding.isEmpty()) return now;
    String stores = holding.stream().map(Object::toString).collect(Collectors.joining(", "));
    return now + "; it rises when every store runs the new program: waiting for " + stores;
  }

  /** Besides regions, one store leads the placement group. */
  private static String leaders(JsonObject store, JsonObject said) {
    return store.getLong("leaders") + (leadsPlacement(store.getLong("store"), said) ? " + placement" : "");
  }

  private static boolean leadsPlacement(long store, JsonObject said) {
    return said.getLong("placementLeader", 0L) == store;
  }

  private static String state(JsonObject store) {
    StringBuilder state = new StringBuilder(store.getString("state"));
    if (store.getBoolean("draining")) state.append(", drained");
    int broken = store.getInteger("broken", 0);
    if (broken > 0) state.append(", ").append(broken).append(" broken");
    int slow = store.getInteger("slowScore", 1);
    if (slow >= SLOW_SCORE) state.append(", slow (").append(slow).append(')');
    return state.toString();
  }

  @Command(name = "drain",
      description = "Move all leaders off a store, for example before a restart, and wait for that. Its replicas stay.")
  int drain(@Parameters(paramLabel = "STORE") long store) throws InterruptedException {
    return ctl.run(client -> {
      client.reachPlacement("stores/drain?store=" + store);
      awaitDrained(client, store);
      ctl.out().println("done");
    });
  }

  private void awaitDrained(AdminClient client, long store) throws InterruptedException {
    long untilNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(ctl.seconds());
    String last = "";
    while (true) {
      String led = led(client.placement("stores"), store);
      if (led.isEmpty()) return;
      if (!led.equals(last)) ctl.out().println("store " + store + " still leads " + led);
      ctl.out().flush();
      last = led;
      if (System.nanoTime() - untilNanos >= 0)
        throw new CtlFailed("store " + store + " still leads " + led + " after " + ctl.seconds()
            + " s. It stays drained; `vertikv ctl schedulers` shows what blocks evict-leaders");
      Thread.sleep(PAUSE_MILLIS);
    }
  }

  /** What the store leads, in words; empty: nothing. */
  private static String led(JsonObject said, long store) {
    // A placement leader that has just begun has yet to hear who leads what.
    if (said.getBoolean("collecting", false))
      return "an unknown number of regions: the new placement leader is waiting for region reports";
    long regions = said.getJsonArray("stores").stream().map(each -> (JsonObject) each)
        .filter(each -> each.getLong("store") == store).mapToLong(each -> each.getLong("leaders")).sum();
    List<String> led = new ArrayList<>();
    if (regions > 0) led.add(regions + (regions == 1 ? " region" : " regions"));
    if (leadsPlacement(store, said)) led.add("the placement group");
    return String.join(" and ", led);
  }

  @Command(name = "undrain", description = "Let a drained store lead again.")
  int undrain(@Parameters(paramLabel = "STORE") long store) throws InterruptedException {
    return PlacementAsk.change(ctl, "stores/undrain?store=" + store);
  }

  @Command(name = "remove", description = "Move all replicas off a store, then remove the store permanently.")
  int remove(@Parameters(paramLabel = "STORE") long store,
      @Option(names = "--yes", description = "Do it.") boolean yes) throws InterruptedException {
    return PlacementAsk.change(ctl, "stores/remove?store=" + store, yes,
        "store " + store + " loses its replicas, and can never come back once it is removed");
  }

  @Command(name = "keep", description = "Cancel a removal that is in progress.")
  int keep(@Parameters(paramLabel = "STORE") long store) throws InterruptedException {
    return PlacementAsk.change(ctl, "stores/keep?store=" + store);
  }

  @Command(name = "forget", description = "Delete the record of a removed store.")
  int forget(@Parameters(paramLabel = "STORE") long store,
      @Option(names = "--yes", description = "Do it.") boolean yes) throws InterruptedException {
    return PlacementAsk.change(ctl, "stores/forget?store=" + store, yes,
        "the cluster will keep no record that store " + store + " was removed");
  }

  @Command(name = "labels",
      description = "Set the location labels of a store, such as zone=a,rack=7. Without labels, clear them.")
  int labels(@Parameters(index = "0", paramLabel = "STORE") long store,
      @Parameters(index = "1", paramLabel = "NAME=VALUE,...", defaultValue = "") String labels)
      throws InterruptedException {
    return PlacementAsk.change(ctl, "stores/labels?store=" + store + "&labels=" + PlacementAsk.encoded(labels));
  }
}
