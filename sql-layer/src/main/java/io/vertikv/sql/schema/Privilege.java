package io.vertikv.sql.schema;

/** What GRANT gives on a table or a view. */
public enum Privilege { SELECT, INSERT, UPDATE, DELETE, TRUNCATE, REFERENCES, TRIGGER }
