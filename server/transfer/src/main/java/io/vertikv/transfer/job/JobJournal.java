package io.vertikv.transfer.job;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What the coordinators of the present job have decided and finished, as numbered records among the data. Each write checks the claim
 * in its transaction, so a coordinator that has read the journal after its claim knows all entries. Blocks; for one thread.
 */
final class JobJournal {
  private static final int ENTRIES_PER_TRANSACTION = 8;

  private final JobRecords records;
  private final String job;
  private final long token;
  private final List<JournalEntry> entries = new ArrayList<>();

  JobJournal(JobRecords records, String job, long token) throws IOException {
    this.records = records;
    this.job = job;
    this.token = token;
    for (int asked = 0; entries.size() == asked; asked += ENTRIES_PER_TRANSACTION)
      records.readEntries(asked, ENTRIES_PER_TRANSACTION).stream().map(record -> JournalEntry.decode(record, job))
          .takeWhile(Optional::isPresent).map(Optional::get).forEach(entries::add);
  }

  /** In the order of their appending. There are none once the erasure has begun. */
  <T extends JournalEntry> List<T> all(Class<T> kind) {
    if (isErasing()) return List.of();
    return entries.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  <T extends JournalEntry> Optional<T> last(Class<T> kind) { return all(kind).reversed().stream().findFirst(); }

  List<JournalEntry.Milestone> milestones(String name) {
    return all(JournalEntry.Milestone.class).stream().filter(each -> each.name().equals(name)).toList();
  }

  /** The finished units of a phase. */
  List<UnitResult> results(String phase) {
    return all(JournalEntry.Results.class).stream().filter(results -> results.phase().equals(phase))
        .flatMap(results -> results.units().stream()).toList();
  }

  /** After a failure the entry may or may not be stored, so the coordinator has to claim the job again. */
  void append(JournalEntry entry) throws IOException {
    records.writeEntry(token, entries.size(), entry.encode(job));
    entries.add(entry);
  }

  private boolean isErasing() { return !entries.isEmpty() && entries.getFirst() instanceof JournalEntry.Erasing; }

  /** The first entry is marked first and deleted last, so that no later coordinator acts on a part of the journal. */
  void erase() throws IOException {
    long count = entries.size();
    if (isErasing()) count = ((JournalEntry.Erasing) entries.getFirst()).entries();
    else if (count > ENTRIES_PER_TRANSACTION) records.writeEntry(token, 0, new JournalEntry.Erasing(count).encode(job));
    for (long end = count; end > 0;) {
      long from = Math.max(0, end - ENTRIES_PER_TRANSACTION);
      records.deleteEntries(token, from, (int) (end - from));
      end = from;
    }
    entries.clear();
  }
}
