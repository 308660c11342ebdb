package io.vertikv.server.cluster;

import io.vertikv.store.rpc.ClusterSecret;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Release;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HexFormat;
import java.util.List;

/**
 * A message of the control plane with what its sender says about its own protection. Any program that reaches the discovery ports can
 * publish there, so nodes sign their messages with the cluster secret. Replays do no more harm than the late and duplicated messages
 * that {@link Formation} expects anyway.
 *
 * @param proved the sender knows this node's secret
 */
record SignedMessage(ClusterMessage message, Sender sender, boolean proved) {
  private static final String SENDER = "sender";
  private static final String PROOFS = "proofs";
  private static final HexFormat HEX = HexFormat.of();

  /**
   * @param older       it runs a program that knows no cluster secrets
   * @param ownPassword its clients need a password that other nodes do not learn from it
   */
  record Sender(boolean older, boolean hasSecret, boolean requiresSecret, boolean ownPassword) {
    private static final Sender OLDER = new Sender(true, false, false, false);
  }

  static JsonObject seal(ClusterMessage message, ClusterSecret secret, boolean ownPassword) {
    JsonObject json = MessageJson.write(message).put(SENDER,
        new JsonObject().put("requires-secret", secret.isRequired()).put("password", ownPassword));
    List<byte[]> proofs = secret.proofs(ClusterSecret.Purpose.DISCOVERY, json.toBuffer().getBytes());
    return json.put(PROOFS, new JsonArray(proofs.stream().map(HEX::formatHex).toList()));
  }

  /** @throws IllegalArgumentException for what is no message of this version */
  static SignedMessage open(JsonObject sealed, ClusterSecret secret) {
    ClusterMessage message = MessageJson.read(sealed);
    if (!sealed.containsKey(SENDER)) return new SignedMessage(message, Sender.OLDER, false);
    JsonObject signed = sealed.copy();
    if (!(signed.remove(PROOFS) instanceof JsonArray texts) || texts.size() > ClusterSecret.KEYS_MAX
        || !(signed.getValue(SENDER) instanceof JsonObject sender))
      throw new IllegalArgumentException("its sender or its proofs are malformed");
    List<byte[]> proofs = texts.stream().map(text -> HEX.parseHex(String.valueOf(text))).toList();
    return new SignedMessage(message,
        new Sender(false, !proofs.isEmpty(), flag(sender, "requires-secret"), flag(sender, "password")),
        secret.keyOf(proofs, ClusterSecret.Purpose.DISCOVERY, signed.toBuffer().getBytes()).isPresent());
  }

  private static boolean flag(JsonObject json, String name) { return Boolean.TRUE.equals(json.getValue(name)); }

  /** What is wrong with the secrets of the two nodes, as a sentence without its subject, the sender; null: nothing. */
  String mismatch(ClusterSecret own) {
    if (sender.older) return "runs a release before " + Release.FLOOR.number() + ": " + ClusterVersion.ADVICE;
    if (proved || !own.isRequired() && !sender.requiresSecret) return null;
    String fault = !own.isSet()
        ? "requires a cluster secret, and this node has none"
        : sender.hasSecret ? "has another cluster secret" : "has no cluster secret";
    return fault + ": " + ClusterSecret.ADVICE;
  }
}
