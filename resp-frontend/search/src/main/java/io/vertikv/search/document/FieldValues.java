package io.vertikv.search.document;

import io.vertikv.redis.index.IndexField;
import io.vertikv.redis.json.value.JsonValue;
import io.vertikv.redis.type.Numbers;
import io.vertikv.redis.type.Slice;
import io.vertikv.redis.type.geo.GeoPoint;
import io.vertikv.search.text.Letters;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * What a key has for one field of the schema. Both lists are empty for JSON's null.
 *
 * @param texts   of a text, tag or geo field; or for a vector field one entry, with all its vectors in a row
 * @param numbers of a numeric field, or the {@link GeoPoint#score}s of a geo field
 */
record FieldValues(List<byte[]> texts, List<Double> numbers) {
  private static final int PLACE_BYTES_MAX = 128;
  private static final FieldValues NULL = new FieldValues(List.of(), List.of());

  static FieldValues ofHash(IndexField field, Slice value) throws Unindexable {
    if (field.type() == IndexField.Type.NUMERIC) {
      double number = Numbers.toDoubleInRange(value.array(), value.offset(), value.length());
      if (Double.isNaN(number))
        throw new Unindexable("Invalid numeric value: '" + Letters.shown(value.toByteArray()) + "'");
      return new FieldValues(List.of(), List.of(number));
    }
    if (field.type() == IndexField.Type.VECTOR && value.length() != field.vector().blobBytes())
      throw new Unindexable("Could not add vector with blob size " + value.length() + " (expected size "
          + field.vector().blobBytes() + ")");
    return ofTexts(field, List.of(value.toByteArray()));
  }

  /** @param matches of the field's path; at least one */
  static FieldValues ofJson(IndexField field, List<JsonValue> matches) throws Unindexable {
    JsonValue only = matches.size() == 1 ? matches.getFirst() : null;
    if (only != null) checkType(field.type(), only.kind());
    if (only != null && only.is(JsonValue.Kind.BOOLEAN)) return ofTexts(field, List.of(only.text().toByteArray()));
    if (only != null && only.is(JsonValue.Kind.NULL)) return NULL;
    if (field.type() == IndexField.Type.VECTOR) return JsonVectors.read(field.vector(), matches);
    List<JsonValue> values = only != null && only.is(JsonValue.Kind.ARRAY) ? only.elements() : matches;
    boolean isNumeric = field.type() == IndexField.Type.NUMERIC;
    List<byte[]> texts = new ArrayList<>();
    List<Double> numbers = new ArrayList<>();
    for (JsonValue value : values) {
      if (isNumeric && value.is(JsonValue.Kind.NUMBER)) numbers.add(value.asDouble());
      else if (!isNumeric && value.is(JsonValue.Kind.STRING)) texts.add(value.content());
      else if (!value.is(JsonValue.Kind.NULL))
        throw new Unindexable(isNumeric
            ? "NUMERIC fields can only contain numeric or nulls"
            : "TEXT/TAG fields can only contain strings or nulls");
    }
    return isNumeric ? new FieldValues(texts, numbers) : ofTexts(field, texts);
  }

  private static void checkType(IndexField.Type type, JsonValue.Kind kind) throws Unindexable {
    String wrong = switch (kind) {
      case STRING -> type == IndexField.Type.NUMERIC || type == IndexField.Type.VECTOR
          ? "String type can represent only TEXT, TAG, GEO or GEOMETRY field"
          : null;
      case NUMBER -> type == IndexField.Type.NUMERIC ? null : "Numeric type can represent only NUMERIC field";
      case BOOLEAN -> type == IndexField.Type.TAG ? null : "Boolean type can be represent only TAG field";
      case OBJECT -> "Object type can represent only GEOMETRY fields";
      case NULL, ARRAY -> null;
    };
    if (wrong != null) throw new Unindexable("Invalid JSON type: " + wrong);
  }

  private static FieldValues ofTexts(IndexField field, List<byte[]> texts) throws Unindexable {
    if (field.type() != IndexField.Type.GEO) return new FieldValues(texts, List.of());
    List<Double> places = new ArrayList<>();
    for (byte[] text : texts) places.add(place(text));
    return new FieldValues(texts, places);
  }

  /** Longitude and latitude, with a comma or a space between them. */
  private static double place(byte[] text) throws Unindexable {
    if (text.length > PLACE_BYTES_MAX) throw new Unindexable("Geo string cannot be longer than 128 bytes");
    int divide = 0;
    while (divide < text.length && text[divide] != ',' && text[divide] != ' ') divide++;
    int second = Math.min(divide + 1, text.length);
    while (second < text.length && Letters.isSpace(text[second])) second++;
    GeoPoint point = new GeoPoint(Numbers.toDouble(text, 0, divide),
        Numbers.toDouble(text, second, text.length - second));
    if (Double.isNaN(point.longitude()) || Double.isNaN(point.latitude())) throw new Unindexable("Invalid geo string");
    if (!point.isOnTheMap())
      throw new Unindexable(
          String.format(Locale.ROOT, "Invalid geo coordinates: %f, %f", point.longitude(), point.latitude()));
    return point.score();
  }

  long bytes() {
    long bytes = (long) Double.BYTES * numbers.size();
    for (byte[] text : texts) bytes += text.length + 1;
    return bytes;
  }
}
