package io.vertikv.transfer.copy;

import io.vertikv.redis.command.Errors;
import io.vertikv.redis.reply.RespReply;
import java.io.IOException;
import java.util.Set;

/** A server has answered with an error; the message is that. */
public final class Refusal extends IOException {
  private static final long serialVersionUID = 1L;
  private static final Set<String> PASSING = Set.of("TRYAGAIN", "BUSY", "UNKNOWN", "LOADING", "LOCKTIMEOUT");

  public Refusal(String text) { super(text); }

  public static RespReply unless(RespReply reply) throws Refusal {
    if (reply instanceof RespReply.Failure(String text)) throw new Refusal(text);
    return reply;
  }

  /** The same request may succeed a moment later. */
  public static boolean isPassing(RespReply reply) {
    return reply instanceof RespReply.Failure(String text) && PASSING.contains(text.split(" ", 2)[0]);
  }

  public boolean isPassing() { return isPassing(RespReply.error(getMessage())); }

  /** The node, or another node of its cluster, is too old for the command. */
  public boolean isUnknownCommand() {
    return getMessage().startsWith("ERR unknown command") || getMessage().startsWith("ERR unknown subcommand")
        || getMessage().equals(Errors.UNKNOWN_TO_SOME.text());
  }

  /** @param code such as TOOOLD */
  public boolean is(String code) { return getMessage().startsWith(code + " "); }
}
