package io.vertikv.search.command;

import static io.vertikv.redis.command.CommandSpec.Group.MODULE;

import io.vertikv.redis.command.Category;
import io.vertikv.redis.index.IndexField;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.index.QueryScope;
import io.vertikv.search.query.FieldClauses;
import io.vertikv.search.read.IndexRead;
import io.vertikv.search.read.ReadCommand;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * FT.TAGVALS.
 *
 * <pre>
 * a store's part: (tag sized)*
 * </pre>
 */
final class TagValues implements IndexRead {
  static final ReadCommand COMMAND = new ReadCommand(ReadCommand.spec("FT.TAGVALS", 3).syntax("index field")
      .in(Category.SEARCH, Category.DANGEROUS)
      .doc(MODULE, "8.0.0", "O(N) with N tags", "Lists the different values of a tag field."),
      (index, args, _) -> new TagValues(index, args.text(2)));
  private static final int TAG_BYTES = 128;

  private final int field;

  private TagValues(IndexSpec index, String name) {
    field = FieldClauses.position(index, name);
    if (field < 0) throw new CommandError("No such field");
    if (index.fields().get(field).type() != IndexField.Type.TAG) throw new CommandError("Not a tag field");
  }

  @Override
  public byte[] runAtStore(QueryScope scope) {
    Set<Bytes> tags = new TreeSet<>();
    scope.view().tags(scope, field, tag -> add(tag, tags, scope.budget()));
    ByteWriter out = new ByteWriter();
    for (Bytes tag : tags) out.sized(tag.array());
    return out.finish();
  }

  @Override
  public RespReply merge(List<byte[]> parts, Asker asker, QueryBudget budget) {
    Set<Bytes> tags = new TreeSet<>();
    for (byte[] part : parts)
      for (ByteReader in = new ByteReader(part); in.remaining() > 0;) add(Bytes.of(in.sized()), tags, budget);
    return RespReply.set(tags.stream().map(tag -> RespReply.bulk(tag.array())).toList());
  }

  private static void add(Bytes tag, Set<Bytes> tags, QueryBudget budget) {
    budget.spend(1);
    if (tags.add(tag)) budget.keep(TAG_BYTES + 2L * tag.length());
  }
}
