package io.vertikv.proof.decoders;

import java.io.IOException;
import java.util.List;

/** The list of the decoders, by the names that {@code --only} takes. */
final class TestedDecoders {
  private interface Maker {
    TestedDecoder make() throws IOException;
  }

  private record Row(String name, Maker maker) {}

  private static final List<Row> TABLE = List.of(
      new Row("resp-request", RespDecoders::requests),
      new Row("client-reply", RespDecoders::clientReplies),
      new Row("transfer-resp", RespDecoders::transferInput),
      new Row("dump", RdbDecoders::payloads),
      new Row("restore-part", RdbDecoders::parts),
      new Row("filter-chunk", RdbDecoders::filterChunks),
      new Row("rdb-file", RdbDecoders::files),
      new Row("aof-file", AofDecoders::files),
      new Row("aof-manifest", AofDecoders::manifests),
      new Row("backup-manifest", BackupDecoders::manifests),
      new Row("backup-part", BackupDecoders::parts),
      new Row("sql-message", SqlMessageDecoder::messages),
      new Row("sql-scram", ScramDecoder::exchanges),
      new Row("sql-text", SqlDecoders::statements),
      new Row("sql-definition", SqlSessionDecoders::definitions),
      new Row("sql-pattern", SqlSessionDecoders::patterns),
      new Row("sql-text-value", SqlDecoders::textValues),
      new Row("sql-binary-value", SqlDecoders::binaryValues),
      new Row("copy-text", SqlDecoders::copyLines),
      new Row("copy-binary", SqlDecoders::copyBinary),
      new Row("protobuf", ProtobufDecoder::messages),
      new Row("grpc-frame", GrpcDecoders::frames),
      new Row("grpc-batch", GrpcDecoders::batches),
      new Row("store-message", StoreDecoders::messages),
      new Row("acl-file", OperatorFileDecoders::users),
      new Row("settings-file", OperatorFileDecoders::settings),
      new Row("search-query", SearchDecoders::queries),
      new Row("search-expression", SearchDecoders::expressions),
      new Row("json", JsonDecoders::documentsAndPaths),
      new Row("lua-source", LuaDecoders::source),
      new Row("lua-cjson", LuaDecoders::json),
      new Row("lua-cmsgpack", LuaDecoders::messagePack),
      new Row("lua-struct", LuaDecoders::struct));

  private TestedDecoders() {}

  static List<String> names() { return TABLE.stream().map(Row::name).toList(); }

  static TestedDecoder named(String name) throws IOException { return TABLE.get(names().indexOf(name)).maker().make(); }
}
