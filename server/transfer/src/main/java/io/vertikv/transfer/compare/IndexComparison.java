package io.vertikv.transfer.compare;

import io.vertikv.redis.index.IndexCatalog;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.transfer.copy.ClusterIndexes;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.ReplyParts;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Describes the search indexes of one side, by names for people. Between two VertiKV clusters a description is the whole
 * definition. With a Redis it is what FT.INFO reports alike in all versions: the type of keys, the prefixes, and each
 * field's identifier, name and type. Blocks.
 */
final class IndexComparison {
  private IndexComparison() {}

  /** Empty: the user may not read them. @param exact both sides are VertiKV */
  static Optional<Map<String, byte[]>> describe(ComparedSide side, boolean exact) throws IOException {
    if (!side.isVertikv()) return side.ask(IndexComparison::ofRedis);
    return side.ask(ClusterIndexes::read).map(catalogs -> {
      Map<String, byte[]> described = new TreeMap<>();
      catalogs.forEach((db, catalog) -> catalog.indexes().forEach(
          (name, index) -> described.put(name(db, name), joined(exact ? whole(index, catalog) : outline(index)))));
      return described;
    });
  }

  private static List<Object> whole(IndexSpec index, IndexCatalog catalog) {
    return List.of(index.keyType(), index.prefixes().stream().map(Bytes::array).toList(), index.rules(),
        index.options(), new TreeSet<>(index.stopWords()), index.fields(),
        catalog.aliases().keySet().stream().filter(alias -> catalog.aliases().get(alias).equals(index.name()))
            .toList());
  }

  private static List<Object> outline(IndexSpec index) {
    return List.of(index.keyType(),
        index.prefixes().stream().map(prefix -> new String(prefix.array(), StandardCharsets.UTF_8)).toList(),
        index.fields().stream().map(field -> List.of(field.identifier(), field.name(), field.type())).toList());
  }

  private static Optional<Map<String, byte[]>> ofRedis(ClusterLink link) throws IOException {
    Map<String, byte[]> described = new TreeMap<>();
    try {
      for (RespReply name : ReplyParts.items(link.call(WriteCommand.of(0, "FT._LIST")))) {
        String index = ReplyParts.text(name);
        described.put(name(0, index), joined(outline(link.call(WriteCommand.of(0, "FT.INFO", index)))));
      }
    } catch (Refusal refusal) {
      if (refusal.is(ErrorKind.NO_PERMISSION)) return Optional.empty();
      if (!refusal.isUnknownCommand()) throw refusal;
    }
    return Optional.of(described);
  }

  private static List<Object> outline(RespReply info) throws ProtocolException {
    RespReply definition = valueOf(info, "index_definition");
    List<Object> words = new ArrayList<>();
    if (valueOf(definition, "key_type") instanceof RespReply keyType) words.add(ReplyParts.text(keyType));
    if (valueOf(definition, "prefixes") instanceof RespReply prefixes) words.add(texts(prefixes));
    if (valueOf(info, "attributes") instanceof RespReply fields) {
      for (RespReply field : ReplyParts.items(fields))
        for (String part : List.of("identifier", "attribute", "type"))
          if (valueOf(field, part) instanceof RespReply word) words.add(ReplyParts.text(word));
    } else if (valueOf(info, "fields") instanceof RespReply fields) {
      // RediSearch 2.0 gives the name, "type" and the type.
      for (RespReply field : ReplyParts.items(fields)) {
        List<String> parts = texts(field);
        if (parts.size() > 2) Collections.addAll(words, parts.getFirst(), parts.getFirst(), parts.get(2));
      }
    }
    return words;
  }

  private static List<String> texts(RespReply list) throws ProtocolException {
    List<String> texts = new ArrayList<>();
    for (RespReply item : ReplyParts.items(list)) texts.add(ReplyParts.text(item));
    return texts;
  }

  /** In a list of names and values, which may end with flags. Null: there is no such list, or no such name. */
  private static RespReply valueOf(RespReply list, String name) throws ProtocolException {
    List<RespReply> items = list == null ? List.of() : ReplyParts.items(list);
    for (int i = 0; i + 1 < items.size(); i += 2)
      if (ReplyParts.text(items.get(i)).equals(name)) return items.get(i + 1);
    return null;
  }

  private static String name(int db, String index) {
    return ReplyValues.wholeName(index.getBytes(StandardCharsets.UTF_8)) + " of db " + db;
  }

  private static byte[] joined(List<Object> words) {
    ByteWriter out = new ByteWriter();
    WriteCommand.of(0, words).writeTo(out);
    return out.finish();
  }
}
