package io.vertikv.search.hybrid;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.search.pipeline.StepWords;
import io.vertikv.search.query.OptionWords;
import io.vertikv.search.text.Letters;
import java.util.List;

/**
 * The clause COMBINE.
 *
 * @param window   so many documents of each ranking count
 * @param constant of RRF
 * @param alpha    of LINEAR: the weight of the text's score
 * @param beta     of LINEAR: the weight of the vector's score
 * @param alias    of the combined score; null: none
 */
record RankFusion(boolean isLinear, int window, double constant, double alpha, double beta, String alias) {
  static final RankFusion DEFAULT = new RankFusion(false, 20, 60, 0.3, 0.7, null);

  /** Behind the word COMBINE. */
  static RankFusion read(OptionWords words) {
    boolean isLinear = words.skip("LINEAR");
    if (!isLinear && !words.skip("RRF"))
      throw new CommandError("Unknown COMBINE method `" + Letters.shown(words.bytes("COMBINE")) + "`");
    String method = isLinear ? "LINEAR" : "RRF";
    int window = DEFAULT.window;
    double constant = DEFAULT.constant;
    Double alpha = null;
    Double beta = null;
    String alias = null;
    for (OptionWords options = StepWords.of(words.hasInteger() ? words.counted(method) : List.of()); options
        .hasMore();) {
      if (options.skip("WINDOW")) window = StepWords.positive(options, "WINDOW");
      else if (options.skip("YIELD_SCORE_AS")) alias = options.text("YIELD_SCORE_AS");
      else if (!isLinear && options.skip("CONSTANT")) constant = StepWords.decimal(options, "CONSTANT");
      else if (isLinear && options.skip("ALPHA")) alpha = StepWords.decimal(options, "ALPHA");
      else if (isLinear && options.skip("BETA")) beta = StepWords.decimal(options, "BETA");
      else throw StepWords.unknown(options, method);
    }
    if (constant < 0) throw new CommandError("Bad arguments for CONSTANT: Value is outside acceptable bounds");
    if ((alpha == null) != (beta == null))
      throw new CommandError("Missing value for " + (alpha == null ? "ALPHA" : "BETA"));
    if (alias == null && words.skip("YIELD_SCORE_AS")) alias = words.text("YIELD_SCORE_AS");
    return new RankFusion(isLinear, window, constant, alpha == null ? DEFAULT.alpha : alpha,
        beta == null ? DEFAULT.beta : beta, alias);
  }

  /** What a document gets for its place in the text's ranking. @param rank from 1 */
  double ofText(int rank, double score) {
    return isLinear ? alpha * score : 1 / (constant + rank);
  }

  double ofVector(int rank, double similarity) { return isLinear ? beta * similarity : 1 / (constant + rank); }
}
