package io.vertikv.resp.lua;

import io.vertikv.lua.Lua;
import io.vertikv.lua.LuaCall;
import io.vertikv.lua.LuaString;
import io.vertikv.lua.LuaTable;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Numbers;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Converts a command's reply to the value that a script sees, by Redis' rules for each protocol. */
public final class CallResults {
  private static final LuaString OK = LuaString.constant("OK");
  private static final LuaString NOT_COUNTED = LuaString.constant("ignore_error_stats_update");

  private CallResults() {}

  /** True for the error of a command that a script has called, which the statistics have counted. */
  static boolean isErrorOfCall(Object value) {
    return value instanceof LuaTable table && Boolean.TRUE.equals(table.get(NOT_COUNTED));
  }

  /** An empty list with the room that it would have grown to in Redis: that decides its length once it has holes. */
  public static LuaTable list(Lua lua, int items) {
    return lua.table(items <= 1 ? items : Integer.highestOneBit(items - 1) << 1, 0);
  }

  /** @param resp the protocol that the script has chosen */
  static Object of(LuaCall call, RespReply reply, int resp) {
    Lua lua = call.lua();
    boolean typed = resp == 3;
    return switch (reply) {
      case RespReply.Bulk(byte[] array, int offset, int length) -> lua.string(array, offset, length);
      case RespReply.Int(long value) -> (double) value;
      case RespReply.Simple(String text) ->
        ReplyTables.table(lua, ReplyTables.STATUS, text.equals("OK") ? OK : utf8(lua, text));
      case RespReply.Failure(String text) -> {
        LuaTable error = ReplyTables.table(lua, ReplyTables.ERROR, utf8(lua, text));
        error.set(NOT_COUNTED, true);
        yield error;
      }
      case RespReply.Nil _ -> typed ? null : Boolean.FALSE;
      case RespReply.Array(List<RespReply> items) -> items(call, items, resp);
      case RespReply.Push(List<RespReply> items) -> items(call, items, resp);
      case RespReply.MapOf(List<RespReply> flat) -> typed ? map(call, flat) : items(call, flat, resp);
      case RespReply.Pairs(List<RespReply> flat) -> typed ? pairs(call, flat, resp) : items(call, flat, resp);
      case RespReply.Rows(List<RespReply> flat) -> typed ? map(call, flat) : pairs(call, flat, resp);
      case RespReply.SetOf(List<RespReply> items) -> typed ? set(call, items) : items(call, items, resp);
      case RespReply.Digits(String text) ->
        typed ? ReplyTables.table(lua, ReplyTables.DOUBLE, Double.valueOf(text)) : lua.string(text);
      case RespReply.Decimal(double value) ->
        typed ? ReplyTables.table(lua, ReplyTables.DOUBLE, value) : lua.string(Numbers.text(value));
      case RespReply.Bool(boolean value) -> typed ? (Object) value : (Object) (value ? 1.0 : 0.0);
      case RespReply.BigNumber(String digits) ->
        typed ? ReplyTables.table(lua, ReplyTables.BIG_NUMBER, lua.string(digits)) : lua.string(digits);
      case RespReply.Verbatim(String format, byte[] text) -> {
        LuaString string = lua.string(text, 0, text.length);
        if (!typed) yield string;
        LuaTable verbatim = lua.table(0, 0);
        verbatim.set(ReplyTables.STRING, string);
        verbatim.set(ReplyTables.FORMAT, lua.string(format));
        yield ReplyTables.table(lua, ReplyTables.VERBATIM, verbatim);
      }
      case RespReply.Attributed(List<RespReply> _, RespReply of) -> of(call, of, resp);
      case RespReply.After(RespReply.Push _, RespReply then) -> of(call, then, resp);
      case RespReply.ByProtocol either -> of(call, either.in(resp), resp);
      case RespReply.Several _ -> throw new IllegalArgumentException("no command on data answers several times");
      case RespReply.Encoded _ -> throw new IllegalArgumentException("no command on data encodes its reply");
    };
  }

  private static LuaString utf8(Lua lua, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return lua.string(bytes, 0, bytes.length);
  }

  private static LuaTable items(LuaCall call, List<RespReply> items, int resp) {
    LuaTable table = list(call.lua(), items.size());
    call.push(table);
    for (int i = 0; i < items.size(); i++) table.set(i + 1, of(call, items.get(i), resp));
    call.pop(1);
    return table;
  }

  private static LuaTable pairs(LuaCall call, List<RespReply> flat, int resp) {
    LuaTable table = list(call.lua(), flat.size() / 2);
    call.push(table);
    for (int i = 0; i < flat.size(); i += 2) table.set(i / 2 + 1, items(call, flat.subList(i, i + 2), resp));
    call.pop(1);
    return table;
  }

  private static LuaTable map(LuaCall call, List<RespReply> flat) {
    LuaTable table = call.lua().table(0, 0);
    call.push(table);
    for (int i = 0; i < flat.size(); i += 2) table.set(of(call, flat.get(i), 3), of(call, flat.get(i + 1), 3));
    call.pop(1);
    return ReplyTables.table(call.lua(), ReplyTables.MAP, table);
  }

  private static LuaTable set(LuaCall call, List<RespReply> items) {
    LuaTable table = call.lua().table(0, 0);
    call.push(table);
    for (RespReply item : items) table.set(of(call, item, 3), true);
    call.pop(1);
    return ReplyTables.table(call.lua(), ReplyTables.SET, table);
  }
}
