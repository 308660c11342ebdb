package io.vertikv.proof.decoders;

import io.vertikv.proof.decoders.TestedDecoder.Vocabulary;
import io.vertikv.sql.memory.RunningWork;
import io.vertikv.sql.pg.BindValues;
import io.vertikv.sql.pg.MessageCutter;
import io.vertikv.sql.pg.PgLogin;
import io.vertikv.sql.pg.PgMessage;
import io.vertikv.sql.type.ColumnType;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The readers of PostgreSQL's messages. Without a session nothing is executed, so this class takes the part of {@code QueryProtocol}: it
 * asks each message for the fields of its type.
 */
final class SqlMessageDecoder {
  static final int PROTOCOL_3_0 = 3 << Short.SIZE;

  private final MessageCutter cutter = new MessageCutter(RunningWork::hold, this::logIn, this::read);
  /** Of the last Parse; an element is null if the client leaves the type open. */
  private final List<ColumnType> types = new ArrayList<>();

  private SqlMessageDecoder() {}

  static TestedDecoder messages() throws IOException {
    SqlSamples samples = new SqlSamples();
    return new TestedDecoder(random -> {
      List<SqlSamples.Typed> values = Draws.some(3, random, () -> samples.value(random));
      List<Buffer> messages = connection(values, random.nextBoolean());
      DecoderSample.Call call = SqlSamples.inConnection(input -> new SqlMessageDecoder().receive(input));
      if (random.nextInt(3) == 0)
        return new DecoderSample("stream", framed(messages), call).allowing(SqlSamples.extraBytes(values));
      // The damaged message gets its right length, so that its fields are read.
      int chosen = random.nextInt(messages.size());
      return new DecoderSample("message " + chosen, messages.get(chosen).getBytes(), damaged -> {
        List<Buffer> all = new ArrayList<>(messages);
        all.set(chosen, Buffer.buffer(damaged));
        return framed(all);
      }, call).allowing(SqlSamples.extraBytes(values));
    }, Vocabulary.of("\0 \0\0 \0\1 \377\377 \377\377\377\377 S\0\0\0\4 Q P B F options\0 -c _pq_. \\ = \303",
        LengthForm.BIG_ENDIAN),
        SqlSamples.SQL_ERROR, SqlSamples.MEMORY);
  }

  /** Messages without their lengths. All but the first begin with their type. */
  private static List<Buffer> connection(List<SqlSamples.Typed> values, boolean binary) {
    Buffer parse = Buffer.buffer("Pname\0select $1\0").appendShort((short) values.size());
    Buffer bind = Buffer.buffer("B\0name\0\0\1\0" + (binary ? "\1" : "\0")).appendShort((short) values.size());
    for (SqlSamples.Typed value : values) {
      parse.appendInt(value.type().oid());
      SqlDecoders.appendField(binary ? value.binary() : Buffer.buffer(value.text()), bind);
    }
    return List.of(
        Buffer.buffer().appendInt(PROTOCOL_3_0)
            .appendString("user\0default\0options\0-c work_mem=1\\ MB --time-zone=UTC\0\0"),
        Buffer.buffer("Qselect 1\0"), parse, bind.appendString("\0\1\0\1"), Buffer.buffer("DP\0"),
        Buffer.buffer("E\0\0\0\0\0"),
        Buffer.buffer("CSname\0"), Buffer.buffer("S"));
  }

  static byte[] framed(List<Buffer> messages) {
    Buffer stream = Buffer.buffer();
    for (Buffer message : messages) {
      int typeBytes = stream.length() == 0 ? 0 : Math.min(1, message.length());
      stream.appendBytes(message.getBytes(0, typeBytes)).appendInt(Integer.BYTES + message.length() - typeBytes)
          .appendBytes(message.getBytes(typeBytes, message.length()));
    }
    return stream.getBytes();
  }

  private void receive(DecoderInput input) {
    for (byte[] piece : input.pieces()) {
      Buffer bytes = Buffer.buffer(piece);
      for (int at = 0; at < piece.length;) at = cutter.take(bytes, at);
    }
  }

  private boolean logIn(PgMessage message) {
    Objects.requireNonNull(new PgLogin(message.integer(), message).user());
    cutter.loggedIn();
    return true;
  }

  private void read(PgMessage message) {
    switch (message.type()) {
      case 'Q' -> SqlDecoders.parse(message.string());
      case 'P' -> readParse(message);
      case 'B' -> readBind(message);
      case 'D', 'C' -> {
        message.code();
        message.string();
      }
      case 'E' -> {
        message.string();
        message.integer();
      }
      default -> {
        return;
      }
    }
    message.end();
  }

  private void readParse(PgMessage message) {
    message.string();
    SqlDecoders.parse(message.string());
    types.clear();
    for (int left = message.count(); left > 0; left--) types.add(ColumnType.ofOid(message.integer()));
  }

  private void readBind(PgMessage message) {
    message.string();
    message.string();
    BindValues values = new BindValues(message);
    // Only the analysis of a statement finds the types that are left open, and those of users.
    for (int i = 0; i < types.size(); i++)
      if (types.get(i) != null && types.get(i).user() == null) values.value(i, types.get(i), SqlSamples.ZONE);
  }
}
