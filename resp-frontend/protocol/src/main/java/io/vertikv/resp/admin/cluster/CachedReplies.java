package io.vertikv.resp.admin.cluster;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.cluster.ClusterMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The replies of CLUSTER that visit every range of slots. Clients repeat these commands every few seconds, so each reply is kept until the
 * map changes. Any thread.
 */
final class CachedReplies {
  private enum Subcommand { INFO, NODES, SHARDS, SLOTS }

  private record Question(Subcommand subcommand, boolean overTls, ClientView view) {}

  private record Cached(ClusterMap map, RespReply reply) {}

  private final Map<Question, Cached> replies = new ConcurrentHashMap<>();

  RespReply info(ClusterMap map) { return reply(new Question(Subcommand.INFO, false, ClientView.ANYBODY), map); }

  RespReply shards(ClusterMap map) { return reply(new Question(Subcommand.SHARDS, false, ClientView.ANYBODY), map); }

  RespReply nodes(ClusterMap map, boolean overTls, ClientView view) {
    return reply(new Question(Subcommand.NODES, overTls, view), map);
  }

  RespReply slots(ClusterMap map, boolean overTls, ClientView view) {
    return reply(new Question(Subcommand.SLOTS, overTls, view), map);
  }

  private RespReply reply(Question question, ClusterMap map) {
    Cached cached = replies.get(question);
    if (cached != null && isCurrent(cached.map, map, question.subcommand)) return cached.reply;
    RespReply reply = switch (question.subcommand) {
      case INFO -> RespReply.verbatim(ClusterText.info(map));
      case NODES -> RespReply.verbatim(ClusterText.nodes(map.shown(), question.overTls, question.view));
      case SHARDS -> ShardReplies.shards(map.shown());
      case SLOTS -> ShardReplies.slots(map.shown(), question.overTls, question.view);
    };
    replies.put(question, new Cached(map, reply));
    return reply;
  }

  /** The nodes' offsets rise with every write, and only SHARDS shows them. */
  private static boolean isCurrent(ClusterMap cached, ClusterMap now, Subcommand subcommand) {
    return cached.equals(now)
        || subcommand != Subcommand.SHARDS && cached.withoutOffsets().equals(now.withoutOffsets());
  }
}
