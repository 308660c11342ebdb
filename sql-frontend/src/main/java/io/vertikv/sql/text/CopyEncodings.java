package io.vertikv.sql.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.type.TextForm;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** The encodings of COPY: UTF-8, and those with one byte for each character. Java and PostgreSQL map some characters of the others differently. */
public final class CopyEncodings {
  /** The parts of ISO 8859 that LATIN1 to LATIN10 are. */
  private static final List<Integer> LATIN_PARTS = List.of(1, 2, 3, 4, 9, 10, 13, 14, 15, 16);
  private static final Map<String, String> JAVA_NAMES = Map.of("utf8", "UTF-8", "unicode", "UTF-8", "sqlascii", "UTF-8",
      "koi8", "KOI8-R", "koi8r", "KOI8-R", "koi8u", "KOI8-U", "win866", "IBM866", "win874", "x-windows-874");
  private static final Pattern OTHERS = Pattern
      .compile("abc|alt|big5|euc(cn|jis2004|jp|kr|tw)|gb18030|gbk|johab|mskanji"
          + "|muleinternal|s(hift)?jis(2004)?|tcvn(5712)?|uhc|vscii|win|win(dows)?(866|874|93[26]|949|950)");

  private CopyEncodings() {}

  static Charset named(String written) {
    String name = written.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
    String inJava = javaName(name);
    if (inJava != null && Charset.isSupported(inJava)) return Charset.forName(inJava);
    if (inJava != null || OTHERS.matcher(name).matches()) throw SqlError.unsupported("the encoding " + written);
    throw SqlState.INVALID_PARAMETER_VALUE.error("argument to option \"encoding\" must be a valid encoding name");
  }

  private static String javaName(String name) {
    if (JAVA_NAMES.containsKey(name)) return JAVA_NAMES.get(name);
    if (name.matches("latin([1-9]|10)"))
      return "ISO-8859-" + LATIN_PARTS.get(Integer.parseInt(name.replace("latin", "")) - 1);
    if (name.matches("iso8859([1-9]|1[03-6])")) return name.replace("iso8859", "ISO-8859-");
    return name.matches("win(dows)?125[0-8]") ? name.replaceFirst("[a-z]+", "windows-") : null;
  }

  /** @throws SqlError if the bytes are no text in the encoding, or contain a zero */
  public static String decode(byte[] bytes, Charset encoding) {
    if (encoding.equals(UTF_8)) return TextForm.utf8(bytes);
    try {
      String text = encoding.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      if (text.indexOf(0) < 0) return text;
      throw SqlState.CHARACTER_NOT_IN_REPERTOIRE.error("invalid byte sequence for encoding \"" + encoding + "\": 0x00");
    } catch (CharacterCodingException unmapped) {
      throw untranslatable(encoding, UTF_8, unmapped);
    }
  }

  /** @throws SqlError if the encoding lacks a character */
  public static byte[] encode(String text, Charset encoding) {
    if (encoding.equals(UTF_8) || encoding.newEncoder().canEncode(text)) return text.getBytes(encoding);
    throw untranslatable(UTF_8, encoding, null);
  }

  private static SqlError untranslatable(Charset from, Charset to, Throwable cause) {
    return new SqlError(SqlState.UNTRANSLATABLE_CHARACTER,
        "a character in encoding \"" + from + "\" has no equivalent in encoding \"" + to + "\"", cause);
  }
}
