package io.vertikv.search.command;

import io.vertikv.redis.index.DefinitionCheck;
import io.vertikv.redis.index.IndexCatalog;
import io.vertikv.redis.index.IndexField;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.json.path.JsonPath;
import io.vertikv.redis.json.value.JsonWork;
import io.vertikv.redis.type.Slice;
import io.vertikv.search.expression.SearchExpression;
import java.nio.charset.StandardCharsets;

/** Refuses a definition whose filter or JSON paths cannot be evaluated. */
public final class FilterAndPathCheck implements DefinitionCheck {
  @Override
  public void check(IndexSpec index) { check(index, JsonWork.unreported()); }

  static void check(IndexSpec index, JsonWork work) {
    if (index.rules().filter() != null) SearchExpression.parse(index.rules().filter());
    if (index.keyType() != IndexSpec.KeyType.JSON) return;
    // A malformed path would match nothing, and leave its field empty without an error.
    for (IndexField field : index.fields()) {
      if (!JsonPath.of(Slice.of(field.identifier().getBytes(StandardCharsets.UTF_8)), work).isValid())
        throw IndexCatalog.invalidPath(index, field);
    }
  }
}
