package io.vertikv.tools.support;

import io.vertikv.server.admin.NodeQuestions;
import io.vertikv.tools.ctl.AdminClient;
import io.vertikv.tools.ctl.CtlFailed;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/** Fills one archive. It connects only to the admin ports that the operator has named; those nodes ask the others. Blocks. */
final class SupportRun {
  private static final int REQUESTS_MAX = 16;
  private static final int REGIONS_PER_PAGE = 500;
  private static final String STORES = "/console/api/stores";
  /** The console's pages keep the last known state when there is no quorum. */
  private static final List<String> PAGES = List.of("/console/api/overview", STORES, "/console/api/regions",
      "/console/api/operators", "/console/api/history", "/console/api/backups", "/placement/config", "/placement/rules",
      "/placement/barriers");
  private static final Pattern FILE_NAME = Pattern.compile("[a-z-]{1,64}\\.[a-z]{1,8}");

  /** A named node that answers. @param current its release has the pages under /support */
  private record Contact(AdminClient client, long store, boolean current) {}

  private final SupportArchive archive;
  private final List<Contact> contacts = new ArrayList<>();
  /** The addresses by store. */
  private final SortedMap<Long, String> stores = new TreeMap<>();
  private final AtomicInteger collected = new AtomicInteger();
  private String cluster;

  SupportRun(SupportArchive archive) { this.archive = archive; }

  /**
   * @return a line that says what was collected
   * @throws CtlFailed if no node answers, or they belong to different clusters
   */
  String collect(List<AdminClient> clients) throws IOException, InterruptedException {
    for (AdminClient client : clients) contact(client);
    if (contacts.isEmpty()) throw new CtlFailed("no archive was written\n" + String.join("\n", archive.missing()));
    completeStores();
    List<Callable<Void>> tasks = new ArrayList<>();
    for (long store : stores.keySet()) tasks.add(() -> addNode(store));
    for (String path : PAGES) tasks.add(() -> addPage(path));
    try (ExecutorService threads = Executors.newFixedThreadPool(REQUESTS_MAX)) {
      for (Future<Void> task : threads.invokeAll(tasks)) task.get();
    } catch (ExecutionException failed) {
      throw new IOException(failed.getCause());
    }
    return collected + " of " + stores.size() + " nodes of the cluster " + cluster;
  }

  private void contact(AdminClient client) throws InterruptedException {
    Optional<JsonObject> support;
    JsonObject said;
    try {
      support = client.find("/support");
      said = support.isPresent() ? support.get() : client.get("/cluster");
      if (!(said.getValue("store") instanceof Number)) throw new CtlFailed("it is not the admin port of a node");
    } catch (CtlFailed failure) {
      archive.miss("the node at " + client.address(), failure.getMessage());
      return;
    }
    String its = said.getString("cluster") + " (" + said.getString("clusterId") + ")";
    if (cluster != null && !cluster.equals(its))
      throw new CtlFailed(
          "--admin names nodes of two clusters, " + cluster + " and " + its + ": write an archive for each");
    cluster = its;
    contacts.add(new Contact(client, said.getLong("store"), support.isPresent()));
    stores.putIfAbsent(said.getLong("store"), client.address());
    for (JsonObject each : NodeQuestions.objects(said, "stores"))
      stores.put(each.getLong("store"), each.getString("address"));
  }

  /** Placement knows which stores were removed, and may know some that the named nodes have not met. */
  private void completeStores() throws InterruptedException {
    for (JsonObject each : NodeQuestions.objects(page(STORES).orElseGet(JsonObject::new), "stores")) {
      long store = each.getLong("store");
      if (!"removed".equals(each.getString("state"))) stores.putIfAbsent(store, each.getString("address"));
      else if (contacts.stream().noneMatch(contact -> contact.store == store)) stores.remove(store);
    }
  }

  private Void addNode(long store) throws IOException, InterruptedException {
    String why = "--admin names only nodes of an older release; name an upgraded one";
    for (Contact contact : contacts.stream().sorted(Comparator.comparing(each -> each.store != store)).toList()) {
      if (!contact.current && contact.store == store) why = "runs an older release";
      if (!contact.current) continue;
      try {
        JsonObject said = contact.client.get("/support/node?store=" + store);
        if (said.containsKey("files")) {
          addFiles("store-" + store + "/", said);
          return null;
        }
        why = said.getString("why");
      } catch (CtlFailed failure) {
        why = failure.getMessage();
      }
    }
    archive.miss("store " + store + " (" + stores.get(store) + ")", why);
    return null;
  }

  private void addFiles(String folder, JsonObject said) throws IOException {
    JsonObject files = said.getJsonObject("files");
    for (String name : files.fieldNames()) {
      if (!FILE_NAME.matcher(name).matches()) throw new IOException("a node has sent a file with an invalid name");
      try (InputStream content = new GZIPInputStream(new ByteArrayInputStream(files.getBinary(name)))) {
        archive.add(folder + name, content);
      }
    }
    said.getJsonObject("missing").forEach(each -> archive.miss(folder + each.getKey(), each.getValue().toString()));
    collected.incrementAndGet();
  }

  private Void addPage(String path) throws IOException, InterruptedException {
    Optional<JsonObject> page = page(path);
    if (page.isPresent()) archive.add(fileOf(path), RedactedPage.of(page.get()).encodePrettily());
    return null;
  }

  private static String fileOf(String path) { return "cluster" + path.substring(path.lastIndexOf('/')) + ".json"; }

  /** From the first node that has it. Empty: it is noted as missing. */
  private Optional<JsonObject> page(String path) throws InterruptedException {
    String why = "";
    for (Contact contact : contacts) {
      try {
        return Optional.of(path.endsWith("/regions") ? regions(contact.client, path) : contact.client.get(path));
      } catch (CtlFailed failure) {
        why = failure.getMessage();
      }
    }
    archive.miss(fileOf(path), why);
    return Optional.empty();
  }

  /** The node lists only a part of a large cluster, so the regions that are not well are then asked for as well. */
  private static JsonObject regions(AdminClient client, String path) throws InterruptedException {
    JsonObject all = allRows(client, path + "?");
    return all.getBoolean("cut", false) ? all.put("unwell", allRows(client, path + "?health=unwell&")) : all;
  }

  private static JsonObject allRows(AdminClient client, String query) throws InterruptedException {
    String from = query + "limit=" + REGIONS_PER_PAGE + "&offset=";
    JsonObject all = client.get(from + 0);
    for (int offset = REGIONS_PER_PAGE; offset < all.getInteger("matching", 0); offset += REGIONS_PER_PAGE)
      all.getJsonArray("regions").addAll(client.get(from + offset).getJsonArray("regions"));
    all.remove("limit");
    return all;
  }
}
