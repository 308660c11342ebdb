package io.vertikv.tools.ctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** {@code ctl check} at an admin port that lists two regions a page, and finds all equal. Region i + 1 begins at the key i. */
@Tag("slow")
class CheckCommandTest {
  private final Vertx vertx = Vertx.vertx();
  /** "L" for a list, and "c" for a check. */
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final StringWriter said = new StringWriter();

  @AfterEach
  void stop() { vertx.close().await(); }

  @ParameterizedTest
  @ValueSource(ints = {2, 20})
  void aPageIsCheckedBeforeTheNextIsListed(int regions) {
    assertEquals(0, check(regions, _ -> true), said::toString);
    assertEquals("Lcc".repeat(regions / 2) + "L".repeat(regions / 2), String.join("", requests));
  }

  @Test
  void aRangeBetweenTwoPagesThatNobodyReportsFailsTheCheck() {
    assertEquals(1, check(6, i -> i != 2));
    assertTrue(said.toString().contains("range [02, 03): not-checked"), said::toString);
    assertEquals(5, requests.stream().filter("c"::equals).count());
  }

  private int check(int regions, IntPredicate reported) {
    int port = vertx.createHttpServer()
        .requestHandler(request -> request.response().end(answer(request, regions, reported).encode()))
        .listen(0, "127.0.0.1").await().actualPort();
    PrintWriter out = new PrintWriter(said, true);
    return new CommandLine(new CtlCommand()).setOut(out).setErr(out).execute("check", "--admin", "127.0.0.1:" + port);
  }

  private JsonObject answer(HttpServerRequest request, int regions, IntPredicate reported) {
    boolean checks = request.path().equals("/check");
    requests.add(checks ? "c" : "L");
    if (checks) return JsonObject.of("result", "equal", "detail", "", "version", 1);
    JsonArray rows = new JsonArray();
    for (int i = HexFormat.fromHexDigits(request.getParam("from")); i < regions && rows.size() < 2; i++) {
      if (reported.test(i))
        rows.add(JsonObject.of("region", i + 1, "version", 1, "start", edge(i, regions), "end", edge(i + 1, regions)));
    }
    return JsonObject.of("regions", rows);
  }

  private static String edge(int i, int regions) {
    return i % regions == 0 ? "" : HexFormat.of().toHexDigits((byte) i);
  }
}
