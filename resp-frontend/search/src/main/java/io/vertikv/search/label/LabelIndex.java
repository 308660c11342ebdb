package io.vertikv.search.label;

import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.series.Label;
import io.vertikv.redis.series.Series;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.search.text.Letters;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.Digest;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.txn.Tx;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The index of the labels in one database. Each series with labels is a document with one field of tags: {@code name=value}
 * and {@code name=} for each label.
 *
 * <p>A document is updated when the row of its labels is written or deleted, and when staged rows are taken over. So an
 * append changes nothing here, and a series that is deleted, expired or replaced keeps its document until its rows are
 * collected. A query must test each hit against the rows.
 */
public final class LabelIndex {
  /** The only tag of a series with more than {@link #LABELS_MAX} labels. Such a series is a hit of every query. */
  public static final Bytes MANY_LABELS = Bytes.utf8("*");

  private static final int LABELS_MAX = 256;
  /** A name or value of this length or more appears as its digest, which has this length. */
  private static final int DIGEST_BYTES = 64;
  private static final String NAME = "labels of time series";
  /** An index on JSON does not divide or trim its tags. */
  private static final List<Bytes> DEFINITION = Stream.of("ON", "JSON", "SCHEMA", "labels", "TAG", "CASESENSITIVE")
      .map(Bytes::utf8).toList();

  /** Makes the tags of one name. As in Redis, a name or value ends at its first zero byte. */
  public static final class Tags {
    private final byte[] name;

    public Tags(byte[] name) { this.name = shortened(name); }

    /** @param value empty: the tag of all series with this label */
    public Bytes of(byte[] value) {
      return Bytes.of(new ByteWriter().raw(name).u8('=').raw(shortened(value)).toByteArray());
    }

    private static byte[] shortened(byte[] text) {
      byte[] cut = Arrays.copyOf(text, Letters.endOf(text));
      return cut.length < DIGEST_BYTES ? cut : Digest.SHA_256.hex(cut).getBytes(StandardCharsets.US_ASCII);
    }
  }

  private LabelIndex() {}

  /** The ids of other indexes are positive. @param db as stored */
  public static long id(int db) {
    return Long.MIN_VALUE + db;
  }

  public static boolean isId(long id) { return id < 0; }

  /** @param db as stored */
  public static IndexSpec definition(int db) {
    return IndexSpec.of(id(db), NAME, DEFINITION);
  }

  /** Among all keys that are stored. For other rows this mostly reads one byte. */
  public static boolean isLabelsRow(byte[] bytes, int at, int length) {
    return Series.isLabelsRow(bytes, at, length)
        && RedisKeys.chosenDatabases().contains(Arrays.copyOfRange(bytes, at, at + length));
  }

  /** For a stored header. */
  public static boolean mayHaveLabels(byte[] header) {
    try {
      return Series.isSeries(Header.decode(header));
    } catch (MalformedBytes _) {
      // The key's update reports the damage, and does not take it for damage of the index.
      return true;
    }
  }

  /** The tags of the key's document; none: the key has no document. */
  public static List<byte[]> tags(Tx rows, Key key) {
    List<Label> labels = Series.find(rows, key) instanceof Series series ? series.labels() : List.of();
    return labels.size() > LABELS_MAX ? List.of(MANY_LABELS.array()) : tags(labels).stream().map(Bytes::array).toList();
  }

  public static Set<Bytes> tags(List<Label> labels) {
    Set<Bytes> tags = new LinkedHashSet<>();
    for (Label label : labels) {
      Tags ofName = new Tags(label.name().toByteArray());
      tags.add(ofName.of(Bytes.EMPTY.array()));
      tags.add(ofName.of(label.value().toByteArray()));
    }
    return tags;
  }
}
