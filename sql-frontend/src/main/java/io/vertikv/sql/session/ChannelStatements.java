package io.vertikv.sql.session;

import io.vertikv.sql.store.SqlVersions;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.notify.Notification;
import io.vertikv.sql.runtime.FunctionTable;
import io.vertikv.sql.runtime.SqlContext;
import io.vertikv.sql.text.SqlStatement;
import java.util.Objects;
import java.util.function.IntSupplier;

/** LISTEN, UNLISTEN, NOTIFY and their functions. The statements begin no transaction in the store, and so take no snapshot. */
final class ChannelStatements {

  private ChannelStatements() {}

  static void addTo(FunctionTable table) {
    table.add("pg_notify(text, text) void nullable volatile", call -> {
      SqlContext context = call.scope().context();
      requireUsable("NOTIFY", context, call.scope().transaction().clusterVersion());
      call.scope().rights().requireAny();
      context.channels().raise(Objects.requireNonNullElse(call.text(0), ""),
          Objects.requireNonNullElse(call.text(1), ""));
      return "";
    });
    table.addSet("pg_listening_channels() text stable", call -> call.scope().context().channels().names().iterator());
  }

  /** Returns the tag. @param requireRights checks a confined user */
  static String run(SqlStatement.OfChannel statement, SqlContext context, IntSupplier clusterVersion,
      Runnable requireRights) {
    String channel = statement.channel() == null ? null : channel(statement.channel(), context);
    if (statement.verb() != SqlStatement.OfChannel.Verb.UNLISTEN) {
      requireUsable(statement.verb().name(), context, clusterVersion.getAsInt());
      if (context.roles().current().isConfined()) requireRights.run();
    }
    switch (statement.verb()) {
      case LISTEN -> context.channels().listen(channel);
      case UNLISTEN -> context.channels().unlisten(channel);
      case NOTIFY -> context.channels().raise(channel, statement.payload());
    }
    return statement.verb().name();
  }

  private static String channel(String identifier, SqlContext context) {
    String channel = Notification.channelOf(identifier);
    if (channel.length() < identifier.length())
      context.notices().notice(
          SqlState.NAME_TOO_LONG.error("identifier \"" + identifier + "\" will be truncated to \"" + channel + "\""));
    return channel;
  }

  private static void requireUsable(String verb, SqlContext context, int clusterVersion) {
    if (context.settings().isAtStandby())
      throw SqlState.READ_ONLY_SQL_TRANSACTION.error("cannot execute " + verb + " during recovery");
    if (clusterVersion < SqlVersions.NOTIFICATIONS)
      throw SqlError.unsupported(verb + " below cluster version " + SqlVersions.NOTIFICATIONS);
  }
}
