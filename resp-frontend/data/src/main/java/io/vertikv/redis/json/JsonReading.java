package io.vertikv.redis.json;

import io.vertikv.redis.json.value.JsonWork;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.Slice;
import io.vertikv.txn.Tx;

/** Read-only access to JSON documents, for indexes. */
public final class JsonReading {
  private JsonReading() {}

  public static boolean isDocument(Header header) { return header.type() == JsonDocument.TAG; }

  /** The canonical text of the document with this header. */
  public static Slice text(Tx tx, Key key, Header header, JsonWork work) {
    return JsonDocument.read(tx, key, header, work);
  }
}
