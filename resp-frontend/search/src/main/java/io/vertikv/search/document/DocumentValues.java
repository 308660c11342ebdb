package io.vertikv.search.document;

import io.vertikv.redis.type.Key;
import io.vertikv.store.bytes.ByteWriter;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.List;

/** The values of a key that an index depends on, before their words are found. */
public final class DocumentValues {
  private final Key key;
  private final Deadlines deadlines;
  private final String failure;
  private final String language;
  private final float score;
  private final List<FieldValues> fields;

  /** @param fields in the order of the schema; null for one that the key lacks */
  DocumentValues(Key key, Deadlines deadlines, String failure, String language, float score, List<FieldValues> fields) {
    this.key = key;
    this.deadlines = deadlines;
    this.failure = failure;
    this.language = language;
    this.score = score;
    this.fields = fields;
  }

  Key key() { return key; }

  public Deadlines deadlines() { return deadlines; }

  /** Why they cannot be indexed; null: they can. */
  String failure() { return failure; }

  String language() { return language; }

  float score() { return score; }

  List<FieldValues> fields() { return fields; }

  /** A hash of all but the key and the deadlines. If it is unchanged, so is the document. */
  public long fingerprint(MessageDigest digest) {
    ByteWriter frame = new ByteWriter().text(failure == null ? "" : failure).text(language)
        .u32(Float.floatToIntBits(score));
    for (FieldValues field : fields) {
      frame.varint(field == null ? 0 : 1 + field.texts().size());
      if (field == null) continue;
      for (byte[] text : field.texts()) {
        frame.varint(text.length);
        digest.update(text);
      }
      frame.varint(field.numbers().size());
      for (double number : field.numbers()) frame.u64(Double.doubleToLongBits(number));
    }
    frame.u32(frame.length());
    digest.update(frame.buffer(), 0, frame.length());
    return ByteBuffer.wrap(digest.digest()).getLong();
  }
}
