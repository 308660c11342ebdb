package io.vertikv.sql.table;

/** A row that was read from a table. @param values of the columns @param fields as they are stored */
public record StoredRow(Object[] values, Object[] fields) {}
