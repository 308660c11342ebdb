package io.vertikv.tools.ctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Changes of placement at an admin port that answers with a series of statuses. */
@Tag("slow")
class AdminClientTest {
  private final Vertx vertx = Vertx.vertx();
  private final AtomicInteger requests = new AtomicInteger();

  @AfterEach
  void stop() { vertx.close().await(); }

  private JsonObject change(int... statuses) throws InterruptedException {
    int port = vertx.createHttpServer().requestHandler(request -> {
      int status = statuses[requests.getAndIncrement()];
      request.response().setStatusCode(status).putHeader("content-type", "application/json")
          .end((status == 200 ? JsonObject.of("done", true) : JsonObject.of("error", "status " + status)).encode());
    }).listen(0, "127.0.0.1").await().actualPort();
    return new AdminClient("127.0.0.1:" + port, null, null, null).changePlacement("rules/remove?name=a");
  }

  @Test
  void aChangeIsRepeatedWhileTheLeaderMoves() throws InterruptedException {
    assertTrue(change(503, 503, 200).getBoolean("done"));
    assertEquals(3, requests.get());
  }

  @Test
  void aListIsAskedForAgainUntilANewLeaderHasItsReports() throws InterruptedException {
    int port = vertx.createHttpServer().requestHandler(request -> request.response()
        .end(requests.incrementAndGet() < 3 ? "{\"awaitsReports\":true,\"known\":0}" : "{\"known\":5}"))
        .listen(0, "127.0.0.1").await().actualPort();
    assertEquals(5, new AdminClient("127.0.0.1:" + port, null, null, null).placement("regions").getInteger("known"));
  }

  @Test
  void aRefusalIsNotRepeated() {
    assertTrue(assertThrows(CtlFailed.class, () -> change(409, 200)).getMessage().endsWith("says: status 409"));
  }

  @Test
  void aRefusalOfARepeatedChangeSaysThatItMayHaveBeenMade() {
    String said = assertThrows(CtlFailed.class, () -> change(503, 409)).getMessage();
    assertTrue(said.contains("status 409") && said.endsWith("may have made the change"), said);
  }
}
