package io.vertikv.server.insight;

import io.vertikv.server.admin.NodeQuestions;
import io.vertikv.server.admin.PlacementQuestion;
import io.vertikv.store.loop.Loop;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Consumer;

/**
 * This node's copy of what the placement leader knows. It is refreshed often while a console is open, and seldom otherwise, so
 * that a console that is opened after the quorum was lost has something to show. Only for the home loop.
 *
 * <p>Of a small cluster the copy has all regions. Of a large one it has placement's totals, and the regions that a page has selected.
 */
final class PlacementCopy {
  static final long FRESH_MILLIS = 1_000;
  /** Regions are fetched in pages that keep the loops on both sides for a millisecond or two. */
  static final int REGIONS_PER_PAGE = 250;
  static final int OPERATORS_MAX = 100;
  /** A cluster with more regions is large. */
  static final int SMALL_REGIONS_MAX = 1_000;
  /** The most regions of one selection, about 4 MB. */
  static final int REGIONS_MAX = 10_000;
  private static final int SELECTIONS_MAX = 4;
  /** With more regions, all waits are longer in proportion. */
  private static final int REGIONS_PER_SECOND = 500;
  private static final long UNWATCHED_MILLIS = 30_000;
  private static final List<String> ACTIVITY_PAGES = List.of("operators", "schedulers", "config");

  /** Reads a page of /placement/, and answers on the loop. */
  @FunctionalInterface
  interface Leader {
    void look(String page, Map<String, String> parameters, long patienceMillis,
        Consumer<PlacementQuestion.Answer> then);
  }

  /**
   * @param complete placement knows the regions of all keys, and the rows or the totals cover them
   * @param totals null unless the cluster is large
   * @param cut the selection has more regions than the rows
   * @param next the value of {@code from} for those regions; null if there are none, or no way to get them
   */
  record Regions(List<RegionRow> rows, boolean complete, RegionTotals totals, boolean cut, String next) {}

  /** @param activity the pages operators, schedulers, config and rules in one object */
  record Readings(LastKnown.Reading<JsonObject> stores, LastKnown.Reading<Regions> regions,
      LastKnown.Reading<JsonObject> activity) {}

  private final Loop loop;
  private final Leader leader;
  private final LastKnown<JsonObject> stores;
  private final LastKnown<Regions> regions;
  private final LastKnown<JsonObject> activity;
  private final LastKnown<JsonObject> rules;
  /** By the parameters for /placement/regions, the least recently used first. */
  private final SequencedMap<Map<String, String>, LastKnown<Regions>> selections = new LinkedHashMap<>();

  PlacementCopy(Loop loop, Leader leader) {
    this.loop = loop;
    this.leader = leader;
    stores = new LastKnown<>(loop, (found, failed) -> look("stores", Map.of(), found, failed));
    regions = new LastKnown<>(loop, this::fetchAll);
    rules = new LastKnown<>(loop, (found, failed) -> look("rules", Map.of(), found, failed));
    activity = new LastKnown<>(loop, (found, failed) -> fetchActivity(0, new JsonObject(), found, failed));
  }

  private void fetchActivity(int page, JsonObject sum, Consumer<JsonObject> found, Consumer<String> failed) {
    if (page == ACTIVITY_PAGES.size()) addRules(sum, found);
    else
      look(ACTIVITY_PAGES.get(page), Map.of("limit", Integer.toString(OPERATORS_MAX)),
          more -> fetchActivity(page + 1, sum.mergeIn(more), found, failed), failed);
  }

  /** A leader of an early release lacks this page, and the rest is still shown. */
  private void addRules(JsonObject sum, Consumer<JsonObject> found) {
    rules.get(FRESH_MILLIS * slowdown(regions),
        told -> found.accept(told.value() == null ? sum : sum.mergeIn(told.value())));
  }

  private void look(String page, Map<String, String> parameters, Consumer<JsonObject> found, Consumer<String> failed) {
    leader.look(page, parameters, NodeQuestions.PATIENCE_MILLIS, answer -> {
      if (answer.status() == 200) found.accept(answer.body());
      // The reason changes with every store that is tried.
      else if (answer.status() == 503) failed.accept("no placement leader answers");
      else failed.accept(answer.body().getString("error", "status " + answer.status()));
    });
  }

  private void fetchAll(Consumer<Regions> found, Consumer<String> failed) {
    Regions known = regions.reading().value();
    boolean wasLarge = known != null && known.totals != null;
    lookAtRegions(Map.of(), "", wasLarge ? 1 : REGIONS_PER_PAGE, page -> {
      if (page.containsKey("totals") && page.getInteger("known") > SMALL_REGIONS_MAX)
        found.accept(new Regions(List.of(), page.getInteger("gaps") == 0, RegionTotals.of(page), false, null));
      else new Fetch(Map.of(), false, found, failed).add(page, "");
    }, failed);
  }

  private void fetchSelected(Map<String, String> selection, Consumer<Regions> found, Consumer<String> failed) {
    new Fetch(selection, true, found, failed).next(selection.getOrDefault("from", ""));
  }

  private void lookAtRegions(Map<String, String> selection, String from, int limit, Consumer<JsonObject> found,
      Consumer<String> failed) {
    Map<String, String> parameters = new HashMap<>(selection);
    parameters.putAll(Map.of("from", from, "limit", Integer.toString(limit)));
    look("regions", parameters, found, failed);
  }

  /** Collects the pages of one list of regions, up to {@link #REGIONS_MAX} rows. */
  private final class Fetch {
    private final Map<String, String> selection;
    private final boolean large;
    private final Consumer<Regions> found;
    private final Consumer<String> failed;
    private final Map<Long, RegionRow> rows = new LinkedHashMap<>();

    Fetch(Map<String, String> selection, boolean large, Consumer<Regions> found, Consumer<String> failed) {
      this.selection = selection;
      this.large = large;
      this.found = found;
      this.failed = failed;
    }

    void next(String from) { lookAtRegions(selection, from, REGIONS_PER_PAGE, page -> add(page, from), failed); }

    void add(JsonObject page, String from) {
      List<JsonObject> some = NodeQuestions.objects(page, "regions");
      some.stream().map(RegionRow::of).forEach(row -> rows.put(row.id(), row));
      String end = some.isEmpty() ? "" : some.getLast().getString("end");
      // An older leader does not say where its list goes on. Keys in hexadecimal digits compare as their bytes do.
      String next = page.containsKey("totals") ? page.getString("next") : end.compareTo(from) > 0 ? end : null;
      if (next != null && rows.size() < REGIONS_MAX) {
        loop.executeAfterIo(() -> next(next));
        return;
      }
      boolean complete = page.getInteger("gaps") == 0 && (large || !some.isEmpty() && end.isEmpty());
      found.accept(new Regions(List.copyOf(rows.values()), complete, large ? RegionTotals.of(page) : null,
          page.getBoolean("more", false), large ? next : null));
    }
  }

  /** Call it regularly, whether or not a console is open. */
  void keepRecent() {
    selections.values().removeIf(each -> each.reading().ageMillis() > 2 * UNWATCHED_MILLIS);
    Regions known = regions.reading().value();
    boolean settled = known != null && known.complete && !stores.reading().isStale();
    long millis = settled ? UNWATCHED_MILLIS : FRESH_MILLIS;
    stores.refresh(millis);
    activity.refresh(millis);
    regions
        .refresh(
            (known != null && known.rows.size() >= REGIONS_PER_SECOND ? UNWATCHED_MILLIS : millis) * slowdown(regions));
  }

  private static int slowdown(LastKnown<Regions> some) {
    Regions known = some.reading().value();
    return known == null ? 1 : 1 + known.rows.size() / REGIONS_PER_SECOND;
  }

  void stores(Consumer<LastKnown.Reading<JsonObject>> then) { stores.get(FRESH_MILLIS, then); }

  /** If the leader does not tell the stores, the rest is not waited for. */
  void all(Consumer<Readings> then) {
    stores(ofStores -> {
      if (ofStores.isStale()) {
        then.accept(new Readings(ofStores, stale(regions, ofStores.problem()), stale(activity, ofStores.problem())));
        return;
      }
      activity.get(FRESH_MILLIS, ofActivity -> regions.get(FRESH_MILLIS * slowdown(regions),
          ofRegions -> then.accept(new Readings(ofStores, ofRegions, ofActivity))));
    });
  }

  /** All readings. In a large cluster they have only the regions that these parameters of /placement/regions select. */
  void all(Map<String, String> selection, Consumer<Readings> then) {
    all(told -> {
      Regions known = told.regions.value();
      if (known == null || known.totals == null) {
        then.accept(told);
        return;
      }
      LastKnown<Regions> selected = selected(selection);
      Consumer<LastKnown.Reading<Regions>> answer = some -> then.accept(new Readings(told.stores,
          some.value() != null ? some : new LastKnown.Reading<>(known, told.regions.ageMillis(), some.problem()),
          told.activity));
      if (told.stores.isStale()) answer.accept(stale(selected, told.stores.problem()));
      else selected.get(FRESH_MILLIS * slowdown(selected), answer);
    });
  }

  private LastKnown<Regions> selected(Map<String, String> selection) {
    LastKnown<Regions> known = selections.get(selection);
    if (known == null) known = new LastKnown<>(loop, (found, failed) -> fetchSelected(selection, found, failed));
    selections.putLast(selection, known);
    if (selections.size() > SELECTIONS_MAX) selections.pollFirstEntry();
    return known;
  }

  private static <T> LastKnown.Reading<T> stale(LastKnown<T> known, String problem) {
    return new LastKnown.Reading<>(known.reading().value(), known.reading().ageMillis(), problem);
  }
}
