package io.vertikv.transfer.standby;

import io.vertikv.resp.replication.RedisReplication;
import io.vertikv.resp.session.FrontLoop;
import io.vertikv.transfer.copy.BareFrontEnds;
import io.vertikv.transfer.copy.CannedCluster;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;

/** A standby that has all commits of its idle primary. Both are {@link CannedCluster}s, in the time of a {@link ManualRuntime}. */
abstract class CannedPairFixture {
  static final long TS = CannedCluster.NOW_TS;
  static final long TOKEN = 7;

  final CannedCluster own = new CannedCluster("cccccccc");
  final CannedCluster primary = new CannedCluster("aaaaaaaa");
  final ManualRuntime runtime = new ManualRuntime(server -> switch (server.host()) {
    case "primary" -> primary.server.open();
    case "standby" -> own.server.open();
    default -> throw new IOException(server + " cannot be reached");
  });
  FrontLoop loop = BareFrontEnds.idle(_ -> true, RedisReplication.NONE);
  final StandbyNode node = new StandbyNode(1, own.server.in(runtime), () -> loop, null, null, () -> 1);

  @BeforeEach
  void follow() {
    own.storeRole(JsonObject.of("phase", "FOLLOWING", "writer", TOKEN, "owner", 1, "peer", "cluster-aaaaaaaa",
        "addresses", "primary:1").encode());
    own.store(FeedPosition.NAME, TS + "+0");
    own.server.on("JOB STATUS", "{}");
    primary.server.answering("CHANGES", CannedPairFixture::noChanges);
  }

  static Object noChanges(String request) {
    return List.of(Long.parseLong(request.split(" ", -1)[1]) + 1, List.of());
  }

  static void changeRole(CannedCluster cluster, JsonObject fields) {
    cluster.storeRole(cluster.role().mergeIn(fields).encode());
  }
}
