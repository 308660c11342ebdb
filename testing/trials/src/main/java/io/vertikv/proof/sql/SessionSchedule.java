package io.vertikv.proof.sql;

import java.util.ArrayList;
import java.util.List;

/** Statements of several sessions, in the order in which they are sent. A, B and C begin in a transaction, and X outside. */
record SessionSchedule(String name, String level, List<Step> steps) {

  static final String SERIALIZABLE = "serializable";
  static final List<String> LEVELS = List.of("read committed", "repeatable read", SERIALIZABLE);
  static final List<Character> SESSIONS = List.of('A', 'B', 'C', 'X');

  static final String DROP_TABLES = "drop view if exists positive, sorted; drop table if exists other, child, t, owned, coded, keyless";
  static final String CREATE_TABLES = """
      create table t (id int primary key, v int);
      create table child (id int primary key, parent int references t);
      create table coded (id int primary key, code int unique, v int);
      create table owned (id int primary key, code int references coded (code) on delete cascade on update cascade);
      create table keyless (id int, v int);
      create view positive as select id, v from t where v > 0;
      create view sorted as select id, v from t order by id""";
  static final String FILL_TABLES = """
      insert into t values (1, 100), (2, 200);
      insert into coded values (1, 1, 100), (2, 2, 200);
      insert into owned values (1, 1);
      insert into keyless values (1, 100), (2, 200)""";
  /** Children come before their parents. */
  static final List<String> TABLES = List.of("child", "t", "owned", "coded", "keyless");

  record Step(char session, String sql) {}

  /** One line of what has happened. @param sql {@link #RESUMES} for the late answer of a statement that has waited */
  record Event(char session, String sql, String answer) {
    static final String RESUMES = "resumes";
    static final String WAITS = "waits";

    boolean resumes() { return sql.equals(RESUMES); }

    boolean waits() { return answer.equals(WAITS); }

    boolean failsToSerialize() { return answer.equals("ERROR 40001"); }

    @Override
    public String toString() { return session + " " + sql + " -> " + answer; }
  }

  boolean changesSchema() { return steps.stream().anyMatch(step -> step.sql.matches("(alter|truncate|create) .*")); }

  SessionSchedule without(int position) {
    List<Step> rest = new ArrayList<>(steps);
    rest.remove(position);
    return new SessionSchedule(name, level, rest);
  }
}
