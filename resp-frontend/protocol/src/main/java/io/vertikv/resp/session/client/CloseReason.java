package io.vertikv.resp.session.client;

import org.slf4j.event.Level;

/** Why the server ends a connection whose client has not asked for that. {@link CloseLog} writes it down. */
public enum CloseReason {
  IDLE(Level.INFO, "it was idle for longer than server.timeout"), //
  KILLED(Level.INFO, "CLIENT KILL"), //
  PROTOCOL_ERROR(Level.INFO, "it broke the protocol"), //
  HTTP_REQUEST(Level.WARN, "it sent an HTTP request, possibly from a web page in a browser"), //
  PROTECTED_MODE(Level.INFO, "protected mode admits only clients of this machine"), //
  USER_CHANGED(Level.INFO, "its user was deleted, or has lost a channel that it subscribed to"), //
  STOPPING(Level.INFO, "the node is stopping"), //
  TOO_MANY_CLIENTS(Level.WARN, "limits.connections is reached"), //
  USER_CONNECTIONS(Level.WARN, "its user's max-connections is reached"), //
  THROTTLED_AND_GONE(Level.INFO, "the client has gone while its commands waited for its user's limits"), //
  WAITING_AND_GONE(Level.INFO, "the client has gone while its commands waited at an overloaded node"), //
  INPUT_MEMORY(Level.WARN, "unfinished requests fill limits.total-input-bytes"), //
  UNREAD_REPLY(Level.WARN, "it reads nothing, and limits.total-output-buffer or memory.sockets is full"), //
  UNREAD_STREAM(Level.WARN, "it has stopped reading a streamed reply"), //
  BROKEN_STREAM(Level.WARN, "the rest of a streamed reply cannot be read"), //
  REFUSED_BEGIN(Level.WARN, "its BEGIN SNAPSHOT got no timestamp in time"), //
  SLOW_SUBSCRIBER(Level.WARN, "its unread messages exceed limits.subscriber-output-buffer or the soft limit"), //
  SUBSCRIBER_MEMORY(Level.WARN, "it is the furthest behind, and limits.total-subscriber-output-buffer is full"), //
  BUS_TIMEOUT(Level.INFO, "its conversation on the event bus has timed out"), //
  BUS_REPLIES(Level.WARN, "its replies do not fit into one message of the event bus"), //
  SQL_TIMEOUT(Level.INFO, "its request or transaction for a SQL session has timed out"), //
  SQL_REPLIES(Level.WARN, "its replies to one request of a SQL session are too long"), //
  CONSOLE_TIMEOUT(Level.INFO, "its commands took longer than console.command-timeout"), //
  CONSOLE_REPLIES(Level.INFO, "its replies are too long for the console"), //
  /** Health checks and clients that exit do this all the time. */
  RESET(Level.DEBUG, "the client has reset it"), //
  NETWORK(Level.INFO, "the network or TLS has failed"), //
  DEFECT(Level.ERROR, "an internal error");

  final Level level;
  final String text;

  CloseReason(Level level, String text) {
    this.level = level;
    this.text = text;
  }
}
