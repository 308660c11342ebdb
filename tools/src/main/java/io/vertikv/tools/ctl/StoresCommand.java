package io.vertikv.tools.ctl;

import io.vertikv.placement.scheduler.PlacementTask;
import io.vertikv.transfer.load.Report;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vertikv ctl stores}. */
@Command(name = "stores",
    description = "Print the stores with their states and replicas, or drain, remove or label one.")
final class StoresCommand extends CtlSubcommand {
  /** Of 100; less is nothing that anybody need look at. */
  private static final int SLOW_SCORE = 10;
  private static final long PAUSE_MILLIS = 300;
  private static final String STORE = "A store's id, or its store.name.";

  @Override
  public Integer call() throws InterruptedException { return showPlacement("stores", StoresCommand::print); }

  private static void print(JsonObject said, PrintWriter out) {
    Table table = new Table("store", "name", "state", "version", "leaders", "load", "regions", "holds", "free",
        "silent",
        "address",
        "clients",
        "labels");
    each(said.getJsonArray("stores"), store -> {
      JsonObject disk = store.getJsonObject("disk", new JsonObject());
      String labels = store.getJsonObject("labels").stream().map(each -> each.getKey() + "=" + each.getValue())
          .collect(Collectors.joining(","));
      table.row(store.getLong("store"), store.getString("name", ""), state(store), version(store),
          leaders(store, said), Table.rate(store.getLong("load")), store.getLong("regions"),
          Report.size(store.getLong("bytes")),
          disk.containsKey("available") ? Report.size(disk.getLong("available")) : "",
          store.getLong("silentMillis") / 1000 + " s", store.getString("address"), store.getString("clientAddress"),
          labels);
    });
    // Scripts that were written before stores had names count the columns.
    table.dropIfEmpty("name");
    table.print(out);
    if (said.containsKey("layout") && said.getJsonArray("stores").size() > 1)
      out.println(said.getJsonObject("layout").getString("text"));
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
    if (store.getBoolean("gateway", false)) state.append(", gateway");
    if (store.getBoolean("draining")) state.append(", drained");
    int broken = store.getInteger("broken", 0);
    if (broken > 0) state.append(", ").append(broken).append(" broken");
    int slow = store.getInteger("slowScore", 1);
    if (slow >= SLOW_SCORE) state.append(", slow (").append(slow).append(')');
    return state.toString();
  }

  @Command(name = "drain",
      description = "Move all leaders off a store, for example before a restart, and wait for that. Its replicas stay.")
  int drain(@Parameters(paramLabel = "STORE", description = STORE) String store) throws InterruptedException {
    return ctl.run(client -> {
      long id = id(client, store);
      client.reachPlacement("stores/drain?store=" + id);
      await(client, PlacementTask.DRAIN_STORE, page -> {
        String led = led(page, id);
        return led.isEmpty() ? "" : "store " + id + " still leads " + led;
      }, "The store stays drained.");
      ctl.out().println("done");
    });
  }

  /**
   * Waits for a task of placement, and prints its progress and each obstacle that appears.
   *
   * @param remaining from the page of the stores: what is still to happen, in words; empty: nothing
   * @param afterTimeout what a timeout means for the task
   */
  private void await(AdminClient client, PlacementTask task, Function<JsonObject, String> remaining,
      String afterTimeout)
      throws InterruptedException {
    long untilNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(ctl.seconds());
    Set<String> warnedCauses = new TreeSet<>();
    for (String last = "";; Thread.sleep(PAUSE_MILLIS)) {
      JsonObject page = client.placement("stores");
      String now = remaining.apply(page);
      if (now.isEmpty()) return;
      if (!now.equals(last)) ctl.out().println(now);
      ctl.out().flush();
      last = now;
      List<JsonObject> obstacles = obstacles(page, task);
      for (JsonObject obstacle : obstacles) if (warnedCauses.add(obstacle.getString("cause"))) printWarning(obstacle);
      if (System.nanoTime() - untilNanos >= 0)
        throw new CtlFailed(now + " after " + ctl.seconds() + " s. " + afterTimeout + " " + (obstacles.isEmpty()
            ? "`vertikv ctl operators` and `vertikv ctl schedulers` show its progress"
            : obstacles.stream().map(each -> each.getString("text")).collect(Collectors.joining(" "))));
    }
  }

  /** The warnings that name an obstacle to this task, or to all tasks. */
  private static List<JsonObject> obstacles(JsonObject page, PlacementTask task) {
    List<String> tasks = List.of(task.label(), PlacementTask.SCHEDULE.label());
    return page.getJsonArray("warnings", new JsonArray()).stream().map(JsonObject.class::cast)
        .filter(warning -> tasks.contains(warning.getString("task", ""))).toList();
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
  int undrain(@Parameters(paramLabel = "STORE", description = STORE) String store) throws InterruptedException {
    return change("undrain", store, "");
  }

  @Command(name = "remove", description = "Move all replicas off stores, then remove them permanently. Safe to repeat.")
  int remove(@Parameters(paramLabel = "STORE", arity = "1..*", description = STORE) List<String> stores,
      @Option(names = "--yes", description = "Do it.") boolean yes,
      @Option(names = "--wait",
          description = "Wait until they are removed and their nodes may be stopped.") boolean wait,
      @Option(names = "--missing-ok", description = "Skip ids and names that no store has.") boolean missingOk)
      throws InterruptedException {
    return ctl.run(client -> {
      confirm(yes,
          "store " + String.join(", ", stores) + " loses its replicas, and can never come back once it is removed");
      Set<Long> leaving = beginRemoval(client, stores, missingOk);
      if (wait)
        await(client, PlacementTask.REMOVE_STORE, page -> notRemoved(KnownStores.of(page), leaving),
            "The removal continues.");
      ctl.out().println("done");
    });
  }

  /** All are marked before any is waited for, so that no replica moves from one of them to another. */
  private Set<Long> beginRemoval(AdminClient client, List<String> stores, boolean missingOk)
      throws InterruptedException {
    KnownStores known = known(client);
    Set<Long> leaving = new TreeSet<>();
    for (String store : stores) {
      List<JsonObject> found = known.matching(store);
      if (found.isEmpty() && !missingOk) throw KnownStores.missing(store);
      found.stream().filter(each -> !KnownStores.isRemoved(each)).forEach(each -> leaving.add(each.getLong("store")));
    }
    for (long store : leaving) {
      if (!KnownStores.stays(known.matching(Long.toString(store)).getFirst())) continue;
      warn(client.reachPlacement("stores/remove?store=" + store));
      if (leaving.size() > 1) ctl.out().println("store " + store + " is being removed");
    }
    return leaving;
  }

  /** Empty: all are removed. */
  private static String notRemoved(KnownStores known, Set<Long> leaving) {
    List<String> left = new ArrayList<>();
    for (JsonObject store : known.all()) {
      long id = store.getLong("store");
      if (!leaving.contains(id) || KnownStores.isRemoved(store)) continue;
      if (KnownStores.stays(store)) throw new CtlFailed("the removal of store " + id + " was cancelled");
      left.add("store " + id + " is not removed yet (regions: " + store.getLong("regions") + ")");
    }
    return String.join(", ", left);
  }

  @Command(name = "keep", description = "Cancel a removal that is in progress.")
  int keep(@Parameters(paramLabel = "STORE", description = STORE) String store) throws InterruptedException {
    return change("keep", store, "");
  }

  @Command(name = "forget", description = "Delete the record of a removed store, or of a gateway that has stopped.")
  int forget(@Parameters(paramLabel = "STORE", description = STORE) String store,
      @Option(names = "--yes", description = "Do it.") boolean yes) throws InterruptedException {
    return ctl.run(client -> {
      confirm(yes, "the cluster will keep no record that store " + store + " was removed");
      change(client, "forget", store, "");
    });
  }

  @Command(name = "labels",
      description = "Set the location labels of a store, such as zone=a,rack=7. Without labels, clear them.")
  int labels(@Parameters(index = "0", paramLabel = "STORE", description = STORE) String store,
      @Parameters(index = "1", paramLabel = "NAME=VALUE,...", defaultValue = "") String labels)
      throws InterruptedException {
    return change("labels", store, "&labels=" + encoded(labels));
  }

  /** For what cannot be taken back. */
  private static void confirm(boolean yes, String consequence) {
    if (!yes) throw new CtlFailed(consequence + ": repeat the command with --yes if this is what you want");
  }

  private int change(String action, String store, String parameters) throws InterruptedException {
    return ctl.run(client -> change(client, action, store, parameters));
  }

  private void change(AdminClient client, String action, String store, String parameters) throws InterruptedException {
    client.changePlacement("stores/" + action + "?store=" + id(client, store) + parameters);
    ctl.out().println("done");
  }

  /** An id needs no look-up, and so no permission to read. */
  private static long id(AdminClient client, String store) throws InterruptedException {
    return store.matches("[0-9]{1,18}") ? Long.parseLong(store) : known(client).id(store);
  }

  private static KnownStores known(AdminClient client) throws InterruptedException {
    return KnownStores.of(client.placement("stores"));
  }
}
