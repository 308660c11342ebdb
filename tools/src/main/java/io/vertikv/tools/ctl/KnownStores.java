package io.vertikv.tools.ctl;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Collectors;

/** The stores on record, as {@code /placement/stores} lists them, found by id or by name. */
record KnownStores(List<JsonObject> all) {
  static KnownStores of(JsonObject page) {
    return new KnownStores(page.getJsonArray("stores").stream().map(JsonObject.class::cast).toList());
  }

  /** A name also finds the stores that were replaced under it. Throws {@link CtlFailed} if several stores that stay have it. */
  List<JsonObject> matching(String store) {
    List<JsonObject> found = all.stream().filter(each -> store.equals(each.getLong("store").toString())
        || !store.isEmpty() && store.equals(each.getString("name"))).toList();
    List<JsonObject> staying = found.stream().filter(KnownStores::stays).toList();
    if (staying.size() > 1)
      throw new CtlFailed("the stores " + staying.stream().map(each -> each.getLong("store").toString())
          .collect(Collectors.joining(", ")) + " have the name " + store + ": give the id");
    return found;
  }

  /** Of a name: the store that has it, or else the last one that had it. */
  long id(String store) {
    List<JsonObject> found = matching(store);
    if (found.isEmpty()) throw missing(store);
    return found.stream().filter(KnownStores::stays).findFirst().orElse(found.getLast()).getLong("store");
  }

  static CtlFailed missing(String store) {
    return new CtlFailed("no store " + store + "; `vertikv ctl stores` lists the ids and names");
  }

  static boolean stays(JsonObject store) { return !isRemoved(store) && !store.getString("state").equals("removing"); }

  static boolean isRemoved(JsonObject store) { return store.getString("state").equals("removed"); }
}
