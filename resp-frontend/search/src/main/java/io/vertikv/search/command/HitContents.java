package io.vertikv.search.command;

import io.vertikv.redis.index.IndexField;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.reply.ReplyCodec;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Slice;
import io.vertikv.search.document.KeyContents;
import io.vertikv.search.document.LoadedValue;
import io.vertikv.search.index.QueryScope;
import io.vertikv.search.match.SearchHit;
import io.vertikv.search.query.SearchQuery;
import io.vertikv.store.bytes.ByteWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Loads what FT.SEARCH shows of its hits from their rows. */
final class HitContents {
  private static final int STEPS_PER_HIT = 8;
  /** The bytes are in a store's part, in its copy, and in the reply. */
  private static final int COPIES = 2;
  private static final int FIELD_BYTES = 96;

  private final IndexSpec index;
  private final SearchArguments arguments;
  private final SearchQuery query;
  private final QueryScope scope;

  HitContents(IndexSpec index, SearchArguments arguments, QueryScope scope) {
    this.index = index;
    this.arguments = arguments;
    this.scope = scope;
    query = arguments.query();
  }

  /** Writes the payload, and an array of the names and values of the fields. */
  void write(SearchHit hit, ByteWriter out) {
    Supplier<KeyContents> contents = new Supplier<>() {
      private KeyContents read;

      /** Many queries return only keys and distances, which need no rows. */
      @Override
      public KeyContents get() {
        if (read == null) read = new KeyContents(index, scope.rows(), hit.key(scope.db()), arguments.dialect());
        return read;
      }
    };
    scope.budget().spend(STEPS_PER_HIT);
    Slice payload = arguments.withPayloads() ? contents.get().payload() : null;
    ReplyCodec.write(payload == null ? RespReply.NIL : kept(LoadedValue.of(payload)), out);
    List<RespReply> flat = new ArrayList<>();
    if (arguments.hasContent()) {
      fields(hit, contents).forEach((name, value) -> {
        flat.add(LoadedValue.of(name).reply());
        flat.add(value);
      });
    }
    ReplyCodec.write(RespReply.map(flat), out);
    scope.rows().execution().dropKept();
  }

  private RespReply kept(LoadedValue value) {
    RespReply reply = value.reply();
    scope.budget().keep(reply instanceof RespReply.Bulk bulk ? (long) COPIES * bulk.length() : 0);
    return reply;
  }

  /** As in Redis, distances come first, and then the field that the hits are sorted by. */
  private Map<Slice, RespReply> fields(SearchHit hit, Supplier<KeyContents> contents) {
    Map<String, String> returned = arguments.returned();
    Map<Slice, RespReply> fields = new LinkedHashMap<>();
    for (int i = 0; i < query.distances().size(); i++) {
      String name = query.distances().get(i).name();
      if (hit.distances().get(i) instanceof Double distance && (returned == null || name.equals(returned.get(name))))
        put(fields, slice(name), LoadedValue.of(distance));
    }
    String sortBy = arguments.order().sortBy();
    if (sortBy != null && query.distanceNamed(sortBy) < 0 && (returned == null || sortBy.equals(returned.get(sortBy))))
      put(fields, slice(sortBy), value(hit, sortBy, contents));
    if (returned != null) {
      returned.forEach((name, source) -> put(fields, slice(name), value(hit, source, contents)));
      return fields;
    }
    contents.get().each((name, value) -> {
      String text = new String(name.toByteArray(), StandardCharsets.UTF_8);
      if (query.distanceNamed(text) < 0) put(fields, name, shown(text, value, contents));
    });
    return fields;
  }

  /** Counts each value before the next is read, since one hit may have more than fit into the heap. */
  private void put(Map<Slice, RespReply> fields, Slice name, LoadedValue value) {
    scope.budget().spend(1);
    if (value == null) return;
    scope.budget().keep(FIELD_BYTES + (long) COPIES * name.length());
    fields.put(name, kept(value));
  }

  private LoadedValue value(SearchHit hit, String source, Supplier<KeyContents> contents) {
    int distance = query.distanceNamed(source);
    if (distance >= 0) return hit.distances().get(distance) instanceof Double found ? LoadedValue.of(found) : null;
    return contents.get().get(source) instanceof LoadedValue value ? shown(source, value, contents) : null;
  }

  /** With HIGHLIGHT and SUMMARIZE applied. @param source the name or the identifier of a field */
  private LoadedValue shown(String source, LoadedValue value, Supplier<KeyContents> contents) {
    if (arguments.excerpts().isEmpty()) return value;
    for (IndexField field : index.fields()) {
      if (field.type() == IndexField.Type.TEXT && (field.name().equals(source) || field.identifier().equals(source)))
        return arguments.excerpts().apply(index, field, value, query, contents.get().language(), scope.budget());
    }
    return value;
  }

  private static Slice slice(String text) { return Slice.of(text.getBytes(StandardCharsets.UTF_8)); }
}
