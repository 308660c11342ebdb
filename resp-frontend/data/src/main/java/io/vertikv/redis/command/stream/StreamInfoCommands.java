package io.vertikv.redis.command.stream;

import static io.vertikv.redis.command.CommandSpec.Group.STREAM;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.command.Keys;
import io.vertikv.redis.command.Tip;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ReplyFields;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.stream.Idempotency;
import io.vertikv.redis.type.stream.RedisStream;
import io.vertikv.redis.type.stream.StreamConsumer;
import io.vertikv.redis.type.stream.StreamGroup;
import io.vertikv.redis.type.stream.StreamId;
import io.vertikv.redis.type.stream.StreamProducers;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Tx;
import java.util.List;
import java.util.OptionalLong;

/** XINFO: a stream, its groups and their consumers, described. */
final class StreamInfoCommands {
  /** Of each list in the full description. */
  private static final long SHOWN = 10;
  private static final List<String> HELP = List.of(
      "XINFO <subcommand> [<arg> [value] [opt] ...]. Subcommands are:",
      "CONSUMERS <key> <group>",
      "    Describe the consumers of a group.",
      "GROUPS <key>",
      "    Describe the groups of a stream.",
      "STREAM <key> [FULL [COUNT <count>]]",
      "    Describe a stream; FULL adds its entries, groups and consumers.",
      "HELP",
      "    Print this help.");

  static final List<CommandSpec> TABLE = List.of(CommandSpec.session("XINFO", -2).containing(List.of(
      CommandSpec.read("CONSUMERS", 4, Keys.at(2), StreamInfoCommands::consumers).tips(Tip.NONDETERMINISTIC)
          .syntax("key group")
          .doc(STREAM, "5.0.0", "O(N) with N consumers.", "Describes the consumers of a group."),
      CommandSpec.read("GROUPS", 3, Keys.at(2), StreamInfoCommands::groups).syntax("key")
          .doc(STREAM, "5.0.0", "O(N) with N groups.", "Describes the groups of a stream."),
      CommandSpec.read("STREAM", -3, Keys.at(2), StreamInfoCommands::stream).syntax("key [FULL ([COUNT count])]")
          .doc(STREAM, "5.0.0", "O(log N+P) with N entries and P producers; in full, O(N) with N items returned.",
              "Describes a stream."),
      CommandSpec.help(HELP).doc(STREAM, "5.0.0", "O(1)", "Lists the subcommands.")))
      .doc(STREAM, "5.0.0", "Depends on subcommand.", "Commands that describe a stream."));

  private StreamInfoCommands() {}

  private static RespReply consumers(Tx tx, Args args) {
    List<RespReply> all = args.replyItems();
    RedisStream stream = StreamReplies.existing(tx, args.key(2), CommandError.NO_SUCH_KEY);
    StreamReplies.groupOfSubcommand(stream, args).eachConsumer(consumer -> {
      boolean never = consumer.activeMillis() == StreamConsumer.NEVER;
      // The clock may have been set back. A negative time means nothing to a client, and -1 would mean "never".
      all.add(new ReplyFields().put("name", RespReply.bulk(consumer.name())).put("pending", consumer.pendingCount())
          .put("idle", Math.max(0, tx.nowMillis() - consumer.seenMillis()))
          .put("inactive", never ? StreamConsumer.NEVER : Math.max(0, tx.nowMillis() - consumer.activeMillis())).map());
    });
    return RespReply.array(all);
  }

  private static RespReply groups(Tx tx, Args args) {
    RedisStream stream = StreamReplies.existing(tx, args.key(2), CommandError.NO_SUCH_KEY);
    List<RespReply> all = args.replyItems();
    for (StreamGroup group : stream.groups()) {
      ReplyFields fields = new ReplyFields().put("name", RespReply.bulk(group.name()))
          .put("consumers", group.consumerCount())
          .put("pending", group.pendingCount());
      all.add(position(fields, stream, group).map());
    }
    return RespReply.array(all);
  }

  private static ReplyFields position(ReplyFields fields, RedisStream stream, StreamGroup group) {
    OptionalLong lag = stream.lag(group);
    return fields.put("last-delivered-id", StreamReplies.id(group.lastId()))
        .put("entries-read",
            group.entriesRead() == StreamGroup.UNKNOWN ? RespReply.NIL : RespReply.integer(group.entriesRead()))
        .put("lag", lag.isPresent() ? RespReply.integer(lag.getAsLong()) : RespReply.NIL);
  }

  private static RespReply stream(Tx tx, Args args) {
    RedisStream stream = StreamReplies.existing(tx, args.key(2), CommandError.NO_SUCH_KEY);
    long blocks = RedisStream.blocks(stream.size());
    ReplyFields fields = new ReplyFields().put("length", stream.size()).put("radix-tree-keys", blocks)
        .put("radix-tree-nodes", blocks + 1)
        .put("last-generated-id", StreamReplies.id(stream.lastId()))
        .put("max-deleted-entry-id", StreamReplies.id(stream.maxDeletedId()))
        .put("entries-added", stream.entriesAdded()).put("recorded-first-entry-id", StreamReplies.id(stream.firstId()));
    producers(fields, stream.producers());
    if (args.count() == 3) {
      return fields.put("groups", stream.groupCount()).put("first-entry", entry(stream, stream.firstId()))
          .put("last-entry", entry(stream, stream.topId())).map();
    }
    long count = shown(args);
    fields.put("entries",
        RespReply.array(StreamReplies.range(args, stream, StreamId.MIN, StreamId.MAX, Direction.FORWARD, count)));
    List<RespReply> groups = args.replyItems();
    for (StreamGroup group : stream.groups()) groups.add(inFull(args, stream, group, count));
    return fields.put("groups", RespReply.array(groups)).map();
  }

  /** Only where they are used: Redis 8.0 lacks these fields, and a library may refuse those that it does not know. */
  private static void producers(ReplyFields fields, StreamProducers producers) {
    Idempotency idempotency = producers.idempotency();
    if (idempotency.equals(Idempotency.UNUSED)) return;
    fields.put("idmp-duration", idempotency.durationSeconds()).put("idmp-maxsize", idempotency.idsMax())
        .put("pids-tracked", producers.producerCount()).put("iids-tracked", producers.idCount())
        .put("iids-added", idempotency.added()).put("iids-duplicates", idempotency.duplicates());
  }

  private static RespReply entry(RedisStream stream, StreamId id) {
    return stream.size() == 0 ? RespReply.NIL : StreamReplies.entry(stream.get(id));
  }

  private static long shown(Args args) {
    boolean counted = args.count() == 6 && args.is(4, "COUNT");
    if (!args.is(3, "FULL") || args.count() > 4 && !counted) throw Errors.subcommandSyntax(args);
    long count = counted ? args.integer(5) : SHOWN;
    return count < 0 ? SHOWN : count == 0 ? Long.MAX_VALUE : count;
  }

  private static RespReply inFull(Args args, RedisStream stream, StreamGroup group, long count) {
    List<RespReply> consumers = args.replyItems();
    group.eachConsumer(consumer -> consumers.add(new ReplyFields().put("name", RespReply.bulk(consumer.name()))
        .put("seen-time", consumer.seenMillis()).put("active-time", consumer.activeMillis())
        .put("pel-count", consumer.pendingCount())
        .put("pending", pending(args, group, consumer, count)).map()));
    ReplyFields fields = position(new ReplyFields().put("name", RespReply.bulk(group.name())), stream, group)
        .put("pel-count", group.pendingCount());
    if (group.releasedCount() > 0) fields.put("nacked-count", group.releasedCount());
    return fields.put("pending", pending(args, group, null, count)).put("consumers", RespReply.array(consumers)).map();
  }

  /** @param only null: of all consumers, with their names */
  private static RespReply pending(Args args, StreamGroup group, StreamConsumer only, long count) {
    List<RespReply> all = args.replyItems();
    group.eachPending(only, StreamId.MIN, StreamId.MAX, entry -> {
      RespReply id = StreamReplies.id(entry.id());
      RespReply time = RespReply.integer(entry.deliveredMillis());
      RespReply deliveries = RespReply.integer(entry.deliveries());
      all.add(only == null
          ? RespReply.array(id, RespReply.bulk(entry.consumerOrEmpty()), time, deliveries)
          : RespReply.array(id, time, deliveries));
      return all.size() < count;
    });
    return RespReply.array(all);
  }
}
