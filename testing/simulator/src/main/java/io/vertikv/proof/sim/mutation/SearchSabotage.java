package io.vertikv.proof.sim.mutation;

import io.vertikv.search.label.LabelIndex;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.store.rpc.RequestDispatcher;
import java.util.List;
import java.util.function.Predicate;

/** The mutations of search. */
final class SearchSabotage {
  /** As {@code IndexRecords} has it: x, the index's id, 1, and the list's number. */
  private static final int LIST_KEY_BYTES = 18;
  private static final int KIND_AT = 9;
  private static final int LISTS_PER_LOSS = 16;
  /** Labels change less often than documents. */
  private static final int LABEL_LISTS_PER_LOSS = 4;

  private SearchSabotage() {}

  private static boolean isList(Family family, byte[] key) {
    return family == Family.META && key.length == LIST_KEY_BYTES && key[0] == 'x' && key[KIND_AT] == 1;
  }

  static EngineBatch withoutLists(EngineBatch batch) { return without(batch, _ -> true); }

  static EngineBatch withoutSomeLists(EngineBatch batch) {
    return without(batch, list -> list[LIST_KEY_BYTES - 1] % LISTS_PER_LOSS == 0);
  }

  static EngineBatch withoutSomeListsOfLabels(EngineBatch batch) {
    return without(batch, list -> LabelIndex.isId(new ByteReader(list, 1, Long.BYTES).u64())
        && list[LIST_KEY_BYTES - 1] % LABEL_LISTS_PER_LOSS == 0);
  }

  /** @param isLost of the key of a list */
  private static EngineBatch without(EngineBatch batch, Predicate<byte[]> isLost) {
    EngineBatch rest = new EngineBatch();
    Sabotage.copy(batch, rest, (family, key) -> !isList(family, key) || !isLost.test(key));
    return rest;
  }

  /** An answer begins with its version and the ranges that it covers. */
  static RequestDispatcher.RequestHandler claimingGaps(RequestDispatcher.RequestHandler handler) {
    return (from, payload, answer) -> handler.asked(from, payload, encoded -> {
      ByteReader in = new ByteReader(encoded);
      ByteWriter out = new ByteWriter().u8(in.u8());
      List<KeyRange> covered = KeyRange.readList(in);
      KeyRange.writeList(
          covered.isEmpty() ? covered : List.of(new KeyRange(covered.getFirst().start(), covered.getLast().end())),
          out);
      answer.accept(out.raw(in.rest()).toByteArray());
    });
  }
}
