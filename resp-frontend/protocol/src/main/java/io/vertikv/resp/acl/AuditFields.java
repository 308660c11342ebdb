package io.vertikv.resp.acl;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Secrets;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.table.BoundCommand;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the audit log says of a command. An argument is redacted unless it is known to be neither a secret nor data. */
public final class AuditFields {
  /** CONFIG SET of every directive has fewer. */
  private static final int ARGUMENTS_MAX = 512;
  private static final int ARGUMENT_BYTES_MAX = 256;
  private static final Set<String> PLAIN = Set.of("acl|log", "bgsave", "client|kill", "client|pause", "client|unblock",
      "config|unset", "flushall", "flushdb", "function|delete", "function|flush", "replicaof", "retention|create",
      "retention|drop", "script|flush", "shutdown", "slaveof", "swapdb");
  private static final Set<String> FIRST_IS_PLAIN = Set.of("debug", "placement|set", "job|backup", "job|restore",
      "job|pause", "job|resume", "job|cancel", "job|schedule");
  private static final Pattern ERROR_CODE = Pattern.compile("[A-Z]{1,32}(?= )");

  private AuditFields() {}

  /** @param db the number of the selected database */
  public static Map<String, String> of(Access access, BoundCommand route, Args args, int db, RespReply reply) {
    Map<String, String> fields = new TreeMap<>(Map.of("command", route.name, "db", Integer.toString(db)));
    if (reply instanceof RespReply.Failure(String text)) {
      // The rest of the text may quote an argument.
      Matcher code = ERROR_CODE.matcher(text);
      fields.put("error", code.lookingAt() ? code.group() : "ERR");
    }
    boolean accepted = outcome(reply) != AuditLog.Outcome.FAILED;
    int first = route.name.contains("|") ? 2 : 1;
    StringJoiner words = new StringJoiner(" ");
    for (int at = first; at < Math.min(args.count(), ARGUMENTS_MAX); at++) {
      boolean plain = PLAIN.contains(route.name) || (at == first && FIRST_IS_PLAIN.contains(route.name));
      if (route.name.equals("config|set") || route.name.equals("config|store"))
        words.add(ofDirective(access, args, at, accepted));
      else words.add(plain && accepted ? quoted(Secrets.shown("", text(args, at))) : Secrets.REDACTED);
    }
    if (args.count() > ARGUMENTS_MAX) words.add("...");
    if (args.count() > first) fields.put("arguments", words.toString());
    return fields;
  }

  static AuditLog.Outcome outcome(RespReply reply) {
    if (!(reply instanceof RespReply.Failure failure)) return AuditLog.Outcome.OK;
    return failure.kind().is(ErrorKind.UNKNOWN) ? AuditLog.Outcome.UNKNOWN : AuditLog.Outcome.FAILED;
  }

  /** A value that was refused may be a password in the wrong place. */
  private static String ofDirective(Access access, Args args, int at, boolean accepted) {
    String name = text(args, at - at % 2);
    if (!access.isDirective(name)) return Secrets.REDACTED;
    // The lookup ignores the case as Unicode does, which takes some other letters for s and i.
    String folded = name.toUpperCase(Locale.ROOT).toLowerCase(Locale.ROOT);
    if (at % 2 == 0) return folded;
    return accepted ? quoted(Secrets.shown(folded, text(args, at))) : Secrets.REDACTED;
  }

  private static String text(Args args, int at) {
    return args.length(at) > ARGUMENT_BYTES_MAX ? Secrets.REDACTED : args.text(at);
  }

  /** So that one argument cannot look like two. */
  public static String quoted(String word) {
    return word.matches("[^\\s'\\\\]+") ? word : "'" + word.replace("\\", "\\\\").replace("'", "\\'") + "'";
  }
}
