package io.vertikv.redis.index.rdb;

import io.vertikv.redis.index.IndexCatalog;
import io.vertikv.redis.index.IndexField;
import io.vertikv.redis.index.IndexField.Flag;
import io.vertikv.redis.index.IndexField.Type;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.index.IndexSpec.Option;
import io.vertikv.redis.index.VectorOptions;
import io.vertikv.redis.rdb.ModuleId;
import io.vertikv.redis.rdb.ModuleOutput;
import io.vertikv.redis.rdb.RdbWriter;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Writes a catalog as the record of {@link RdbIndexForm}, in the oldest version that has a place for all of it. */
public final class RdbIndexWriter {
  private static final int NO_SORT_NUMBER = -1;
  private static final int NO_TEXT_NUMBER = 0xFFFF;
  private static final int NARROW_TEXT_FIELDS_MAX = 32;
  /** The signs of a JSON path that may select several values. */
  private static final Pattern SEVERAL_VALUES = Pattern.compile("\\*|\\.\\.|\\[[^\\]]*[,:?]");

  private final ModuleOutput out;
  private final int version;
  private int sortNumber;
  private int textNumber;

  private RdbIndexWriter(ModuleOutput out, int version) {
    this.out = out;
    this.version = version;
  }

  /** For database 0. Redis indexes only the keys that come after it. */
  public static void write(IndexCatalog catalog, RdbWriter file) throws IOException {
    if (catalog.indexes().isEmpty()) return;
    boolean hasEpsilon = catalog.indexes().values().stream().flatMap(index -> index.fields().stream())
        .anyMatch(field -> field.vector() != null && field.vector().epsilon() != RdbIndexForm.USUAL_EPSILON);
    int version = hasEpsilon ? RdbIndexForm.WITH_EPSILON : RdbIndexForm.WITH_SYSTEMS;
    file.addModuleData(new ModuleId(RdbIndexForm.NAME, version), out -> {
      out.unsigned(catalog.indexes().size());
      for (IndexSpec index : catalog.indexes().values())
        new RdbIndexWriter(out, version).index(index, catalog.aliases().keySet().stream()
            .filter(alias -> catalog.aliases().get(alias).equals(index.name())).toList());
    });
  }

  /** For the other databases. Only VertiKV reads it. */
  public static void writeOwnField(WriteCommand definition, RdbWriter file) throws IOException {
    ByteWriter value = new ByteWriter();
    definition.writeTo(value);
    file.addField(RdbIndexForm.OWN_FIELD, value.finish());
  }

  private void index(IndexSpec index, List<String> aliases) {
    int flags = flags(index);
    text(index.name());
    numbers(flags, index.fields().size());
    for (IndexField field : index.fields()) field(field, index.keyType());
    rule(index);
    if ((flags & RdbIndexForm.STOP_WORDS) != 0) {
      out.unsigned(index.stopWords().size());
      for (String word : index.stopWords()) out.string(word.getBytes(StandardCharsets.UTF_8));
    }
    // No timeout.
    numbers(0, aliases.size());
    aliases.forEach(this::text);
  }

  private static int flags(IndexSpec index) {
    List<IndexField> fields = index.fields();
    int flags = 0;
    if (!index.has(Option.NOFREQS)) flags |= RdbIndexForm.FREQUENCIES;
    if (!index.has(Option.NOFIELDS)) flags |= RdbIndexForm.FIELD_FLAGS;
    if (!index.has(Option.NOOFFSETS)) flags |= RdbIndexForm.TERM_OFFSETS;
    if (!index.has(Option.NOOFFSETS) && !index.has(Option.NOHL)) flags |= RdbIndexForm.BYTE_OFFSETS;
    if (index.has(Option.SKIPINITIALSCAN)) flags |= RdbIndexForm.SKIPS_SCAN;
    if (!index.stopWords().equals(IndexSpec.DEFAULT_STOP_WORDS)) flags |= RdbIndexForm.STOP_WORDS;
    boolean isWide = index.has(Option.MAXTEXTFIELDS)
        || fields.stream().filter(field -> field.type() == Type.TEXT).count() > NARROW_TEXT_FIELDS_MAX;
    if (isWide && !index.has(Option.NOFIELDS)) flags |= RdbIndexForm.WIDE;
    for (IndexField field : fields) {
      if (!field.identifier().equals(field.name())) flags |= RdbIndexForm.RENAMES;
      if (field.type() == Type.VECTOR) flags |= RdbIndexForm.VECTORS;
      if ((field.type() == Type.TEXT || field.type() == Type.TAG) && !field.is(Flag.INDEXEMPTY))
        flags |= RdbIndexForm.SKIPS_EMPTY;
    }
    return flags;
  }

  private void field(IndexField field, IndexSpec.KeyType keyType) {
    text(field.name());
    optional(field.identifier().equals(field.name()) ? null : field.identifier());
    numbers(1L << RdbIndexForm.TYPES.indexOf(field.type()), field.flags().stream().mapToInt(RdbIndexForm::bitOf).sum(),
        field.is(Flag.SORTABLE) ? sortNumber++ : NO_SORT_NUMBER);
    switch (field.type()) {
      case TEXT -> {
        out.unsigned(field.is(Flag.NOINDEX) ? NO_TEXT_NUMBER : textNumber++);
        out.float64(field.weight());
      }
      case TAG -> {
        out.unsigned(RdbIndexForm.USUAL_TAG | (field.is(Flag.CASESENSITIVE) ? RdbIndexForm.CASE_SENSITIVE : 0));
        out.string(new byte[]{(byte) field.separator()});
      }
      case VECTOR ->
        vector(field.vector(), keyType == IndexSpec.KeyType.JSON && SEVERAL_VALUES.matcher(field.identifier()).find());
      case NUMERIC, GEO -> {}
    }
  }

  /** For thresholds, capacities and block sizes, 0 stands for Redis' default. */
  private void vector(VectorOptions vector, boolean isMulti) {
    boolean isGraph = vector.algorithm() == VectorOptions.Algorithm.HNSW;
    boolean hasSizes = version < RdbIndexForm.WITH_EPSILON;
    out.unsigned(vector.blobBytes());
    if (isGraph) numbers(RdbIndexForm.TIERED, RdbIndexForm.HNSW, 0);
    else numbers(RdbIndexForm.FLAT);
    numbers(RdbIndexForm.NUMBER_TYPES.indexOf(vector.type()), vector.dimensions(),
        RdbIndexForm.METRICS.indexOf(vector.metric()), isMulti ? 1 : 0);
    if (hasSizes) numbers(new long[isGraph ? 1 : 2]);
    if (isGraph) numbers(vector.links(), vector.buildEffort(), vector.searchEffort());
    if (isGraph && !hasSizes) out.float64(vector.epsilon());
  }

  private void rule(IndexSpec index) {
    IndexSpec.Rules rules = index.rules();
    text(index.keyType().name());
    out.unsigned(index.prefixes().size());
    for (Bytes prefix : index.prefixes()) text(prefix.array());
    Stream.of(rules.filter(), rules.languageField(), rules.scoreField(), rules.payloadField()).forEach(this::optional);
    out.float64(rules.score());
    out.unsigned(RdbIndexForm.LANGUAGES.indexOf(rules.language()));
    if (version >= RdbIndexForm.WITH_INDEX_ALL) out.unsigned(0);
  }

  private void numbers(long... all) { for (long number : all) out.unsigned(number); }

  private void optional(String text) {
    out.unsigned(text == null ? 0 : 1);
    if (text != null) text(text);
  }

  private void text(String text) { text(text.getBytes(StandardCharsets.UTF_8)); }

  private void text(byte[] text) { out.string(Arrays.copyOf(text, text.length + 1)); }
}
