package io.vertikv.proof.sql;

import io.vertikv.proof.sql.SessionSchedule.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;

/**
 * Generates schedules on a few rows. A statement that locks several rows has a condition on the primary key or an ORDER BY, so that both
 * servers lock in the same order. A statement changes a unique key of at most one row.
 */
final class ScheduleGrammar {

  private static final int SCHEMA_CHANGE_ONE_IN = 50;
  private static final Pattern PLACEHOLDER = Pattern.compile("\\$[A-Z]");

  private static final List<String> READS = lines("""
      select id, v from t where id = $K
      select id, v from t where $R order by id
      select count(*), sum(v) from t
      select count(*) from t
      select id from t where $P order by id
      select * from positive order by id""");
  private static final List<String> WRITES = lines("""
      insert into t values ($K, $V)
      insert into t select max(id) + 1, $V from t having count(*) > 0
      update t set v = v + 100 where id = $K
      update t set v = $V where id = $K returning id, v
      update t set v = v where id = $K
      update t set v = v + 100 where $R and $P returning id, v
      update t set v = (select max(v) from t) + v where id = $K returning v
      update t set v = o.v + t.v from t o where t.id = $K and o.id = $K returning t.v
      update t set id = $K where id = $K
      delete from t where id = $K
      delete from t where $R
      delete from t where $R and $P returning id, v
      with gone as (delete from t where id = $K returning v) select sum(v), (select count(*) from t) from gone""");
  private static final List<String> UPSERTS = lines(
      """
          insert into t values ($K, $V) on conflict do nothing
          insert into t values ($K, $V) on conflict (id) do update set v = t.v + excluded.v returning v
          insert into t values ($K, $V) on conflict (id) do update set v = excluded.v where t.$P
          merge into t using (values ($K)) s (id) on t.id = s.id when matched then update set v = v + 100 when not matched then insert values (s.id, $V)
          merge into t using (values ($K)) s (id) on t.id = s.id when matched and $P then delete when matched then update set v = $V
          merge into t using (values ($K)) s (id) on t.id = s.id and $P when matched then update set v = v + 100 when not matched then insert values (s.id + 2, $V)""");
  private static final List<String> ROW_LOCKS = lines(
      """
          select id, v from t where id = $K $L
          select id, v from t where $P order by id $L
          select id, v + 1 from t order by id limit 1 $L
          select id, v from t order by v desc, id limit 2 $L
          select id, v from positive where id = $K $L
          select id, v from positive order by id limit 1 $L
          select id, v from sorted where id = $K $L
          select * from (select id, v * 2 w from t) s where w > 200 order by id limit 1 $L
          select t.id, t.v, k.v from t join keyless k on k.v = t.v order by t.id, k.id for update of t
          select t.id, t.v, k.v from t left join keyless k on k.v = t.v order by t.id, k.id for update of t
          update t set v = v + 100 where id = (select id from t where $P order by id limit 1 for update skip locked) returning id, v""");
  private static final List<String> FOREIGN_KEYS = lines("""
      insert into child values ($K, $K)
      insert into child values ($K, $K)
      update child set parent = $K where id = $K
      delete from child where id = $K
      delete from t where id = $K
      select * from child order by id""");
  private static final List<String> UNIQUE_KEYS = lines("""
      insert into coded values ($K, $K, $V)
      insert into coded values ($K + 4, $K, $V) on conflict (code) do update set v = coded.v + 100 returning id, v
      insert into coded values ($K, $K, $V) on conflict do nothing
      update coded set v = v + 100 where code = $K returning id, v
      update coded set code = $K where id = $K
      update coded set id = $K where code = $K
      delete from coded where code = $K
      select * from coded where code = $K
      select * from coded where code = $K $L
      insert into owned values ($K, $K)
      delete from owned where id = $K
      select * from owned order by id""");
  private static final List<String> KEYLESS = lines("""
      update keyless set v = v + 100 where id = $K returning v
      update keyless set v = v where id = $K
      update keyless set v = $V where id = $K and $P
      delete from keyless where id = $K
      select * from keyless where id = $K $L
      select * from keyless order by id""");
  private static final List<String> OTHER_LOCKS = lines("""
      lock table t in $M mode
      lock table t in $M mode nowait
      select pg_advisory_xact_lock($A)
      select pg_advisory_xact_lock_shared($A)
      select pg_advisory_xact_lock($A), (select sum(v) from t)
      select pg_try_advisory_xact_lock($A)
      select pg_advisory_lock($A)
      select pg_advisory_unlock($A)""");
  private static final List<String> CURSORS = lines("""
      select id, v from t order by id
      select id, v from t order by id $L
      select id, v from positive where $P order by id $L""");
  private static final List<String> SCHEMA_CHANGES = lines("""
      alter table t add column w int default 7
      alter table keyless add column w int
      alter table t add check (v < 300)
      create index on t (id, v)
      truncate keyless
      truncate t, child""");

  private final Random random;
  private final List<Step> steps = new ArrayList<>();

  private ScheduleGrammar(Random random) { this.random = random; }

  private static List<String> lines(String text) { return text.lines().toList(); }

  /** A schedule depends only on the seed and its number. */
  static SessionSchedule generate(long seed, int number, String level) {
    ScheduleGrammar grammar = new ScheduleGrammar(
        new Random(new Random(seed).nextLong() + number * 0x9E3779B97F4A7C15L));
    return new SessionSchedule("Schedule " + number + " of seed " + seed + ", " + level, level, grammar.steps());
  }

  private List<Step> steps() {
    List<List<String>> kinds = pick(List.of(List.of(READS, WRITES, WRITES), List.of(READS, WRITES, UPSERTS, UPSERTS),
        List.of(WRITES, ROW_LOCKS), List.of(WRITES, ROW_LOCKS, UPSERTS, FOREIGN_KEYS, FOREIGN_KEYS),
        List.of(UNIQUE_KEYS), List.of(READS, WRITES, KEYLESS, KEYLESS),
        List.of(READS, WRITES, ROW_LOCKS, OTHER_LOCKS)));
    if (random.nextBoolean()) steps.add(new Step('X', "insert into t values (3, 300)"));
    List<List<Step>> sessions = new ArrayList<>();
    for (char session : pick(List.of("AB", "AB", "AX", "ABX", "ABX", "ABC")).toCharArray())
      sessions.add(
          new ArrayList<>(statements(session, kinds).stream().map(sql -> new Step(session, filled(sql))).toList()));
    if (random.nextInt(SCHEMA_CHANGE_ONE_IN) == 0) {
      sessions.getLast().addFirst(new Step(sessions.getLast().getFirst().session(), pick(SCHEMA_CHANGES)));
      List<Step> reader = sessions.getFirst();
      reader.add(reader.size() - 1, new Step('A', "select * from t where v > 100 order by id"));
    }
    while (!sessions.isEmpty()) {
      steps.add(pick(sessions).removeFirst());
      sessions.removeIf(List::isEmpty);
    }
    return steps;
  }

  private List<String> statements(char session, List<List<String>> kinds) {
    List<String> statements = new ArrayList<>();
    for (int left = 2 + random.nextInt(3); left > 0; left--) statements.add(pick(pick(kinds)));
    if (session == 'X') return statements;
    if (kinds.contains(WRITES) && random.nextInt(5) == 0)
      insert(statements, "declare c cursor for " + pick(CURSORS), "fetch 1 from c", "fetch 2 from c");
    if (random.nextInt(5) == 0)
      insert(statements, "savepoint s", random.nextInt(4) == 0 ? "release s" : "rollback to s");
    if (kinds.contains(READS) && random.nextInt(12) == 0)
      statements = new ArrayList<>(List.of("set transaction read only", pick(READS), pick(READS)));
    statements.add(random.nextInt(6) == 0 ? "rollback" : "commit");
    return statements;
  }

  /** Inserts statements at random places, and keeps their order. */
  private void insert(List<String> statements, String... added) {
    int from = 0;
    for (String each : added) {
      from += random.nextInt(statements.size() - from + 1);
      statements.add(from++, each);
    }
  }

  private String filled(String template) {
    return PLACEHOLDER.matcher(template).replaceAll(placeholder -> switch (placeholder.group().charAt(1)) {
      case 'K' -> pick(List.of("1", "1", "1", "2", "2", "3", "4"));
      case 'A' -> pick(List.of("1", "1", "2"));
      case 'V' -> pick(List.of("0", "100", "200", "300"));
      case 'R' -> pick(List.of("id between 1 and 2", "id between 1 and 9", "id between 2 and 9", "id in (1, 2, 3)"));
      case 'P' -> pick(List.of("v = 100", "v = 200", "v < 250", "v >= 200"));
      // PostgreSQL's FOR KEY SHARE waits for a row that was updated and then deleted, even with NOWAIT or SKIP LOCKED.
      case 'L' -> random.nextInt(6) == 0
          ? "for key share"
          : pick(List.of("for update", "for update", "for no key update", "for share"))
              + pick(List.of("", "", "", " nowait", " skip locked"));
      case 'M' -> pick(List.of("access share", "row share", "row exclusive", "share update exclusive", "share",
          "share row exclusive", "exclusive", "access exclusive"));
      default -> throw new IllegalArgumentException(template);
    });
  }

  private <T> T pick(List<T> choices) { return choices.get(random.nextInt(choices.size())); }
}
