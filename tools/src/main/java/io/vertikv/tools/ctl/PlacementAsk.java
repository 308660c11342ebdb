package io.vertikv.tools.ctl;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** What the commands about placement have in common: ask, and show as JSON or as tables. */
final class PlacementAsk {
  private PlacementAsk() {}

  static int show(CtlCommand ctl, String page, BiConsumer<JsonObject, PrintWriter> table) throws InterruptedException {
    return ctl.run(client -> {
      JsonObject said = client.placement(page);
      if (ctl.json()) ctl.out().println(said.encodePrettily());
      else table.accept(said, ctl.out());
      if (!ctl.json()) warn(ctl, said);
    });
  }

  static int change(CtlCommand ctl, String page) throws InterruptedException {
    return ctl.run(client -> {
      JsonObject said = client.changePlacement(page);
      ctl.out().println("done");
      warn(ctl, said);
    });
  }

  /** Prints the warnings of an answer to standard error, so that scripts read the same output with or without them. */
  static void warn(CtlCommand ctl, JsonObject said) {
    ctl.out().flush();
    each(said.getJsonArray("warnings", new JsonArray()),
        warning -> ctl.err().println("warning: " + warning.getString("text") + " " + warning.getString("action")));
    ctl.err().flush();
  }

  static void each(JsonArray all, Consumer<JsonObject> row) {
    for (int i = 0; i < all.size(); i++) row.accept(all.getJsonObject(i));
  }

  static String encoded(String value) { return URLEncoder.encode(value, StandardCharsets.UTF_8); }
}
