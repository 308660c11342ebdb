package io.vertikv.transfer.backup;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.resp.acl.User;
import io.vertikv.resp.acl.UserTable;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Brings the users of a backup into a cluster. The default user stays as it is, and so does the user who restores:
 * either change could end the restore, or lock its operator out. For one thread.
 */
final class RestoredUsers {
  private final ClusterLink link;
  private final List<String> present;
  /** Lines of ACL LIST that differ from the cluster's. */
  private final List<String> changed = new ArrayList<>();
  private final List<String> kept = new ArrayList<>();

  /** @param restoring the name of the user who restores */
  RestoredUsers(ClusterLink link, List<String> backedUp, String restoring) throws IOException {
    this.link = link;
    present = lines(link);
    Set<String> staying = new HashSet<>(List.of(User.DEFAULT, restoring));
    Set<String> same = Set.copyOf(present);
    Set<String> sameRules = present.stream().map(RestoredUsers::withoutKeys).collect(Collectors.toSet());
    boolean takesKeys = withKeys(link) != null;
    for (String full : backedUp) {
      String line = takesKeys && !staying.contains(name(full)) ? full : withoutKeys(full);
      if (!same.contains(line) && !sameRules.contains(line)) (staying.contains(name(line)) ? kept : changed).add(line);
    }
  }

  static List<String> lines(ClusterLink link) throws IOException {
    RespReply all = withKeys(link);
    List<String> users = new ArrayList<>();
    for (RespReply line : ReplyParts.items(all != null ? all : link.call("ACL", "LIST")))
      users.add(ReplyParts.text(line));
    return users;
  }

  /** The users with their keys for SCRAM; null from an older release, or for a user who may only run ACL LIST. */
  private static RespReply withKeys(ClusterLink link) throws IOException {
    try {
      return link.call("SQL.USERS");
    } catch (Refusal refusal) {
      if (refusal.is(ErrorKind.UNKNOWN_COMMAND) || refusal.is(ErrorKind.NO_PERMISSION)) return null;
      throw refusal;
    }
  }

  private static String withoutKeys(String line) { return line.replaceAll(" \\$\\p{XDigit}{64}:\\p{XDigit}+", ""); }

  private static String name(String line) { return line.split(" ", 3)[1]; }

  private static List<String> rules(String line) { return Stream.of(line.split(" ")).skip(2).toList(); }

  /** Why {@link #apply} would fail. Only the cluster knows which rules it takes, so a disabled user tries them. */
  List<String> obstacles() throws IOException {
    if (changed.isEmpty()) return List.of();
    Map<String, Integer> lengths = new HashMap<>();
    for (List<String> lines : List.of(present, changed))
      lines.forEach(line -> lengths.put(name(line), withoutKeys(line).length()));
    if (lengths.values().stream().mapToLong(Integer::longValue).sum() > UserTable.BYTES_MAX)
      return List.of("the users of the cluster and of the backup together exceed " + UserTable.BYTES_MAX + " bytes");
    String trial = LeaseKeeper.newName("restore-check", link.runtime());
    List<String> obstacles = new ArrayList<>();
    for (String line : changed) {
      try {
        link.call("ACL", "SETUSER", trial, "reset", rules(line), "off");
      } catch (Refusal refusal) {
        obstacles.add("the user " + name(line) + ": " + refusal.getMessage());
      }
    }
    if (obstacles.size() < changed.size()) link.call("ACL", "DELUSER", trial);
    return obstacles;
  }

  /** What {@link #obstacles} and {@link #apply} send. */
  List<WriteCommand> samples() {
    return changed.isEmpty()
        ? List.of()
        : List.of(WriteCommand.of(0, "ACL", "SETUSER", "user"), WriteCommand.of(0, "ACL", "DELUSER", "user"));
  }

  void apply(Report report) throws IOException {
    for (String line : changed) {
      try {
        link.call("ACL", "SETUSER", name(line), "reset", rules(line));
      } catch (Refusal refusal) {
        report.lost("the user " + name(line) + ": " + refusal.getMessage());
      }
    }
    for (String line : kept)
      report.warn("the user " + name(line) + " stays as it is here; in the backup it is: " + line);
  }
}
