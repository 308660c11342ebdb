package io.vertikv.search.read;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.index.QueryScope;
import io.vertikv.search.index.SearchMemory;
import io.vertikv.search.index.SearchRound;
import io.vertikv.search.index.WordCounts;
import io.vertikv.search.query.SearchQuery;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.Tx;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A parsed command that reads an index. Each store parses the client's arguments by itself, and so does the client's node for the merge.
 * Both methods run on workers, and may throw a {@link CommandError}, which becomes the reply.
 */
public interface IndexRead {
  /**
   * The client, as the merge sees it.
   *
   * @param protocol 2 or 3
   * @param mayRead  by the name of a key; for commands whose permissions do not follow from the index's prefixes
   */
  record Asker(int protocol, String user, SearchMemory memory, Predicate<byte[]> mayRead) {
    public Asker(int protocol, String user, SearchMemory memory) { this(protocol, user, memory, _ -> false); }
  }

  /**
   * What a store has left out of its part, because it needs keys of another region. The client's node reads it in a
   * transaction.
   *
   * @param headers of the keys that are known to be needed
   * @param part    gives a further part for the merge; may run more than once
   */
  record Remainder(List<byte[]> headers, Function<Tx, byte[]> part) {}

  /** What the parts of one round lead to. */
  sealed interface Conclusion {}

  record Replied(RespReply reply) implements Conclusion {}

  /** The stores are asked again. @param page for {@link SearchRound#at} */
  record Located(Bytes page) implements Conclusion {}

  /** The query whose scores the command uses; null: there is none. */
  default SearchQuery scored() {
    return null;
  }

  /** The counts that a store sends before it can score its hits; null: it {@linkplain #runAtStore runs} at once. */
  default WordCounts countsFirst(QueryScope scope) {
    boolean lacksCounts = scope.round().mayRepeat() && scope.round().counts() == null && !scope.isWhole();
    return lacksCounts && scored() instanceof SearchQuery query && query.needsCounts()
        ? scope.view().count(scope, query)
        : null;
  }

  /** Returns this store's part. Its bytes cross nodes, so their form belongs to the cluster version. */
  byte[] runAtStore(QueryScope scope);

  /** The reads that these parts have left out. @param db as stored */
  default List<Remainder> remainders(List<byte[]> parts, int db, QueryBudget budget) {
    return List.of();
  }

  /**
   * For the part of a whole scope, and for all parts of a command that locates no page.
   *
   * @param parts at least one, in any order; their scopes cover each key exactly once
   */
  RespReply merge(List<byte[]> parts, Asker asker, QueryBudget budget);

  /** As {@link #merge}, for the parts of any round. A command ends after a fixed number of rounds. */
  default Conclusion conclude(List<byte[]> parts, SearchRound round, Asker asker, QueryBudget budget) {
    return new Replied(merge(parts, asker, budget));
  }
}
