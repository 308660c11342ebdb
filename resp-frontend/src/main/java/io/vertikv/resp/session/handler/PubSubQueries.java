package io.vertikv.resp.session.handler;

import io.vertikv.resp.command.Args;
import io.vertikv.resp.pubsub.ChannelKind;
import io.vertikv.resp.pubsub.Channels;
import io.vertikv.resp.reply.CommandError;
import io.vertikv.resp.reply.RespReply;
import io.vertikv.resp.session.Errors;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.resp.type.Glob;
import io.vertikv.store.bytes.Bytes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** PUBSUB: what the cluster's clients have subscribed to; for a cluster client, which asks every node, what this node's have. */
public final class PubSubQueries {
  private static final RespReply HELP = RespReply.array(List.of(
      "PUBSUB <subcommand> [<arg> [value] [opt] ...]. Subcommands are:",
      "CHANNELS [<pattern>]",
      "    Return the currently active channels matching a <pattern> (default: '*').",
      "NUMPAT",
      "    Return number of subscriptions to patterns.",
      "NUMSUB [<channel> ...]",
      "    Return the number of subscribers for the specified channels, excluding",
      "    pattern subscriptions(default: no channels).",
      "SHARDCHANNELS [<pattern>]",
      "    Return the currently active shard level channels matching a <pattern> (default: '*').",
      "SHARDNUMSUB [<shardchannel> ...]",
      "    Return the number of subscribers for the specified shard level channel(s)",
      "HELP",
      "    Print this help.").stream().map(RespReply::simple).toList());

  private PubSubQueries() {}

  public static Map<String, SessionCommand> all() {
    return Map.of(
        "PUBSUB|CHANNELS", (session, args) -> channels(session, args, ChannelKind.CHANNEL),
        "PUBSUB|SHARDCHANNELS", (session, args) -> channels(session, args, ChannelKind.SHARD),
        "PUBSUB|NUMSUB", (session, args) -> subscribers(session, args, ChannelKind.CHANNEL),
        "PUBSUB|SHARDNUMSUB", (session, args) -> subscribers(session, args, ChannelKind.SHARD),
        "PUBSUB|NUMPAT", (session, args) -> RespReply.integer(names(session, ChannelKind.PATTERN).size()),
        "PUBSUB|HELP", (session, args) -> HELP);
  }

  private static boolean countsAll(Session session) {
    return session.frontEnd().clusterClients().countsAllSubscribers(session);
  }

  private static Collection<Bytes> names(Session session, ChannelKind kind) {
    Channels channels = session.frontEnd().channels();
    return countsAll(session) ? channels.namesInCluster(kind) : channels.names(kind);
  }

  private static RespReply channels(Session session, Args args, ChannelKind kind) {
    if (args.count() > 3)
      throw new CommandError("ERR unknown subcommand or wrong number of arguments for '" + Errors.shown(args, 1, 128)
          + "'. Try PUBSUB HELP.");
    Glob pattern = args.count() == 3 ? Glob.of(args.bytes(2)) : null;
    List<RespReply> found = new ArrayList<>();
    for (Bytes name : names(session, kind))
      if (pattern == null || pattern.matches(name.array())) found.add(RespReply.bulk(name.array()));
    return RespReply.array(found);
  }

  private static RespReply subscribers(Session session, Args args, ChannelKind kind) {
    Channels channels = session.frontEnd().channels();
    boolean all = countsAll(session);
    List<RespReply> flat = new ArrayList<>();
    for (int i = 2; i < args.count(); i++) {
      Bytes name = Bytes.of(args.bytes(i));
      flat.add(RespReply.bulk(name.array()));
      flat.add(RespReply.integer(all ? channels.subscribersInCluster(kind, name) : channels.subscribersOf(kind, name)));
    }
    return RespReply.array(flat);
  }
}
