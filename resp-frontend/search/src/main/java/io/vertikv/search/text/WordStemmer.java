package io.vertikv.search.text;

import io.vertikv.redis.index.IndexSpec;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import java.nio.charset.StandardCharsets;
import org.tartarus.snowball.SnowballStemmer;
import org.tartarus.snowball.ext.ArabicStemmer;
import org.tartarus.snowball.ext.ArmenianStemmer;
import org.tartarus.snowball.ext.BasqueStemmer;
import org.tartarus.snowball.ext.CatalanStemmer;
import org.tartarus.snowball.ext.DanishStemmer;
import org.tartarus.snowball.ext.DutchStemmer;
import org.tartarus.snowball.ext.EnglishStemmer;
import org.tartarus.snowball.ext.FinnishStemmer;
import org.tartarus.snowball.ext.FrenchStemmer;
import org.tartarus.snowball.ext.GermanStemmer;
import org.tartarus.snowball.ext.GreekStemmer;
import org.tartarus.snowball.ext.HindiStemmer;
import org.tartarus.snowball.ext.HungarianStemmer;
import org.tartarus.snowball.ext.IndonesianStemmer;
import org.tartarus.snowball.ext.IrishStemmer;
import org.tartarus.snowball.ext.ItalianStemmer;
import org.tartarus.snowball.ext.LithuanianStemmer;
import org.tartarus.snowball.ext.NepaliStemmer;
import org.tartarus.snowball.ext.NorwegianStemmer;
import org.tartarus.snowball.ext.PortugueseStemmer;
import org.tartarus.snowball.ext.RomanianStemmer;
import org.tartarus.snowball.ext.RussianStemmer;
import org.tartarus.snowball.ext.SerbianStemmer;
import org.tartarus.snowball.ext.SpanishStemmer;
import org.tartarus.snowball.ext.SwedishStemmer;
import org.tartarus.snowball.ext.TamilStemmer;
import org.tartarus.snowball.ext.TurkishStemmer;
import org.tartarus.snowball.ext.YiddishStemmer;

/** The Snowball stemmer of one language. For one thread. */
public final class WordStemmer {
  /** An index has a word's stem behind this sign, beside the word. */
  public static final byte MARK = '+';
  /** Redis indexes no stem for a shorter word. */
  private static final int INDEXED_BYTES_MIN = 4;
  /** No word of a language is longer, and some stemmers take quadratic time. */
  private static final int WORD_BYTES_MAX = 256;

  private final SnowballStemmer snowball;

  /** @param language one of {@link IndexSpec#LANGUAGES} */
  public WordStemmer(String language) {
    snowball = switch (language) {
      case "arabic" -> new ArabicStemmer();
      case "armenian" -> new ArmenianStemmer();
      case "basque" -> new BasqueStemmer();
      case "catalan" -> new CatalanStemmer();
      case "danish" -> new DanishStemmer();
      case "dutch" -> new DutchStemmer();
      case "english" -> new EnglishStemmer();
      case "finnish" -> new FinnishStemmer();
      case "french" -> new FrenchStemmer();
      case "german" -> new GermanStemmer();
      case "greek" -> new GreekStemmer();
      case "hindi" -> new HindiStemmer();
      case "hungarian" -> new HungarianStemmer();
      case "indonesian" -> new IndonesianStemmer();
      case "irish" -> new IrishStemmer();
      case "italian" -> new ItalianStemmer();
      case "lithuanian" -> new LithuanianStemmer();
      case "nepali" -> new NepaliStemmer();
      case "norwegian" -> new NorwegianStemmer();
      case "portuguese" -> new PortugueseStemmer();
      case "romanian" -> new RomanianStemmer();
      case "russian" -> new RussianStemmer();
      case "serbian" -> new SerbianStemmer();
      case "spanish" -> new SpanishStemmer();
      case "swedish" -> new SwedishStemmer();
      case "tamil" -> new TamilStemmer();
      case "turkish" -> new TurkishStemmer();
      case "yiddish" -> new YiddishStemmer();
      default -> throw new IllegalArgumentException("no stemmer for " + language);
    };
  }

  /** The word itself if it has no other stem. */
  public Bytes stem(Bytes word) {
    if (word.length() > WORD_BYTES_MAX) return word;
    String text = new String(word.array(), StandardCharsets.UTF_8);
    if (text.indexOf(0xFFFD) >= 0) return word;
    snowball.setCurrent(text);
    snowball.stem();
    String stem = snowball.getCurrent();
    return stem.equals(text) ? word : Bytes.utf8(stem);
  }

  /** The term that an index has beside the word; null: none. */
  public Bytes indexedStem(Bytes word) {
    Bytes stem = word.length() < INDEXED_BYTES_MIN ? word : stem(word);
    return stem.equals(word) ? null : marked(stem);
  }

  public static Bytes marked(Bytes stem) {
    return Bytes.of(new ByteWriter(1 + stem.length()).u8(MARK).raw(stem.array()).toByteArray());
  }
}
