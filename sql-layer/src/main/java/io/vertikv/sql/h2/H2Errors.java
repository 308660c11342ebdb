package io.vertikv.sql.h2;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.store.Restart;
import java.sql.SQLException;
import org.h2.api.ErrorCode;
import org.h2.jdbc.JdbcException;
import org.h2.message.DbException;

/** H2's errors with PostgreSQL's SQLSTATEs. */
final class H2Errors {
  private H2Errors() {}

  /** What our tables and functions have thrown comes back unchanged. */
  static RuntimeException translate(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof SqlError || cause instanceof Restart || cause instanceof IndexNeeded)
        return (RuntimeException) cause;
      if (cause instanceof StackOverflowError)
        return SqlState.STATEMENT_TOO_COMPLEX.error("stack depth limit exceeded");
    }
    SQLException error = ((DbException) failure).getSQLException();
    return new SqlError(state(error), ((JdbcException) error).getOriginalMessage(), failure);
  }

  private static SqlState state(SQLException error) {
    return switch (error.getErrorCode()) {
      case ErrorCode.GENERAL_ERROR_1 -> SqlState.INTERNAL_ERROR;
      case ErrorCode.SYNTAX_ERROR_1, ErrorCode.SYNTAX_ERROR_2, ErrorCode.COLUMN_COUNT_DOES_NOT_MATCH ->
        SqlState.SYNTAX_ERROR;
      case ErrorCode.TABLE_OR_VIEW_NOT_FOUND_1, ErrorCode.TABLE_OR_VIEW_NOT_FOUND_WITH_CANDIDATES_2,
          ErrorCode.TABLE_OR_VIEW_NOT_FOUND_DATABASE_EMPTY_1, ErrorCode.VIEW_NOT_FOUND_1,
          ErrorCode.SEQUENCE_NOT_FOUND_1 ->
        SqlState.UNDEFINED_TABLE;
      case ErrorCode.TABLE_OR_VIEW_ALREADY_EXISTS_1, ErrorCode.VIEW_ALREADY_EXISTS_1, ErrorCode.INDEX_ALREADY_EXISTS_1,
          ErrorCode.SEQUENCE_ALREADY_EXISTS_1 ->
        SqlState.DUPLICATE_TABLE;
      case ErrorCode.COLUMN_NOT_FOUND_1 -> SqlState.UNDEFINED_COLUMN;
      case ErrorCode.DUPLICATE_COLUMN_NAME_1 -> SqlState.DUPLICATE_COLUMN;
      case ErrorCode.AMBIGUOUS_COLUMN_NAME_1 -> SqlState.AMBIGUOUS_COLUMN;
      case ErrorCode.FUNCTION_NOT_FOUND_1, ErrorCode.METHOD_NOT_FOUND_1, ErrorCode.INVALID_PARAMETER_COUNT_2,
          ErrorCode.TYPES_ARE_NOT_COMPARABLE_2 ->
        SqlState.UNDEFINED_FUNCTION;
      case ErrorCode.INDEX_NOT_FOUND_1, ErrorCode.CONSTRAINT_NOT_FOUND_1, ErrorCode.UNKNOWN_DATA_TYPE_1,
          ErrorCode.DOMAIN_NOT_FOUND_1 ->
        SqlState.UNDEFINED_OBJECT;
      case ErrorCode.CONSTRAINT_ALREADY_EXISTS_1 -> SqlState.DUPLICATE_OBJECT;
      case ErrorCode.SCHEMA_NOT_FOUND_1 -> SqlState.INVALID_SCHEMA_NAME;
      case ErrorCode.SCHEMA_ALREADY_EXISTS_1 -> SqlState.DUPLICATE_SCHEMA;
      case ErrorCode.SECOND_PRIMARY_KEY -> SqlState.INVALID_TABLE_DEFINITION;
      case ErrorCode.CANNOT_DROP_2, ErrorCode.COLUMN_IS_REFERENCED_1, ErrorCode.INDEX_BELONGS_TO_CONSTRAINT_2,
          ErrorCode.CONSTRAINT_IS_USED_BY_CONSTRAINT_2, ErrorCode.SEQUENCE_BELONGS_TO_A_TABLE_1 ->
        SqlState.DEPENDENT_OBJECTS_STILL_EXIST;
      case ErrorCode.MUST_GROUP_BY_COLUMN_1, ErrorCode.INVALID_USE_OF_AGGREGATE_FUNCTION_1 -> SqlState.GROUPING_ERROR;
      case ErrorCode.GENERATED_COLUMN_CANNOT_BE_ASSIGNED_1 -> SqlState.GENERATED_ALWAYS;
      case ErrorCode.ADMIN_RIGHTS_REQUIRED, ErrorCode.NOT_ENOUGH_RIGHTS_FOR_1 -> SqlState.INSUFFICIENT_PRIVILEGE;
      case ErrorCode.NULL_NOT_ALLOWED, ErrorCode.COLUMN_CONTAINS_NULL_VALUES_1 -> SqlState.NOT_NULL_VIOLATION;
      case ErrorCode.REFERENTIAL_INTEGRITY_VIOLATED_CHILD_EXISTS_1,
          ErrorCode.REFERENTIAL_INTEGRITY_VIOLATED_PARENT_MISSING_1 ->
        SqlState.FOREIGN_KEY_VIOLATION;
      case ErrorCode.CHECK_CONSTRAINT_VIOLATED_1 -> SqlState.CHECK_VIOLATION;
      case ErrorCode.VALUE_TOO_LONG_2 -> SqlState.STRING_DATA_RIGHT_TRUNCATION;
      case ErrorCode.NUMERIC_VALUE_OUT_OF_RANGE_1, ErrorCode.NUMERIC_VALUE_OUT_OF_RANGE_2 ->
        SqlState.NUMERIC_VALUE_OUT_OF_RANGE;
      case ErrorCode.DIVISION_BY_ZERO_1 -> SqlState.DIVISION_BY_ZERO;
      case ErrorCode.DATA_CONVERSION_ERROR_1 -> SqlState.INVALID_TEXT_REPRESENTATION;
      case ErrorCode.INVALID_DATETIME_CONSTANT_2 -> SqlState.INVALID_DATETIME_FORMAT;
      case ErrorCode.INVALID_VALUE_2 -> SqlState.INVALID_PARAMETER_VALUE;
      case ErrorCode.SCALAR_SUBQUERY_CONTAINS_MORE_THAN_ONE_ROW -> SqlState.CARDINALITY_VIOLATION;
      case ErrorCode.FEATURE_NOT_SUPPORTED_1 -> SqlState.FEATURE_NOT_SUPPORTED;
      default ->
        error.getSQLState().startsWith("22") ? SqlState.DATA_EXCEPTION : SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION;
    };
  }
}
