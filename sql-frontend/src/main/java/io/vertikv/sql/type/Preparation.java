package io.vertikv.sql.type;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * What the first analysis of a statement fixes for its later runs, as in PostgreSQL: the types of its parameters, the shape of its result,
 * and the values of its literals of dates and times. A statement that is not prepared has a new Preparation for its only run.
 *
 * <p>An analysis may have used an outdated catalog, so it fixes nothing until {@link #settle} is called.
 */
public final class Preparation {
  /** By which literals are read. @param now null if no literal names the present time, as 'today' does */
  public record Moment(ZoneId zone, Instant now) {}

  /** The heap that a column of the description takes, with its origin. */
  private static final long COLUMN_BYTES = 64;

  private final boolean fixesColumns;
  private List<ColumnType> declared;
  /** Null before the first analysis. */
  private Description description;
  /** Null unless a literal depends on it. */
  private Moment moment;
  /** When these change, the literals are read again. */
  private Object dependencies;
  private boolean settled;
  private boolean analyzing;

  /** @param declared null where a type is to be inferred @param fixesColumns false for the query of a cursor */
  public Preparation(List<ColumnType> declared, boolean fixesColumns) {
    this.declared = declared;
    this.fixesColumns = fixesColumns;
  }

  public static Preparation withoutTypes() { return new Preparation(List.of(), true); }

  /** The types with which the next analysis begins. */
  public List<ColumnType> declared() { return declared; }

  /** Of the last analysis that has succeeded; null if there is none. */
  public Description description() {
    return description;
  }

  /** An estimate for the description, which a star makes far larger than the statement's text. */
  public long heapBytes() {
    return description == null || description.columns() == null ? 0 : COLUMN_BYTES * description.columns().size();
  }

  public Moment moment() { return moment; }

  public boolean isSettled() { return settled; }

  /** Whether the last analysis has ended with an error. */
  public boolean hasFailed() { return analyzing; }

  public void beginAnalysis() {
    analyzing = true;
    if (!settled) moment = null;
  }

  /**
   * Whether the analysis must be repeated, with the new {@link #declared} types or without the {@link #moment}.
   *
   * @param present gives the definitions and settings on which the analysis has depended
   */
  public boolean rejects(Description found, Supplier<Object> present) {
    if (!settled) return false;
    boolean hasOtherTypes = found != description && !found.parameters().equals(description.parameters());
    boolean isOutdated = moment != null && !dependencies.equals(present.get());
    if (hasOtherTypes) declared = description.parameters();
    if (isOutdated) moment = null;
    return hasOtherTypes || isOutdated;
  }

  /**
   * @param used by which the analysis has read literals; null if none depends on it
   * @throws SqlError if the result has changed its shape
   */
  public void endAnalysis(Description found, Moment used, Supplier<Object> present) {
    if (settled && fixesColumns && !ResultColumn.haveSameShape(description.columns(), found.columns()))
      throw SqlState.FEATURE_NOT_SUPPORTED.error(SqlError.RESULT_TYPE_CHANGED);
    description = found;
    if (moment == null && used != null) {
      moment = used;
      dependencies = present.get();
    }
    analyzing = false;
  }

  /** The catalog of the last analysis was confirmed. A type of a user that was declared by its name is known by its OID from here on. */
  public void settle() {
    if (settled || description == null) return;
    settled = true;
    declared = IntStream.range(0, declared.size())
        .mapToObj(i -> declared.get(i) == null || declared.get(i).user() == null
            ? declared.get(i)
            : description.parameters().get(i))
        .toList();
  }
}
