package io.vertikv.resp.eval;

import io.vertikv.resp.lua.LuaStack;
import io.vertikv.resp.lua.LuaStack.Type;
import io.vertikv.resp.reply.CommandError;
import io.vertikv.resp.reply.RespReply;
import io.vertikv.resp.type.Numbers;
import java.util.ArrayList;
import java.util.List;

/** Replies as a script sees them, and what it returns as a reply: Redis' conversions (script_lua.c), for both protocols. */
final class LuaReplies {
  /** Replies nest in blocks and records too, which are bounded. */
  private static final int DEPTH_MAX = 56;
  /** A table may be in itself, more than once. */
  private static final long REPLY_BYTES_MAX = 64L << 20;
  private static final int ITEM_BYTES = 32;
  private static final CommandError TOO_DEEP = new CommandError("ERR reached lua stack limit");
  private static final CommandError TOO_LONG = new CommandError("ERR the script returned more than 64 MiB");

  private LuaReplies() {}

  /** @param resp protocol that the script has chosen */
  static void push(LuaStack stack, RespReply reply, int resp) {
    switch (reply) {
      case RespReply.Bulk(byte[] array, int offset, int length) -> stack.push(array, offset, length);
      case RespReply.Int(long value) -> stack.push((double) value);
      case RespReply.Simple(String text) -> pushField(stack, "ok", text);
      case RespReply.Failure(String text) -> pushError(stack, text);
      case RespReply.Nil _ -> {
        if (resp == 3) stack.pushNil();
        else stack.push(false);
      }
      case RespReply.Array(List<RespReply> items) -> pushItems(stack, items, resp);
      case RespReply.Push(List<RespReply> items) -> pushItems(stack, items, resp);
      case RespReply.MapOf(List<RespReply> flat) -> {
        if (resp == 3) pushMap(stack, flat);
        else pushItems(stack, flat, resp);
      }
      case RespReply.Pairs(List<RespReply> flat) -> {
        if (resp == 3) pushPairs(stack, flat, resp);
        else pushItems(stack, flat, resp);
      }
      case RespReply.Rows(List<RespReply> flat) -> {
        if (resp == 3) pushMap(stack, flat);
        else pushPairs(stack, flat, resp);
      }
      case RespReply.Digits(String text) -> {
        if (resp == 3) pushNumber(stack, Double.parseDouble(text));
        else stack.push(text);
      }
      case RespReply.SetOf(List<RespReply> items) -> {
        if (resp == 3) pushSet(stack, items);
        else pushItems(stack, items, resp);
      }
      case RespReply.Decimal(double value) -> {
        if (resp == 3) pushNumber(stack, value);
        else stack.push(Numbers.text(value));
      }
      case RespReply.Bool(boolean value) -> {
        if (resp == 3) stack.push(value);
        else stack.push(value ? 1.0 : 0.0);
      }
      case RespReply.BigNumber(String digits) -> {
        if (resp == 3) pushField(stack, "big_number", digits);
        else stack.push(digits);
      }
      case RespReply.Verbatim(String format, byte[] text) -> {
        if (resp == 3) pushVerbatim(stack, format, text);
        else stack.push(text);
      }
      case RespReply.Attributed(List<RespReply> _, RespReply of) -> push(stack, of, resp);
      case RespReply.After(RespReply.Push _, RespReply then) -> push(stack, then, resp);
      case RespReply.Several _ -> throw new IllegalArgumentException("no command on data answers several times");
    }
  }

  /** What {@code redis.pcall} returns and {@code redis.call} raises. */
  static void pushError(LuaStack stack, String text) {
    pushField(stack, "err", text);
    stack.push("ignore_error_stats_update");
    stack.push(true);
    stack.setField();
  }

  private static void pushField(LuaStack stack, String name, String text) {
    stack.pushTable(0, 2);
    stack.push(name);
    stack.push(text);
    stack.setField();
  }

  private static void pushItems(LuaStack stack, List<RespReply> items, int resp) {
    requireRoom(stack);
    stack.pushTable(items.size(), 0);
    for (int i = 0; i < items.size(); i++) {
      push(stack, items.get(i), resp);
      stack.setItem(i + 1);
    }
  }

  /** Replies nest a few levels, and each takes a few places. */
  private static void requireRoom(LuaStack stack) {
    if (!stack.reserve(8)) throw TOO_DEEP;
  }

  private static void pushPairs(LuaStack stack, List<RespReply> flat, int resp) {
    requireRoom(stack);
    stack.pushTable(flat.size() / 2, 0);
    for (int i = 0; i < flat.size(); i += 2) {
      pushItems(stack, flat.subList(i, i + 2), resp);
      stack.setItem(i / 2 + 1);
    }
  }

  private static void pushMap(LuaStack stack, List<RespReply> flat) {
    requireRoom(stack);
    stack.pushTable(0, 1);
    stack.push("map");
    stack.pushTable(0, flat.size() / 2);
    for (int i = 0; i < flat.size(); i += 2) {
      push(stack, flat.get(i), 3);
      push(stack, flat.get(i + 1), 3);
      stack.setField();
    }
    stack.setField();
  }

  private static void pushSet(LuaStack stack, List<RespReply> items) {
    requireRoom(stack);
    stack.pushTable(0, 1);
    stack.push("set");
    stack.pushTable(0, items.size());
    for (RespReply item : items) {
      push(stack, item, 3);
      stack.push(true);
      stack.setField();
    }
    stack.setField();
  }

  private static void pushNumber(LuaStack stack, double value) {
    stack.pushTable(0, 1);
    stack.push("double");
    stack.push(value);
    stack.setField();
  }

  private static void pushVerbatim(LuaStack stack, String format, byte[] text) {
    requireRoom(stack);
    stack.pushTable(0, 1);
    stack.push("verbatim_string");
    pushField(stack, "format", format);
    stack.push("string");
    stack.push(text);
    stack.setField();
    stack.setField();
  }

  /** The last value on the stack as a reply; it stays there. */
  static RespReply read(LuaStack stack, int resp) {
    return new Reader(stack, resp).read(0);
  }

  private static final class Reader {
    private final LuaStack stack;
    private final int resp;
    private long bytes;

    Reader(LuaStack stack, int resp) {
      this.stack = stack;
      this.resp = resp;
    }

    private RespReply read(int depth) {
      bytes += ITEM_BYTES;
      return switch (stack.type(-1)) {
        case STRING -> {
          bytes += stack.length(-1);
          if (bytes > REPLY_BYTES_MAX) throw TOO_LONG;
          yield RespReply.bulk(stack.bytes(-1));
        }
        case NUMBER -> RespReply.integer(LuaFunctions.cut(stack.number(-1)));
        case BOOLEAN ->
          resp == 3 ? new RespReply.Bool(stack.bool(-1)) : stack.bool(-1) ? RespReply.integer(1) : RespReply.NIL;
        case TABLE -> table(depth + 1);
        case NIL, OTHER -> RespReply.NIL;
      };
    }

    private RespReply table(int depth) {
      if (depth > DEPTH_MAX || !stack.reserve(8)) throw TOO_DEEP;
      if (bytes > REPLY_BYTES_MAX) throw TOO_LONG;
      int at = stack.count();
      RespReply special = text(at, "err", Type.STRING);
      if (special == null) special = text(at, "ok", Type.STRING);
      if (special == null) special = text(at, "double", Type.NUMBER);
      if (special == null) special = entries(at, "map", depth);
      if (special == null) special = entries(at, "set", depth);
      if (special == null) special = text(at, "big_number", Type.STRING);
      if (special == null) special = verbatim(at);
      return special != null ? special : items(at, depth);
    }

    private RespReply text(int table, String name, Type type) {
      stack.field(table, name);
      RespReply found = stack.type(-1) != type
          ? null
          : switch (name) {
            case "err" -> RespReply.error(error(stack.text(-1)));
            case "ok" -> RespReply.simple(line(stack.text(-1)));
            case "double" -> RespReply.decimal(stack.number(-1));
            default -> new RespReply.BigNumber(line(stack.text(-1)));
          };
      stack.pop(1);
      return found;
    }

    private RespReply entries(int table, String name, int depth) {
      stack.field(table, name);
      if (stack.type(-1) != Type.TABLE) {
        stack.pop(1);
        return null;
      }
      int at = stack.count();
      boolean map = name.equals("map");
      List<RespReply> all = new ArrayList<>();
      stack.pushNil();
      while (stack.next(at)) {
        RespReply value = map ? read(depth) : null;
        stack.pop(1);
        all.add(read(depth));
        if (map) all.add(value);
      }
      stack.pop(1);
      return map ? RespReply.map(all) : RespReply.set(all);
    }

    private RespReply verbatim(int table) {
      stack.field(table, "verbatim_string");
      RespReply found = null;
      if (stack.type(-1) == Type.TABLE) {
        int at = stack.count();
        stack.field(at, "format");
        stack.field(at, "string");
        if (stack.type(-1) == Type.STRING && stack.type(-2) == Type.STRING) {
          String format = (stack.text(-2) + "   ").substring(0, 3);
          found = new RespReply.Verbatim(format, stack.bytes(-1));
        }
        stack.pop(2);
      }
      stack.pop(1);
      return found;
    }

    /** Up to the first nil. */
    private RespReply items(int table, int depth) {
      List<RespReply> items = new ArrayList<>();
      for (int i = 1;; i++) {
        stack.item(table, i);
        if (stack.type(-1) == Type.NIL) break;
        items.add(read(depth));
        stack.pop(1);
      }
      stack.pop(1);
      return RespReply.array(items);
    }
  }

  /** An error's text without line ends. */
  static String error(String text) {
    int end = text.length();
    while (end > 0 && (text.charAt(end - 1) == '\n' || text.charAt(end - 1) == '\r')) end--;
    return line(text.substring(0, end));
  }

  /** CR and LF would end the reply. */
  static String line(String text) {
    return text.replace('\r', ' ').replace('\n', ' ');
  }
}
