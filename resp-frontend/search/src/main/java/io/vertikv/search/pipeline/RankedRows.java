package io.vertikv.search.pipeline;

import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.index.QueryScope;
import io.vertikv.search.index.SearchRound;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.Bytes;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Divides a pipeline whose steps all run in the merge, because only the rankings of all stores together decide its rows.
 * Stores send their candidates with what selects the page, and the other fields only for the page. Immutable.
 */
public final class RankedRows {
  /** How a command finds the rows for its steps. */
  public interface Ranker {
    /** New and empty. */
    List<BestRows> rankings(QueryBudget budget);

    /** The rows for the first step, in order. @param ranked the sorted rows of each ranking, which may be changed */
    List<PipelineRow> combine(List<List<PipelineRow>> ranked, QueryBudget budget);
  }

  private final RowPipeline pipeline;
  private final Ranker ranker;

  public RankedRows(RowPipeline pipeline, Ranker ranker) {
    this.pipeline = pipeline;
    this.ranker = ranker;
  }

  /** @param rankings of the {@link Ranker}, with the store's candidates */
  public byte[] partOf(List<BestRows> rankings, QueryScope scope) {
    List<List<PipelineRow>> ranked = rankings.stream().map(BestRows::sorted).toList();
    BitSet ofPage = pipeline.slotsOfPage();
    if (!scope.round().marksRows() || ofPage.isEmpty() || !(pipeline.splitStep() instanceof PipelineStep.Arrange step))
      return write(PartWriter.Form.ALL, rankings, ranked, pipeline.slotsFrom(0), LoadedRows.ALL, scope);
    ColumnLoader selecting = pipeline.loaderOf(pipeline.slotsToSelect(), scope);
    for (List<PipelineRow> rows : ranked) rows.forEach(row -> loadAndKeep(row, selecting, scope.budget()));
    return write(PartWriter.Form.MARKED, rankings, ranked, ofPage, loaded(ranked, step, scope), scope);
  }

  private static void loadAndKeep(PipelineRow row, ColumnLoader loader, QueryBudget budget) {
    long bytesBefore = row.heapBytes();
    loader.load(row);
    loader.release();
    budget.keep(row.heapBytes() - bytesBefore);
  }

  private LoadedRows loaded(List<List<PipelineRow>> ranked, PipelineStep.Arrange step, QueryScope scope) {
    if (PageKeys.of(scope.round()) instanceof PageKeys located) return located.loaded();
    if (!scope.isWhole()) return LoadedRows.early(scope.round(), step);
    // A store that answers alone finds the page as the merge will. The steps change their rows, and so get copies.
    List<List<PipelineRow>> copies = ranked.stream().map(rows -> rows.stream().map(PipelineRow::copy).toList())
        .toList();
    Set<Bytes> page = new HashSet<>();
    select(copies, scope.budget()).rows().forEach(row -> page.add(row.origin()));
    return LoadedRows.of(row -> page.contains(row.place()));
  }

  /** @param missing the slots that the rows lack so far */
  private byte[] write(PartWriter.Form form, List<BestRows> rankings, List<List<PipelineRow>> ranked, BitSet missing,
      LoadedRows loaded, QueryScope scope) {
    PartWriter part = new PartWriter(form, scope.budget());
    for (int i = 0; i < rankings.size(); i++)
      part.writeRows(ranked.get(i), slotsOf(rankings.get(i)), pipeline.loaderOf(missing, scope), loaded);
    return part.out().finish();
  }

  private SentSlots slotsOf(BestRows ranking) {
    BitSet all = pipeline.slotsFrom(0);
    ranking.order().criteria().forEach(criterion -> all.set(criterion.slot()));
    BitSet deciding = (BitSet) all.clone();
    deciding.andNot(pipeline.slotsOfPage());
    return new SentSlots(deciding, all);
  }

  private PipelineResult select(List<List<PipelineRow>> ranked, QueryBudget budget) {
    return pipeline.select(ranker.combine(ranked, budget), budget);
  }

  /** @param parts of {@link #partOf} */
  public PipelineResult merge(List<byte[]> parts, SearchRound round, QueryBudget budget) {
    List<BestRows> rankings = ranker.rankings(budget);
    for (byte[] part : parts) {
      ByteReader in = PartWriter.open(part);
      for (BestRows ranking : rankings)
        PartWriter.readRows(in, PartWriter.formOf(part), pipeline.width(), slotsOf(ranking), ranking);
      in.expectEnd();
    }
    PipelineResult page = select(rankings.stream().map(BestRows::sorted).toList(), budget);
    return page.rows().stream().allMatch(PipelineRow::hasFields)
        ? pipeline.finish(page, budget)
        : PipelineResult.afterLoading(PageKeys.encode(round, page.rows().stream().map(PipelineRow::origin).toList()));
  }
}
