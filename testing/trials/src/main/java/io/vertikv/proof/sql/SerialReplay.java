package io.vertikv.proof.sql;

import io.vertikv.proof.sql.SessionSchedule.Event;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that the events of a schedule are strictly serializable, by running its transactions one after the other in PostgreSQL. A
 * transaction that commits changes must give its answers at the place of its commit. Any other one, also one that fails, must give its
 * answers at one moment between its first statement and its end.
 */
final class SerialReplay {

  private static final String CONFLICT = "ERROR (40001|40P01|55P03)";

  private static final class Replayed {
    final List<Event> statements = new ArrayList<>();
    boolean isExplained;
  }

  private final ScheduleSession postgres;
  private final Map<Character, Replayed> open = new HashMap<>();

  private SerialReplay(ScheduleSession postgres) { this.postgres = postgres; }

  /** @param postgres has the tables with their first rows */
  static boolean explains(ScheduleSession postgres, List<Event> events) throws IOException {
    return new SerialReplay(postgres).explains(events);
  }

  private boolean explains(List<Event> events) throws IOException {
    Map<Character, Replayed> ofEvent = new HashMap<>();
    List<Replayed> owners = new ArrayList<>();
    List<Character> inBlock = new ArrayList<>(List.of('A', 'B', 'C'));
    Map<Character, String> sent = new HashMap<>();
    Map<Replayed, Integer> ends = new HashMap<>();
    for (Event event : events) {
      Replayed transaction = ofEvent.computeIfAbsent(event.session(), _ -> new Replayed());
      owners.add(transaction);
      if (!event.resumes()) sent.put(event.session(), event.sql());
      if (event.waits()) continue;
      String sql = sent.get(event.session());
      transaction.statements.add(new Event(event.session(), sql, event.answer()));
      if (sql.matches("commit|rollback")) inBlock.remove((Character) event.session());
      if (!inBlock.contains(event.session())) ends.put(ofEvent.remove(event.session()), owners.size() - 1);
    }
    if (!ofEvent.isEmpty()) return false;
    for (int i = 0; i < events.size(); i++) {
      open.put(events.get(i).session(), owners.get(i));
      if (ends.get(owners.get(i)) == i && !end(open.remove(events.get(i).session()))) return false;
    }
    return true;
  }

  /** If the changes of a transaction are left out here because it is explained by an earlier moment, later reads miss them. */
  private boolean end(Replayed transaction) throws IOException {
    for (Replayed other : open.values())
      other.isExplained = other.isExplained || replay(other, false) || isExplainedWithColumnsOf(transaction, other);
    return replay(transaction, commits(transaction)) || transaction.isExplained;
  }

  private static boolean commits(Replayed transaction) {
    Event last = transaction.statements.getLast();
    return !last.sql().equals("rollback") && !last.answer().matches(CONFLICT);
  }

  /** In PostgreSQL too, a snapshot's rows get the columns that a later transaction adds, from one of the reader's statements on. */
  private boolean isExplainedWithColumnsOf(Replayed later, Replayed reader) throws IOException {
    List<Event> added = later.statements.stream().filter(each -> each.sql().matches("alter table .* add column .*"))
        .toList();
    if (added.isEmpty() || !commits(later)) return false;
    for (int at = 0; at < reader.statements.size(); at++) {
      Replayed widened = new Replayed();
      widened.statements.addAll(reader.statements);
      widened.statements.addAll(at, added);
      if (replay(widened, false)) return true;
    }
    return false;
  }

  private boolean replay(Replayed transaction, boolean commits) throws IOException {
    postgres.run("begin");
    boolean isSame = true;
    for (Event statement : transaction.statements) isSame = isSame && repeats(statement, transaction);
    postgres.run(isSame && commits ? "commit" : "rollback");
    return isSame;
  }

  /** What depends on the locks of other sessions cannot be repeated alone. */
  private boolean repeats(Event statement, Replayed transaction) throws IOException {
    String sql = statement.sql();
    if (sql.matches("commit|rollback|select pg_(try_)?advisory[^,]*|lock table .*")
        && !statement.answer().startsWith("ERROR")
        || sql.equals("commit"))
      return true;
    if (statement.answer().matches(CONFLICT + "|ERROR 25P01")) return postgres.ask("select 1 / 0").startsWith("ERROR");
    if (sql.startsWith("update") && sql.contains("skip locked") && !statement.answer().startsWith("ERROR")) {
      String id = statement.answer().isEmpty() ? "null" : statement.answer().replaceFirst("\\|.*", "");
      sql = sql.replace(" order by id", " and id = " + id);
    }
    boolean skips = sql.endsWith("skip locked") || (sql.startsWith("fetch")
        && transaction.statements.stream().anyMatch(each -> each.sql().matches("declare .* skip locked")));
    String answer = postgres.ask(sql);
    return answer.equals(statement.answer()) || (skips && !statement.answer().startsWith("ERROR"));
  }
}
