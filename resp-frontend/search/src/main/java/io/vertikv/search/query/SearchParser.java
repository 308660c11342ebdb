package io.vertikv.search.query;

import io.vertikv.redis.index.IndexField;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.search.query.QueryToken.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;

/**
 * Parses a query by precedence climbing. The dialects differ in their tokens and in how strongly those bind ({@link Kind}).
 * A method returns null for a part that says nothing, such as a stop word.
 */
public final class SearchParser {
  private static final int QUERY_BYTES_MAX = 4 << 20;
  private static final int DEPTH_MAX = 128;
  private static final int EDITS_MAX = 3;

  private final IndexSpec index;
  private final QueryOptions options;
  private final int dialect;
  private final QueryLexer tokens;
  private final QueryOperands operands;
  private final WordClauses words;
  private final FieldClauses fields;
  private final VectorClauses vectors;
  /** The conjunctions and alternatives that take further parts, instead of becoming a part themselves. */
  private final Set<Clause> open = Collections.newSetFromMap(new IdentityHashMap<>());
  private TextFields textFields;
  private boolean isInField;
  private int depth;

  private SearchParser(IndexSpec index, byte[] text, QueryOptions options, LongConsumer keep) {
    this.index = index;
    this.options = options;
    dialect = options.dialect();
    tokens = new QueryLexer(text, dialect);
    operands = new QueryOperands(tokens, options, keep);
    words = new WordClauses(index, options, operands);
    fields = new FieldClauses(index, tokens, operands, dialect);
    vectors = new VectorClauses(index, tokens, operands, fields);
    textFields = options.fields(index);
  }

  /**
   * @param keep is told of the memory that the query takes
   * @throws CommandError the text is no query for this index, or exceeds a limit
   */
  public static SearchQuery parse(IndexSpec index, byte[] text, QueryOptions options, LongConsumer keep) {
    if (text.length > QUERY_BYTES_MAX)
      throw new CommandError("ERR a query is limited to " + QUERY_BYTES_MAX + " bytes");
    return new SearchParser(index, text, options, keep).query();
  }

  private SearchQuery query() {
    Clause clause = tokens.peek().is(Kind.END) ? null : expression(0);
    SearchQuery.Nearest nearest = null;
    if (dialect > 1 && tokens.skip(Kind.ARROW)) {
      tokens.expectSign('[');
      if (clause == null) clause = new Clause.Everything();
      nearest = vectors.nearest(!(clause instanceof Clause.Everything));
    }
    tokens.expect(Kind.END);
    List<Clause> parts = new ArrayList<>(options.filters());
    parts.addFirst(clause == null ? Clause.nothing() : clause);
    Clause whole = parts.size() == 1 ? parts.getFirst() : new Clause.And(parts, null);
    ClauseDepth.check(whole, 2 * DEPTH_MAX);
    // As in Redis, KNN without a filter has nothing to score.
    boolean scores = nearest == null || !(whole instanceof Clause.Everything) || !options.formula().countsWords();
    return new SearchQuery(whole, nearest, vectors.distances(), scores ? options.formula() : ScoreFormula.NONE);
  }

  /** Reads on while the next token binds more strongly than the operator on the left. */
  private Clause expression(int strength) {
    if (++depth > DEPTH_MAX) throw ClauseDepth.tooDeep(DEPTH_MAX);
    Clause left = operand(strength);
    while (tokens.peek().kind().strength(dialect) > strength) {
      if (tokens.peek().is(Kind.ARROW) && depth == 1 && tokens.byteAfterNext() == '[') break;
      if (left instanceof Clause.Everything) throw tokens.syntaxError();
      if (tokens.skip(Kind.ARROW)) left = withAttributes(left, operands.attributes());
      else if (tokens.skip(Kind.OR)) left = or(left, operandOf(Kind.OR));
      else left = and(left, operandOf(Kind.AND));
    }
    depth--;
    return left;
  }

  private Clause operandOf(Kind operator) { return expression(operator.strength(dialect)); }

  /** @param strength 0 if no operator precedes it */
  private Clause operand(int strength) {
    if (strength == 0 && (dialect > 1 || depth == 1) && !isInField && tokens.skipSign('*'))
      return new Clause.Everything();
    if (tokens.skip(Kind.OPEN)) {
      Clause inner = expression(0);
      if (inner instanceof Clause.Everything && strength > 0) throw tokens.syntaxError();
      tokens.expectSign(')');
      return inner;
    }
    if (tokens.peek().is(Kind.MINUS) || tokens.peek().is(Kind.TILDE)) operands.countOperator();
    if (tokens.skip(Kind.MINUS)) return operandOf(Kind.MINUS) instanceof Clause part ? new Clause.Not(part) : null;
    if (tokens.skip(Kind.TILDE))
      return operandOf(Kind.TILDE) instanceof Clause part ? new Clause.Preferred(part) : null;
    if (tokens.peek().is(Kind.FIELD) && (dialect == 1 || !isInField)) return ofField(tokens.take());
    if (tokens.peek().is(Kind.PERCENT)) return fuzzy();
    if (operands.hasPattern()) return words.pattern(textFields);
    if (dialect == 1) return tokens.skip(Kind.QUOTE) ? quotedWords() : wordsInRow();
    if (tokens.peek().is(Kind.QUOTED)) return words.phrase(tokens.take(), textFields);
    QueryToken term = operands.term();
    if (term.isWord("ismissing") && !isInField) return fields.missing();
    return words.isStopWord(term) ? null : words.word(term, textFields);
  }

  /** In dialect 1, words in a row bind more strongly than any operator. */
  private Clause wordsInRow() {
    QueryToken first = operands.term();
    if (words.isStopWord(first)) return null;
    Clause row = words.word(first, textFields);
    for (int count = 1; operands.hasTerm() && !words.isStopWord(tokens.peek()); count++) {
      if (count > 1 && tokens.peek().is(Kind.NUMBER)) break;
      row = and(row, words.word(tokens.take(), textFields));
    }
    return row;
  }

  /** A phrase of dialect 1. Its first two words must not be stop words. */
  private Clause quotedWords() {
    List<Clause> phrase = new ArrayList<>();
    do {
      if (!words.isStopWord(tokens.peek())) phrase.add(words.exactWord(operands.term(), textFields));
      else if (phrase.size() < 2) throw tokens.syntaxError();
      else tokens.take();
    } while (!tokens.skip(Kind.QUOTE));
    return words.phrase(phrase);
  }

  private Clause fuzzy() {
    int edits = 0;
    while (edits < EDITS_MAX && tokens.skip(Kind.PERCENT)) edits++;
    TermPattern pattern = operands.fuzzy(edits);
    for (int i = 0; i < edits; i++) tokens.expect(Kind.PERCENT);
    return new Clause.Words(pattern, textFields);
  }

  private Clause ofField(QueryToken name) {
    fields.field(name);
    if (tokens.peek().is(Kind.COMPARISON)) return fields.comparison(name);
    List<QueryToken> names = new ArrayList<>(List.of(name));
    while (tokens.skip(Kind.OR)) {
      operands.count(0);
      names.add(operands.term());
    }
    tokens.expectSign(':');
    if (names.size() == 1 && tokens.skipSign('{')) return fields.tags(name);
    if (names.size() == 1 && tokens.skipSign('['))
      return dialect > 1 && tokens.peek().is(Kind.WORD) ? vectors.range(name) : fields.rangeOrCircle(name);
    return textIn(names);
  }

  private Clause textIn(List<QueryToken> names) {
    TextFields named = TextFields.NONE;
    for (QueryToken name : names) {
      if (!fields.check(name, IndexField.Type.TEXT)) continue;
      named = named.or(TextFields.of(index, index.fields().get(fields.field(name))::equals));
    }
    TextFields outer = textFields;
    boolean wasInField = isInField;
    textFields = outer.and(named);
    isInField = true;
    Clause clause = operandOf(Kind.IN_FIELD);
    textFields = outer;
    isInField = wasInField;
    open.remove(clause);
    return clause;
  }

  private Clause and(Clause left, Clause right) {
    if (left == null || right == null) return left == null ? right : left;
    Clause.And whole = left instanceof Clause.And and && open.contains(and)
        ? and
        : new Clause.And(new ArrayList<>(List.of(left)), proximity(options.slop(), options.isInOrder()));
    if (right instanceof Clause.And and && open.remove(and)) whole.parts().addAll(and.parts());
    else whole.parts().add(right);
    open.add(whole);
    return whole;
  }

  private Clause or(Clause left, Clause right) {
    if (left == null || right == null) return left == null ? right : left;
    Clause.Or whole = left instanceof Clause.Or or && open.contains(or)
        ? or
        : new Clause.Or(new ArrayList<>(List.of(left)));
    whole.parts().add(right);
    open.add(whole);
    return whole;
  }

  private static Proximity proximity(int slop, boolean inOrder) {
    return slop < 0 && !inOrder ? null : new Proximity(slop < 0 ? Integer.MAX_VALUE : slop, inOrder);
  }

  private Clause withAttributes(Clause given, Map<String, String> attributes) {
    if (given == null) return null;
    open.remove(given);
    Clause clause = given instanceof Clause.Ball ball ? vectors.withAttributes(ball, attributes) : given;
    ClauseAttributes read = ClauseAttributes.of(attributes);
    if (clause instanceof Clause.And and && and.proximity() != Proximity.EXACT)
      clause = new Clause.And(and.parts(),
          proximity(read.slop() < 0 ? options.slop() : read.slop(), read.inOrder() || options.isInOrder()));
    return read.weight() == 1 ? clause : new Clause.Weighted(clause, read.weight());
  }
}
