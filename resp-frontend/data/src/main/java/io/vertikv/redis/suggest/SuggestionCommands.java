package io.vertikv.redis.suggest;

import static io.vertikv.redis.command.CommandSpec.Group.MODULE;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Category;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.command.KeyUse;
import io.vertikv.redis.command.Keys;
import io.vertikv.redis.command.Parse;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.txn.Tx;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** FT.SUG*. */
final class SuggestionCommands {
  static final String ADD = "FT.SUGADD";
  static final String DELETE = "FT.SUGDEL";

  /** Redis' limits. */
  private static final int ADD_WORDS_MAX = 7;
  private static final int GET_WORDS_MAX = 10;
  private static final int PREFIX_BYTES_MAX = 199;
  private static final int PREFIX_CHARACTERS_MAX = 99;
  private static final int USUAL_COUNT = 5;
  /** TRIM leaves out what ranks lower than the best by this factor. */
  private static final int TRIM_FACTOR = 10;
  private static final int SHOWN_BYTES_MAX = 128;
  private static final String NO_ARGUMENT = "Expected an argument, but none provided";
  private static final CommandError BAD_SCORE = new CommandError("ERR invalid score");

  static final List<CommandSpec> TABLE = List.of(
      CommandSpec.write(ADD, -4, Keys.at(1), SuggestionCommands::add).uses(KeyUse.UPDATE).denyOom().in(Category.SEARCH)
          .syntax("key string score:double [INCR] [PAYLOAD payload]")
          .doc(MODULE, "1.0.0", "O(1)", "Adds a suggestion to a dictionary, or changes its score."),
      CommandSpec.read("FT.SUGGET", -3, Keys.at(1), SuggestionCommands::get).in(Category.SEARCH)
          .syntax("key prefix [FUZZY] [WITHSCORES] [WITHPAYLOADS] [MAX max:integer] [TRIM]")
          .doc(MODULE, "1.0.0", "O(N) with N suggestions that match", "Returns the best suggestions for a prefix."),
      CommandSpec.write(DELETE, 3, Keys.at(1), SuggestionCommands::delete).uses(KeyUse.UPDATE).in(Category.SEARCH)
          .syntax("key string").doc(MODULE, "1.0.0", "O(1)", "Removes a suggestion from a dictionary."),
      CommandSpec.read("FT.SUGLEN", 2, Keys.at(1), SuggestionCommands::length).in(Category.SEARCH).syntax("key")
          .doc(MODULE, "1.0.0", "O(1)", "Returns the number of suggestions in a dictionary."));

  /** OPTIMIZE has no effect, in Redis too. */
  private enum GetOption {
    FUZZY, WITHSCORES, WITHPAYLOADS, TRIM, OPTIMIZE, MAX
  }

  private SuggestionCommands() {}

  private static RespReply add(Tx tx, Args args) {
    if (args.count() > ADD_WORDS_MAX) throw Parse.wrongArity(args);
    boolean increments = false;
    byte[] payload = new byte[0];
    for (int at = 4; at < args.count(); at++) {
      if (args.is(at, "INCR")) increments = true;
      else if (!args.is(at, "PAYLOAD")) throw new CommandError("Unknown argument `" + shown(args, at) + "`");
      else if (++at == args.count()) throw new CommandError("Invalid payload: " + NO_ARGUMENT);
      else payload = args.bytes(at);
    }
    SuggestionRows rows = SuggestionRows.open(tx, args.key(1));
    float score = (float) args.decimal(3, BAD_SCORE);
    byte[] text = args.bytes(2);
    // Redis ignores the score 0, but creates the key.
    boolean stores = score != 0 && Suggestion.isStorable(text);
    if (stores) rows.put(merged(rows, new Suggestion(text, score, payload), increments), rows.get(text) == null);
    if (stores || !rows.exists()) rows.save();
    return RespReply.integer(rows.size());
  }

  private static Suggestion merged(SuggestionRows rows, Suggestion given, boolean increments) {
    Suggestion old = rows.get(given.text());
    if (old == null) return given;
    float score = increments ? old.score() + given.score() : given.score();
    if (Float.isNaN(score)) throw BAD_SCORE;
    return new Suggestion(given.text(), score, given.payload().length == 0 ? old.payload() : given.payload());
  }

  private static RespReply delete(Tx tx, Args args) {
    SuggestionRows rows = SuggestionRows.find(tx, args.key(1));
    if (rows == null) return RespReply.integer(0);
    byte[] text = args.bytes(2);
    boolean found = Suggestion.isStorable(text) && rows.get(text) != null;
    if (found) rows.delete(text);
    if (rows.size() == 0) rows.removeKey();
    else if (found) rows.save();
    return RespReply.integer(found ? 1 : 0);
  }

  private static RespReply length(Tx tx, Args args) {
    SuggestionRows rows = SuggestionRows.find(tx, args.key(1));
    return RespReply.integer(rows == null ? 0 : rows.size());
  }

  private static RespReply get(Tx tx, Args args) {
    if (args.count() > GET_WORDS_MAX) throw Parse.wrongArity(args);
    if (args.length(2) > PREFIX_BYTES_MAX) throw new CommandError("Invalid query length");
    Set<GetOption> options = EnumSet.noneOf(GetOption.class);
    long wanted = USUAL_COUNT;
    for (int at = 3; at < args.count(); at++) {
      GetOption option = args.option(at, GetOption.values(),
          new CommandError("Unrecognized argument: " + shown(args, at)));
      options.add(option);
      if (option == GetOption.MAX) wanted = count(args, ++at);
    }
    SuggestionRows rows = SuggestionRows.find(tx, args.key(1));
    if (rows == null) return RespReply.EMPTY_ARRAY;
    byte[] prefix = args.bytes(2);
    if (Suggestion.characters(prefix).length > PREFIX_CHARACTERS_MAX) throw new CommandError("Invalid query");
    return reply(args, rows, options,
        new Completion(tx, rows, prefix, wanted, Completion.STEPS_MAX).find(options.contains(GetOption.FUZZY)));
  }

  private static long count(Args args, int at) {
    if (at == args.count()) throw new CommandError("MAX: " + NO_ARGUMENT);
    double count = args.decimal(at, new CommandError("MAX: Could not convert argument to expected type"));
    if (count < 1 || count >= 1L << Integer.SIZE) throw new CommandError("MAX: Value is outside acceptable bounds");
    return (long) count;
  }

  private static RespReply reply(Args args, SuggestionRows rows, Set<GetOption> options,
      List<Completion.Match> matches) {
    List<RespReply> items = args.replyItems();
    for (Completion.Match match : matches) {
      float top = matches.getFirst().rank();
      if (options.contains(GetOption.TRIM) && top > 0 && match.rank() < (double) top / TRIM_FACTOR) break;
      items.add(RespReply.bulk(match.text()));
      if (options.contains(GetOption.WITHSCORES)) items.add(RespReply.decimal(match.rank()));
      if (!options.contains(GetOption.WITHPAYLOADS)) continue;
      byte[] payload = rows.get(match.text()).payload();
      items.add(payload.length == 0 ? RespReply.NIL : RespReply.bulk(payload));
    }
    return RespReply.array(items);
  }

  private static String shown(Args args, int at) { return Errors.shown(args, at, SHOWN_BYTES_MAX); }
}
