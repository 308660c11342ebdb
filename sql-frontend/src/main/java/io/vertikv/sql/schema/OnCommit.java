package io.vertikv.sql.schema;

/** What each commit does to a temporary table. */
public enum OnCommit { PRESERVE_ROWS, DELETE_ROWS, DROP }
