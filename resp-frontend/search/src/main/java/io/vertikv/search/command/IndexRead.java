package io.vertikv.search.command;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.index.QueryScope;
import io.vertikv.search.index.SearchMemory;
import java.util.List;

/**
 * A parsed command that reads an index. Each store parses the client's arguments by itself, and so does the client's node for the merge.
 * Both methods run on workers, and may throw a {@link CommandError}, which becomes the reply.
 */
public interface IndexRead {
  /**
   * The client, as the merge sees it.
   *
   * @param protocol 2 or 3
   */
  record Asker(int protocol, String user, SearchMemory memory) {}

  /** Returns this store's part. Its bytes cross nodes, so their form belongs to the cluster version. */
  byte[] runAtStore(QueryScope scope);

  /** @param parts at least one, in any order; their scopes cover each key exactly once */
  RespReply merge(List<byte[]> parts, Asker asker, QueryBudget budget);
}
