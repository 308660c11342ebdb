package io.vertikv.resp.acl;

import java.util.Map;

/** Where logins, refusals and changes of users are written down. Any thread; never blocks. */
@FunctionalInterface
public interface AuditLog {
  AuditLog NONE = event -> {};

  /**
   * @param what    login, denied, change or change-of-unknown-outcome
   * @param client  its address
   * @param details by name; never a password or its hash
   */
  record Event(String what, String user, String client, Map<String, String> details) {}

  void write(Event event);
}
