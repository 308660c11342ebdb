package io.vertikv.redis.datatype.graph;

import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.datatype.DataType;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.store.bytes.KeyRange;
import java.util.List;

/** A type whose values are vectors with ids. Ids rise, and a value never uses one again. Stateless, for any thread. */
public interface GraphedType extends DataType {
  /** The same as {@link #commands()}, but searches take their candidates from these graphs. */
  List<CommandSpec> commands(VectorGraphs graphs);

  GraphedValue outline(Key key, Header header);

  /** The rows of the vectors with greater ids than this one, in the order of their ids. */
  KeyRange vectorsAfter(GraphedValue value, long id);

  long idOf(byte[] rowKey);

  /** Points the same way as the vector in the row, and has any length. */
  float[] direction(Header header, byte[] row);
}
