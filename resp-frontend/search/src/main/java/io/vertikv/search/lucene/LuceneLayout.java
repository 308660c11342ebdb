package io.vertikv.search.lucene;

import io.vertikv.redis.index.IndexField;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.index.VectorOptions;
import io.vertikv.redis.type.geo.GeoPoint;
import io.vertikv.search.document.Deadlines;
import io.vertikv.search.document.DocumentText;
import io.vertikv.search.document.IndexedDocument;
import io.vertikv.search.document.TextLayout;
import io.vertikv.search.match.HeldDocument;
import io.vertikv.search.query.VectorBlobs;
import io.vertikv.search.vector.ScaledBytes;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.tokenattributes.BytesTermAttribute;
import org.apache.lucene.analysis.tokenattributes.PositionIncrementAttribute;
import org.apache.lucene.document.BinaryDocValuesField;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.FieldType;
import org.apache.lucene.document.KnnByteVectorField;
import org.apache.lucene.document.KnnFloatVectorField;
import org.apache.lucene.document.LatLonPoint;
import org.apache.lucene.document.LongPoint;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.document.SortedNumericDocValuesField;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.IndexOptions;
import org.apache.lucene.index.Term;
import org.apache.lucene.index.VectorSimilarityFunction;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.NumericUtils;

/** The fields of a document in Lucene. A change of them needs another {@link #VERSION}, which makes stores build their indexes again. */
final class LuceneLayout {
  static final String VERSION = "2";

  /** A term: the key's name, or a hash of a long one. */
  static final String ID = "id";
  static final String NAME = "name";
  /** See {@link HeaderRanges#place}. */
  static final String PLACE = "place";
  static final String FINGERPRINT = "fingerprint";
  /** Most documents lack the two deadlines. */
  static final String KEY_DEADLINE = "keyDeadline";
  static final String FIELD_DEADLINE = "fieldDeadline";
  /** Why the key was not indexed. Such a document has none of the fields below. */
  static final String FAILURE = "failure";
  /** The bits of a float; absent if the index has no SCORE_FIELD. */
  static final String SCORE = "score";
  static final String LENGTH = "length";
  static final String HIGHEST_FREQUENCY = "highestFrequency";
  /** The words of all text fields, at the positions of a {@link TextLayout}. */
  static final String TEXT = "text";
  /** Terms: the {@link #mark}s of the INDEXMISSING fields that the key lacks. */
  static final String MISSING = "missing";
  /** Terms: the marks of the HNSW fields whose vectors are not in the graph, since there are several or they are not regular. */
  static final String OUTSIDE_GRAPH = "outsideGraph";

  private static final int PLAIN_ID_BYTES_MAX = 128;
  private static final FieldType POSITIONS = new FieldType();

  static {
    POSITIONS.setIndexOptions(IndexOptions.DOCS_AND_FREQS_AND_POSITIONS);
    POSITIONS.setOmitNorms(true);
    POSITIONS.freeze();
  }

  /** What a field of the schema has in Lucene. Each is named by its letter and the field's position. */
  enum Part {
    TAGS('t'),
    POINTS('p'),
    /** In the form of {@link NumericUtils#doubleToSortableLong}. */
    NUMBERS('n'),
    /** The bits of a number, or a text. */
    SORT_VALUE('s'),
    /** As the client has sent them; absent if the graph has the vector without loss. */
    VECTORS('v'),
    GRAPH('g');

    private final char letter;

    Part(char letter) { this.letter = letter; }

    String of(int field) { return letter + Integer.toString(field); }

    static int field(String name) { return Integer.parseInt(name.substring(1)); }
  }

  private final IndexSpec index;
  private final Words words = new Words();

  /** For one thread. */
  LuceneLayout(IndexSpec index) { this.index = index; }

  static MessageDigest digest() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  static Term id(byte[] name) {
    boolean isPlain = name.length <= PLAIN_ID_BYTES_MAX;
    return new Term(ID,
        new BytesRef(new ByteWriter().u8(isPlain ? 0 : 1).raw(isPlain ? name : digest().digest(name)).toByteArray()));
  }

  static BytesRef mark(int field) { return new BytesRef(Integer.toString(field)); }

  static Field[] deadlines(Deadlines deadlines) {
    return new Field[]{new NumericDocValuesField(KEY_DEADLINE, deadlines.keyMillis()),
        new NumericDocValuesField(FIELD_DEADLINE, deadlines.fieldMillis())};
  }

  /** Valid until the next call. */
  List<Field> fields(HeldDocument held, long fingerprint) {
    IndexedDocument document = held.document();
    List<Field> fields = new ArrayList<>();
    fields.add(new StringField(ID, id(held.key().name()).bytes(), Field.Store.NO));
    fields.add(new BinaryDocValuesField(NAME, new BytesRef(held.key().name())));
    fields.add(new NumericDocValuesField(PLACE, HeaderRanges.place(held.key().header())));
    fields.add(new NumericDocValuesField(FINGERPRINT, fingerprint));
    for (Field deadline : deadlines(held.deadlines()))
      if (deadline.numericValue().longValue() != Deadlines.NEVER) fields.add(deadline);
    if (document.failure() != null) {
      fields.add(new BinaryDocValuesField(FAILURE, new BytesRef(document.failure())));
      return fields;
    }
    if (index.rules().scoreField() != null)
      fields.add(new NumericDocValuesField(SCORE, Float.floatToIntBits(document.score())));
    if (document.text().length() > 0) {
      fields.add(new NumericDocValuesField(LENGTH, document.text().length()));
      fields.add(new NumericDocValuesField(HIGHEST_FREQUENCY, document.text().highestFrequency()));
      fields.add(new Field(TEXT, words.of(document.text()), POSITIONS));
    }
    for (int i = 0; i < index.fields().size(); i++) {
      if (document.fields().get(i) instanceof IndexedDocument.Field values) add(i, values, fields);
      else if (index.fields().get(i).is(IndexField.Flag.INDEXMISSING))
        fields.add(new StringField(MISSING, mark(i), Field.Store.NO));
    }
    return fields;
  }

  private void add(int field, IndexedDocument.Field values, List<Field> fields) {
    for (Bytes tag : values.tags())
      fields.add(new StringField(Part.TAGS.of(field), new BytesRef(tag.array()), Field.Store.NO));
    for (double number : values.numbers()) {
      long sortable = NumericUtils.doubleToSortableLong(number);
      fields.add(new SortedNumericDocValuesField(Part.NUMBERS.of(field), sortable));
      if (index.fields().get(field).type() == IndexField.Type.GEO) {
        GeoPoint point = GeoPoint.ofScore(number);
        fields.add(new LatLonPoint(Part.POINTS.of(field), point.latitude(), point.longitude()));
      } else {
        fields.add(new LongPoint(Part.POINTS.of(field), sortable));
      }
    }
    if (!Double.isNaN(values.first()))
      fields.add(new NumericDocValuesField(Part.SORT_VALUE.of(field), Double.doubleToLongBits(values.first())));
    if (values.sortText() != null)
      fields.add(new BinaryDocValuesField(Part.SORT_VALUE.of(field), new BytesRef(values.sortText().array())));
    if (values.vectors() != null) addVectors(field, values.vectors().array(), fields);
  }

  private void addVectors(int field, byte[] blobs, List<Field> fields) {
    VectorOptions options = index.fields().get(field).vector();
    if (options.algorithm() == VectorOptions.Algorithm.HNSW) {
      float[] vector = new float[options.dimensions()];
      VectorBlobs.read(options.type(), blobs, 0, vector);
      if (blobs.length > options.blobBytes()
          || !VectorBlobs.isRegular(options.metric(), VectorBlobs.squaredLength(vector))) {
        fields.add(new StringField(OUTSIDE_GRAPH, mark(field), Field.Store.NO));
      } else if (SegmentVectors.isScaled(options)) {
        fields.add(new KnnByteVectorField(Part.GRAPH.of(field), ScaledBytes.of(vector), similarity(options)));
      } else {
        fields.add(new KnnFloatVectorField(Part.GRAPH.of(field), vector, similarity(options)));
        if (options.type() != VectorOptions.NumberType.FLOAT64) return;
      }
    }
    fields.add(new BinaryDocValuesField(Part.VECTORS.of(field), new BytesRef(blobs)));
  }

  static VectorSimilarityFunction similarity(VectorOptions options) {
    return switch (options.metric()) {
      case L2 -> VectorSimilarityFunction.EUCLIDEAN;
      case IP -> VectorSimilarityFunction.MAXIMUM_INNER_PRODUCT;
      case COSINE -> VectorSimilarityFunction.COSINE;
    };
  }

  /** Hands Lucene the terms that were found already. */
  private static final class Words extends TokenStream {
    private final BytesTermAttribute term = addAttribute(BytesTermAttribute.class);
    private final PositionIncrementAttribute increment = addAttribute(PositionIncrementAttribute.class);
    private DocumentText text;
    private int next;

    Words of(DocumentText given) {
      text = given;
      next = 0;
      return this;
    }

    @Override
    public boolean incrementToken() {
      if (next == text.count()) return false;
      term.setBytesRef(new BytesRef(text.termAt(next).array()));
      increment.setPositionIncrement(text.positionAt(next) - (next == 0 ? -1 : text.positionAt(next - 1)));
      next++;
      return true;
    }

    @Override
    public void close() { text = null; }
  }
}
