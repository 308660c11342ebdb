package io.vertikv.resp.sql;

import io.vertikv.client.Reply;
import io.vertikv.client.VertikvException;
import io.vertikv.redis.command.Args;
import io.vertikv.redis.reply.RespReply;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;

/** Converts between the Java client's commands and replies and those of the front end. Each conversion copies the bytes once. */
final class ClientForms {
  private ClientForms() {}

  static long bytes(List<Buffer> command) {
    long bytes = 0;
    for (Buffer word : command) bytes += word.length();
    return bytes;
  }

  /** The caller has checked the command's {@link #bytes}. */
  static Args args(List<Buffer> command) {
    byte[] words = new byte[Math.toIntExact(bytes(command))];
    int[] bounds = new int[2 * command.size()];
    int at = 0;
    int bound = 0;
    for (Buffer word : command) {
      word.getBytes(0, word.length(), words, at);
      bounds[bound++] = at;
      at += word.length();
      bounds[bound++] = at;
    }
    return new Args(words, bounds, command.size(), 0);
  }

  /** Knows the kinds of replies that raw keys and the commands for SQL have. */
  static Reply reply(RespReply reply) {
    return switch (reply) {
      case RespReply.Bulk(byte[] array, int offset, int length) ->
        new Reply.Text(Buffer.buffer(length).appendBytes(array, offset, length));
      case RespReply.Nil _ -> Reply.NIL;
      case RespReply.Int(long value) -> new Reply.Int(value);
      case RespReply.Simple(String text) -> new Reply.Text(Buffer.buffer(text));
      case RespReply.Failure(String text) -> new Reply.Failure(VertikvException.of(text));
      case RespReply.Array(List<RespReply> items) -> {
        List<Reply> converted = new ArrayList<>(items.size());
        for (RespReply item : items) converted.add(reply(item));
        yield new Reply.Items(converted);
      }
      default -> throw new IllegalArgumentException("SQL cannot take a reply of " + reply.getClass());
    };
  }
}
