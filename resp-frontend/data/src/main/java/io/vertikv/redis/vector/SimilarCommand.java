package io.vertikv.redis.vector;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Parse;
import io.vertikv.redis.datatype.graph.VectorGraphs;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Slice;
import io.vertikv.redis.vector.NearestElements.Match;
import io.vertikv.txn.Tx;
import java.util.List;

/** VSIM, and VLINKS, which answers with the nearest elements because the links differ between replicas. */
final class SimilarCommand {
  private static final int DEFAULT_COUNT = 10;
  private static final CommandError NO_ELEMENT = new CommandError("ERR element not found in set");
  private static final CommandError BAD_COUNT = new CommandError("ERR invalid COUNT");
  private static final CommandError BAD_EPSILON = new CommandError("ERR invalid EPSILON");
  private static final CommandError BAD_FILTER_EFFORT = new CommandError("ERR invalid FILTER-EF");
  private static final CommandError BAD_OPTION = new CommandError("ERR syntax error in VSIM command");

  private boolean withScores;
  private boolean withAttributes;
  private boolean exact;
  private long count = DEFAULT_COUNT;
  private float epsilon = 2;
  private int effort = NearestElements.DEFAULT_EFFORT;
  private long filterEffort = Long.MAX_VALUE;
  private AttributeFilter filter;

  /** NOTHREAD only chooses a thread in Redis. */
  private SimilarCommand(Tx tx, Args args, int from) {
    for (int at = from; at < args.count(); at++) {
      if (args.is(at, "WITHSCORES")) withScores = true;
      else if (args.is(at, "WITHATTRIBS")) withAttributes = true;
      else if (args.is(at, "TRUTH")) exact = true;
      else if (!args.is(at, "NOTHREAD")) readOption(tx, args, at++);
    }
  }

  private void readOption(Tx tx, Args args, int at) {
    if (at + 1 == args.count()) throw BAD_OPTION;
    if (args.is(at, "COUNT")) count = Parse.atLeastOne(args, at + 1, BAD_COUNT);
    else if (args.is(at, "EPSILON")) epsilon = positive(args.decimal(at + 1, BAD_EPSILON));
    else if (args.is(at, "EF"))
      effort = (int) Parse.between(args, at + 1, 1, VectorShape.EFFORT_MAX, AddVectorCommand.BAD_EFFORT);
    else if (args.is(at, "FILTER-EF")) filterEffort = Parse.atLeastOne(args, at + 1, BAD_FILTER_EFFORT);
    else if (args.is(at, "FILTER")) filter = FilterCompiler.compile(args.slice(at + 1), tx.execution());
    else throw BAD_OPTION;
  }

  private static float positive(double value) {
    if (value <= 0) throw BAD_EPSILON;
    return (float) value;
  }

  static RespReply similar(Tx tx, Args args, VectorGraphs graphs) {
    VectorSet set = VectorSet.find(tx, args.key(1));
    if (set == null) return RespReply.EMPTY_ARRAY;
    VectorShape shape = set.shape();
    VectorArgument given = args.is(2, "ELE") ? vectorOf(set, args.slice(3)) : VectorArgument.at(tx, args, 2);
    Embedding query = given.encode(shape, shape.projects() && given.values().length != shape.dimensions());
    SimilarCommand options = new SimilarCommand(tx, args, given.end());
    return options.reply(args, options.search(tx, set, query, graphs));
  }

  /** As in Redis, it is quantized once more. */
  private static VectorArgument vectorOf(VectorSet set, Slice name) {
    VectorElement element = set.element(name);
    if (element == null) throw NO_ELEMENT;
    return new VectorArgument(set.shape().decode(element.vector()), 4);
  }

  private List<Match> search(Tx tx, VectorSet set, Embedding query, VectorGraphs graphs) {
    NearestElements search = new NearestElements(tx, set, query, count,
        element -> filter == null || element.hasAttributes() && filter.accepts(element.attributes()));
    return exact
        ? search.exactly()
        : search.approximately(graphs, effort, filter == null ? Long.MAX_VALUE : filterEffort);
  }

  private RespReply reply(Args args, List<Match> matches) {
    List<RespReply> flat = args.replyItems();
    for (Match match : matches) {
      if (match.distance() / 2 > epsilon) break;
      flat.add(VectorElement.reply(match.element().name()));
      if (withScores) flat.add(RespReply.decimal(match.score()));
      if (withAttributes) flat.add(match.element().attributesReply());
    }
    if (!withScores && !withAttributes) return RespReply.array(flat);
    if (!withScores || !withAttributes) return RespReply.map(flat);
    List<RespReply> nested = args.replyItems();
    for (int i = 0; i < flat.size(); i += 3) {
      nested.add(flat.get(i));
      nested.add(RespReply.array(flat.get(i + 1), flat.get(i + 2)));
    }
    return new RespReply.ByProtocol(RespReply.array(flat), RespReply.map(nested));
  }

  /** One level, with as many elements as Redis' lowest level may link. */
  static RespReply links(Tx tx, Args args, VectorGraphs graphs) {
    boolean withScores = args.count() > 3;
    if (args.count() > 4 || withScores && !args.is(3, "WITHSCORES")) throw Parse.wrongArity(args);
    VectorSet set = VectorSet.find(tx, args.key(1));
    VectorElement own = set == null ? null : set.element(args.slice(2));
    if (own == null) return RespReply.NIL;
    List<RespReply> flat = args.replyItems();
    NearestElements search = new NearestElements(tx, set, own.vector(), 2L * set.shape().links(),
        other -> !other.name().equals(own.name()));
    for (Match match : search.approximately(graphs, NearestElements.DEFAULT_EFFORT, Long.MAX_VALUE)) {
      flat.add(VectorElement.reply(match.element().name()));
      if (withScores) flat.add(RespReply.decimal((float) match.score()));
    }
    return RespReply.array(withScores ? RespReply.map(flat) : RespReply.array(flat));
  }
}
