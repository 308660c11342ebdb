package io.vertikv.proof.differential;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Reads replies of RESP2 and RESP3, byte by byte: what may look alike to a client is told apart here. */
final class Replies {
  private static final Pattern LENGTH = Pattern.compile("[0-9]{1,9}");

  private final InputStream in;

  Replies(InputStream in) { this.in = in; }

  /** @throws EOFException when the connection ends before the reply does */
  Value next() throws IOException {
    String line = line();
    if (line.isEmpty()) throw new IOException("an empty line where a reply must begin");
    char type = line.charAt(0);
    String rest = line.substring(1);
    return switch (type) {
      case '+', '-', ':', ',', '#', '(' -> Value.of(type, rest);
      case '_' -> Value.of(Value.NULL, "_");
      case '$', '=', '!' -> rest.equals("-1") ? Value.of(Value.NULL, line) : Value.of(type, bulk(length(rest)));
      case '*', '~', '>' -> rest.equals("-1") ? Value.of(Value.NULL, line) : Value.of(type, items(length(rest)));
      case '%' -> Value.of(type, items(2 * length(rest)));
      default -> throw new IOException("no reply begins with " + CommandWords.quoted(line));
    };
  }

  private static int length(String text) throws IOException {
    if (!LENGTH.matcher(text).matches()) throw new IOException("a length of " + CommandWords.quoted(text));
    return Integer.parseInt(text);
  }

  private List<Value> items(int count) throws IOException {
    List<Value> items = new ArrayList<>();
    for (int i = 0; i < count; i++) items.add(next());
    return items;
  }

  private String bulk(int length) throws IOException {
    byte[] bytes = in.readNBytes(length);
    if (bytes.length < length) throw new EOFException("closed within a reply");
    if (in.read() != '\r' || in.read() != '\n') throw new IOException("a text is longer than it said");
    return withoutCachedCount(new String(bytes, StandardCharsets.ISO_8859_1));
  }

  /** Redis notes in a HyperLogLog what PFCOUNT has answered; here a read writes nothing. */
  private static String withoutCachedCount(String text) {
    return text.startsWith("HYLL") && text.length() >= 16
        ? text.substring(0, 8) + "\0".repeat(8) + text.substring(16)
        : text;
  }

  private String line() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int b = in.read(); b != '\r'; b = in.read()) {
      if (b < 0) throw new EOFException(line.isEmpty() ? "closed" : "closed within a reply");
      line.append((char) b);
    }
    if (in.read() != '\n') throw new IOException("CR without LF");
    return line.toString();
  }
}
