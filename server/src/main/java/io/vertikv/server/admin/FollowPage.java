package io.vertikv.server.admin;

import io.vertikv.resp.replication.RedisReplication;
import io.vertikv.resp.reply.RespReply;
import io.vertikv.resp.session.Errors;
import io.vertikv.server.replication.ReplicationService;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** /follow on the admin port: the masters that this node follows. POST changes that; the login comes in the body, so that no log has it. */
public final class FollowPage {
  static final String PATH = "/follow";
  static final int BODY_BYTES_MAX = 16 << 10;

  private final ReplicationService replication;
  private final BooleanSupplier understood;

  /** @param understood by all nodes */
  public FollowPage(ReplicationService replication, BooleanSupplier understood) {
    this.replication = replication;
    this.understood = understood;
  }

  JsonObject status() {
    JsonArray masters = new JsonArray();
    for (RedisReplication.MasterLink link : replication.masters())
      masters.add(new JsonObject().put("master", link.host() + ":" + link.port())
          .put("state", link.state().name().toLowerCase(Locale.ROOT))
          .put("offset", link.offset()).put("lagBytes", link.readOffset() - link.offset())
          .put("silentMillis", link.silentMillis())
          .put("problem", link.problem()));
    return new JsonObject().put("masters", masters);
  }

  /**
   * @param order without a master: nobody is to be followed any more
   * @param done  hears OK or an error, on any thread
   */
  void change(JsonObject order, Consumer<RespReply> done) {
    if (!understood.getAsBoolean()) done.accept(RespReply.error(Errors.UNKNOWN_TO_SOME.text()));
    else if (!order.containsKey("master")) replication.stopFollowing(done);
    else
      replication.follow(new ReplicationService.FollowOrder(order.getString("master", ""), order.getString("user", ""),
          order.getString("password", ""),
          Boolean.TRUE.equals(order.getValue("tls")), Boolean.TRUE.equals(order.getValue("cluster"))), done);
  }
}
