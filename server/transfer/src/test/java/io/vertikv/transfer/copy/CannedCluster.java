package io.vertikv.transfer.copy;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.fence.WriteFence;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A {@link CannedServer} that stores checkpoints and a role, and no keys. It answers OK to what it does not know. */
public final class CannedCluster implements CannedServer.Script {
  /** The time of the cluster, which stands still. */
  public static final long NOW_TS = Timestamps.of(100_000, 0);

  public final CannedServer server = new CannedServer(this).on("CONFIG GET", List.of("", "100000000"))
      .on("BEGIN", NOW_TS).on("RETENTION LIST", List.of()).on("RETENTION CREATE", NOW_TS)
      .on("RETENTION TIMELINE", List.of(NOW_TS, TimelinePosition.UNKNOWN)).on("STANDBY NODES", List.of())
      .on("STANDBY USERS", "");
  private final Map<String, String> checkpoints = new ConcurrentHashMap<>();
  private volatile CannedServer.Script windows = _ -> RespReply.EMPTY_ARRAY;
  private String role = "";
  private long version = 1;

  /** @param identity eight hexadecimal digits */
  public CannedCluster(String identity) {
    store("identity", identity);
    store(BackupMarks.CLUSTER, "cluster-" + identity);
  }

  public String checkpoint(String name) { return checkpoints.getOrDefault(name, ""); }

  public void store(String name, String checkpoint) { checkpoints.put(name, checkpoint); }

  public synchronized JsonObject role() { return role.isEmpty() ? new JsonObject() : new JsonObject(role); }

  public synchronized void storeRole(String text) {
    role = text;
    version++;
  }

  /** The script answers each REPLAY that has commands and has moved its checkpoint. */
  public void answerWindows(CannedServer.Script script) {
    windows = script;
  }

  @Override
  public RespReply answer(WriteCommand request) throws IOException {
    return switch (request.name()) {
      case "REPLAY" -> replay(request);
      case "STANDBY" -> standby(request);
      default -> RespReply.OK;
    };
  }

  private RespReply replay(WriteCommand request) throws IOException {
    String stored = checkpoint(request.text(1));
    if (request.words().size() == 2) return RespReply.bulk(stored);
    if (stored.equals(request.text(3))) return RespReply.EMPTY_ARRAY;
    if (!stored.equals(request.text(2))) return RespReply.error(ErrorKind.CHECKPOINT.text("it has moved"));
    store(request.text(1), request.text(3));
    return request.words().size() > 4 ? windows.answer(request) : RespReply.EMPTY_ARRAY;
  }

  private synchronized RespReply standby(WriteCommand request) {
    if (request.text(1).equals("SET")) storeRole(request.text(4));
    return switch (request.text(1)) {
      case "CHECKPOINT" -> RespReply.bulk(checkpoint(request.text(2)));
      case "GET" -> RespReply.array(RespReply.integer(version),
          RespReply.bulk(new WriteFence(role().getLong("writer", WriteFence.CLIENTS), Bytes.utf8(role))
              .writeTo(new ByteWriter()).toByteArray()));
      default -> RespReply.OK;
    };
  }
}
