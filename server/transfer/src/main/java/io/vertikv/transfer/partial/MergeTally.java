package io.vertikv.transfer.partial;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.load.Report;
import io.vertikv.txn.split.KeyUnits;

/** What has become of the keys of a partial restore. For one thread. */
public final class MergeTally {
  /** What is done if the cluster has a key of the name. */
  public enum IfExists {
    /** It stays, and the restore is incomplete. */
    REPORT,
    KEEP,
    OVERWRITE
  }

  private static final int NAMED_MAX = 20;

  private final IfExists ifExists;
  private final Report report;
  private long restored;
  private long overwritten;
  private long kept;

  public MergeTally(IfExists ifExists, Report report) {
    this.ifExists = ifExists;
    this.report = report;
  }

  boolean overwrites() { return ifExists == IfExists.OVERWRITE; }

  void restored(boolean existed) {
    restored++;
    if (existed) overwritten++;
    report.progress(this::toString);
  }

  void kept(int db, byte[] key) {
    if (++kept <= NAMED_MAX && ifExists == IfExists.REPORT) report.warn(shown(db, key) + " exists, and stays as it is");
    report.progress(this::toString);
  }

  void lost(int db, byte[] key, String why) { report.lost(shown(db, key) + ": " + why); }

  /** @throws Refusal the error is not about this key, so all others would fail too */
  void refused(int db, byte[] key, Refusal refusal) throws Refusal {
    if (!refusal.is(ErrorKind.ERR)) throw refusal;
    lost(db, key, refusal.getMessage());
  }

  private static String shown(int db, byte[] key) {
    return db == WriteCommand.NO_DATABASE
        ? "the raw key " + KeyUnits.printable(key)
        : KeyUnits.printable(key) + " of database " + db;
  }

  void mayRunLate() {
    report.warn("some requests were sent again, because the outcome of their first try is unknown. If a node has "
        + "stalled, that try may still overwrite later writes to the restored keys");
  }

  void finish() {
    if (kept > 0 && ifExists == IfExists.REPORT)
      report.lost(Report.count(kept) + " keys that exist; see --overwrite, --keep-existing and --add-prefix");
  }

  /** No key was found. */
  public boolean isEmpty() { return restored + kept + report.losses() == 0; }

  @Override
  public String toString() {
    return Report.count(restored) + " keys"
        + (overwritten == 0 ? "" : " (" + Report.count(overwritten) + " of them overwritten)")
        + (kept == 0 ? "" : " (" + Report.count(kept) + " more exist and were kept)");
  }
}
