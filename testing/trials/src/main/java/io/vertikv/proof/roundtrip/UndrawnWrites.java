package io.vertikv.proof.roundtrip;

import static io.vertikv.proof.wire.WireReply.items;
import static io.vertikv.proof.wire.WireReply.text;

import io.vertikv.proof.wire.WireReply;
import io.vertikv.redis.replay.BatchedKey;
import io.vertikv.store.bytes.ByteWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The writing commands that need another server, or a state or an argument that random commands hardly ever produce. */
final class UndrawnWrites {
  private final Copies copies;
  private final SmallNode node;
  private final WriteCoverage coverage;

  UndrawnWrites(Copies copies, WriteCoverage coverage) {
    this.copies = copies;
    this.coverage = coverage;
    node = copies.original();
  }

  private void send(List<String> command) throws IOException {
    if (copies.takesEffect(node.wire(), command)) coverage.tookEffect(command);
  }

  /** Must come before all other writes, whose results FLUSHALL would delete. */
  void run() throws IOException {
    node.call("SET", "flushed", "v");
    send(List.of("FLUSHALL"));
    node.call("RAW.SET", "flushed", "v");
    send(List.of("RAW.DELRANGE", "f", "g"));
    tikvKeys();
    node.call("RPUSH", "list", "a", "b");
    send(List.of("RESTORE-PART", "part", "NEW", "4000000000000", text(node.call("DUMP", "list"))));
    ByteWriter batch = new ByteWriter();
    new BatchedKey(new byte[]{'k'}, 0, false, new byte[]{'v'}).writeTo(batch);
    send(List.of("RESTORE-KEYS", new String(batch.toByteArray(), StandardCharsets.ISO_8859_1)));
    send(List.of("REPLAY", "round-trip", "", "done", "0", "3", "SET", "replayed", "v"));
    node.call("REPLAY", "round-trip", "done", "");
    send(List.of("MIGRATE", SmallNode.HOST, "" + copies.copy().port(), "list", "14",
        "" + SmallNode.TIMEOUT_MILLIS, "AUTH2", SmallNode.LOGIN.user(), SmallNode.LOGIN.password()));
    copies.copy().pipeline(List.of(List.of("SELECT", "14"), List.of("DEL", "list"), List.of("SELECT", "0")));
    for (String filter : List.of("BF", "CF")) loadChunks(filter);
    compact();
    indexes();
    rules();
    node.call("JSON.SET", "document", "$", "[\"a\",3,true]");
    send(List.of("JSON.STRAPPEND", "document", "$[0]", "\"b\""));
    send(List.of("JSON.NUMPOWBY", "document", "$[1]", "2"));
    send(List.of("JSON.TOGGLE", "document", "$[2]"));
    send(List.of("FUNCTION", "LOAD", "#!lua name=deleted\nredis.register_function('deleted', function() end)"));
    send(List.of("FUNCTION", "DELETE", "deleted"));
    node.call("ACL", "SETUSER", "reader", "on", ">secret", "~k*", "+get");
    node.call("CONFIG", "SET", "slowlog-max-len", "77");
    node.call("CONFIG", "REWRITE");
    copies.check(DataImage.Scope.ALL);
  }

  private void indexes() throws IOException {
    for (String line : List.of("FT._CREATEIFNX kept PREFIX 1 indexed: SCHEMA t TEXT",
        "FT._ALTERIFNX kept SCHEMA ADD n NUMERIC", "FT._ALIASADDIFNX stays kept", "FT._ALIASADDIFNX goes kept",
        "FT._ALIASDELIFX goes", "FT._CREATEIFNX dropped PREFIX 1 indexed: SCHEMA t TAG", "FT._DROPINDEXIFX dropped"))
      send(List.of(line.split(" ")));
  }

  private void rules() throws IOException {
    for (String line : List.of("TS.CREATE samples", "TS.CREATE sums", "TS.CREATERULE samples sums AGGREGATION min 10",
        "TS.DELETERULE samples sums", "TS.CREATERULE samples sums AGGREGATION sum 10",
        "TS.MADD samples 1 1 samples 11 2 samples 2 3"))
      send(List.of(line.split(" ")));
  }

  private void tikvKeys() throws IOException {
    for (String key : List.of("deleted", "flushed", "kept", "removed"))
      send(List.of("TIKV.SET", key, "v", "2", "NEWEST", "1", "0", "0", "0"));
    send(List.of("TIKV.DEL", "deleted", "4", "NEWEST", "3", "0", "0", "0"));
    send(List.of("TIKV.DELRANGE", "f", "g"));
    send(List.of("TIKV.ROW", "removed", "\0"));
  }

  /** Each CF.DEL may compact the filter too, so room is made by loading an empty first sub-filter. */
  private void compact() throws IOException {
    node.call("CF.RESERVE", "compacted", "4");
    for (int item = 0; item < 8; item++) node.call("CF.ADD", "compacted", "item" + item);
    node.call("CF.LOADCHUNK", "compacted", "5", "\0".repeat(4));
    send(List.of("CF.COMPACT", "compacted"));
  }

  private void loadChunks(String filter) throws IOException {
    node.call(filter + ".ADD", filter, "item");
    List<WireReply> chunk = items(node.call(filter + ".SCANDUMP", filter, "0"));
    while (chunk.getFirst() instanceof WireReply.Number(long position) && position != 0) {
      send(List.of(filter + ".LOADCHUNK", filter + ":loaded", "" + position, text(chunk.getLast())));
      chunk = items(node.call(filter + ".SCANDUMP", filter, "" + position));
    }
  }
}
