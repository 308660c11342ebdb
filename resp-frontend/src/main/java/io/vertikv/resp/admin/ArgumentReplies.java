package io.vertikv.resp.admin;

import io.vertikv.redis.command.Argument;
import io.vertikv.redis.command.Argument.Type;
import io.vertikv.redis.reply.RespReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The arguments of one command as COMMAND DOCS lays them out. */
final class ArgumentReplies {
  /** Keys are numbered in the order of the key specifications. */
  private int keys;

  private ArgumentReplies() {}

  static RespReply of(List<Argument> arguments) { return new ArgumentReplies().all(arguments); }

  private RespReply all(List<Argument> arguments) {
    return RespReply.array(arguments.stream().map(this::one).toList());
  }

  private RespReply one(Argument argument) {
    List<RespReply> flat = new ArrayList<>();
    put(flat, "name", RespReply.bulk(argument.name()));
    put(flat, "type", RespReply.bulk(argument.type().name().toLowerCase(Locale.ROOT).replace('_', '-')));
    boolean group = argument.type() == Type.ONEOF || argument.type() == Type.BLOCK;
    if (!group) put(flat, "display_text", RespReply.bulk(argument.name()));
    if (argument.type() == Type.KEY) put(flat, "key_spec_index", RespReply.integer(keys++));
    if (!argument.token().isEmpty()) put(flat, "token", RespReply.bulk(argument.token()));
    List<RespReply> flags = flags(argument);
    if (!flags.isEmpty()) put(flat, "flags", RespReply.set(flags));
    if (group) put(flat, "arguments", all(argument.arguments()));
    return RespReply.map(flat);
  }

  private static List<RespReply> flags(Argument argument) {
    List<RespReply> flags = new ArrayList<>();
    if (argument.optional()) flags.add(RespReply.simple("optional"));
    if (argument.multiple()) flags.add(RespReply.simple("multiple"));
    if (argument.repeatsToken()) flags.add(RespReply.simple("multiple_token"));
    return flags;
  }

  private static void put(List<RespReply> flat, String name, RespReply value) {
    flat.add(RespReply.bulk(name));
    flat.add(value);
  }
}
