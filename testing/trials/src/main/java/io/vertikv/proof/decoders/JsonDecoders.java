package io.vertikv.proof.decoders;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertikv.proof.decoders.TestedDecoder.MemoryBound;
import io.vertikv.proof.decoders.TestedDecoder.Vocabulary;
import io.vertikv.redis.reply.CommandError;
import java.util.List;

/** The parsers of the JSON type: of documents, and of paths. */
final class JsonDecoders {
  private static final String DOCUMENT = "{\"a\":[1,-2.5e3,\"x\\u00e9\\n\",null,true],\"b\":{\"c\":[{\"d\":1},{\"d\":\"e\"}]}}";
  private static final List<String> PATHS = List.of("$", ".a[0]", "$..d", "$.a[1:4:2]", "$['a','b'][*]", "$.a[-1,0]",
      "b[\"c\"]", "$.b.c[?(@.d > 0 && (@.d != 'e' || @.x == null))]", "$..c[?(@.d =~ \"^(e|f){1,2}$\")].d",
      "$.a[?(@ <= $.b.c[0].d)]");
  private static final Vocabulary JSON = Vocabulary.of(
      "{ } [ ] {\"a\": , : \" \\ \\u \\ud800 e- . .. * $ @ ?( ( ) [?(@ && || ! =~ null",
      LengthForm.DECIMAL);

  private JsonDecoders() {}

  static TestedDecoder documentsAndPaths() {
    return new TestedDecoder(random -> random.nextBoolean()
        ? new DecoderSample("document", DOCUMENT.getBytes(UTF_8), input -> setAndGet(input.bytes(), "$"))
        : new DecoderSample("path", Draws.oneOf(PATHS, random).getBytes(UTF_8),
            input -> setAndGet(DOCUMENT, input.bytes())),
        JSON, List.of(CommandError.class), new MemoryBound(8L * AnnouncedMemory.BYTES_MAX, 512));
  }

  private static void setAndGet(Object document, Object path) {
    ScratchTx tx = new ScratchTx();
    tx.run("JSON.SET", "key", "$", document);
    tx.run("JSON.GET", "key", path);
  }
}
