package io.vertikv.proof.chaos.search;

import io.vertikv.proof.search.SearchWire;
import io.vertikv.proof.wire.WireReply;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The queries of the searchers. Each looks for the contents of one version of a document. */
enum QueryForm {
  TAG("FT.SEARCH by tag"), TEXT("FT.SEARCH by word"), KNN("FT.SEARCH with KNN"),
  FILTERED_KNN("FT.SEARCH with a tag and KNN"), GROUPS("FT.AGGREGATE"), SIMILAR("VSIM");

  /** So high that a graph of a few thousand short vectors gives the exact neighbours. */
  private static final int EFFORT = 500;
  private static final String ALL = " LIMIT 0 10000";

  private final String title;

  QueryForm(String title) {
    this.title = title;
  }

  String title() {
    return title;
  }

  static List<QueryForm> of(SearchedData data) {
    return Stream.of(values()).filter(form -> (form == SIMILAR) == (data == SearchedData.VECTOR_SET)).toList();
  }

  List<String> command(SearchedData data, DocumentVersion sought) {
    String search = "FT.SEARCH " + data.title() + " ";
    String tag = "@tag:{" + sought.tag() + "}";
    return switch (this) {
      case TAG -> SearchWire.command(search + tag + " RETURN 1 version" + ALL);
      case TEXT -> SearchWire.command(search + sought.word() + " RETURN 1 version" + ALL);
      case KNN -> nearest(data, "*", sought);
      case FILTERED_KNN -> nearest(data, "(" + tag + ")", sought);
      case GROUPS -> SearchWire.command("FT.AGGREGATE " + data.title() + " " + tag
          + " LOAD 2 @id @version GROUPBY 2 @id @version REDUCE COUNT 0 AS copies" + ALL);
      case SIMILAR -> List.of("VSIM", data.title(), "FP32", sought.blob(), "WITHSCORES", "WITHATTRIBS", "COUNT",
          Integer.toString(AnswerCheck.NEAREST), "EF", Integer.toString(EFFORT));
    };
  }

  private static List<String> nearest(SearchedData data, String filter, DocumentVersion sought) {
    String effort = data == SearchedData.JSON ? " EF_RUNTIME " + EFFORT : "";
    return List.of("FT.SEARCH", data.title(),
        filter + "=>[KNN " + AnswerCheck.NEAREST + " @vector $centre" + effort + " AS distance]", "PARAMS", "2",
        "centre",
        sought.blob(), "RETURN", "2", "version", "distance", "DIALECT", "2");
  }

  AnswerCheck check(DocumentVersion sought) {
    Predicate<DocumentVersion> hasTag = state -> state.tag().equals(sought.tag());
    return switch (this) {
      case TAG, GROUPS -> new AnswerCheck(hasTag, null);
      case TEXT -> new AnswerCheck(state -> state.word().equals(sought.word()), null);
      case KNN, SIMILAR -> new AnswerCheck(_ -> true, sought);
      case FILTERED_KNN -> new AnswerCheck(hasTag, sought);
    };
  }

  /** @throws IllegalStateException the reply has another shape */
  List<AnswerCheck.Found> rows(WireReply reply) {
    List<WireReply> items = WireReply.items(reply);
    return switch (this) {
      case TAG, TEXT -> documents(items, false);
      case KNN, FILTERED_KNN -> documents(items, true);
      case GROUPS -> items.stream().skip(1).flatMap(group -> Collections.nCopies((int) number(group, "copies"),
          new AnswerCheck.Found((int) number(group, "id"), (int) number(group, "version"), 0)).stream()).toList();
      case SIMILAR -> elements(items);
    };
  }

  private static List<AnswerCheck.Found> documents(List<WireReply> items, boolean hasDistance) {
    long total = WireReply.number(items.getFirst());
    if (1 + 2 * total != items.size())
      throw new IllegalStateException("the total is " + total + ", with " + items.size() / 2 + " documents");
    List<AnswerCheck.Found> rows = new ArrayList<>();
    for (int i = 1; i < items.size(); i += 2) {
      WireReply fields = items.get(i + 1);
      rows.add(new AnswerCheck.Found(SearchWire.numberOf(WireReply.text(items.get(i))), (int) number(fields, "version"),
          hasDistance ? number(fields, "distance") : 0));
    }
    return rows;
  }

  /** A score is one minus half the distance. */
  private static List<AnswerCheck.Found> elements(List<WireReply> items) {
    List<AnswerCheck.Found> rows = new ArrayList<>();
    for (int i = 0; i < items.size(); i += 3)
      rows.add(new AnswerCheck.Found(SearchWire.numberOf(WireReply.text(items.get(i))),
          SearchedData.versionIn(items.get(i + 2)), 2 * (1 - Double.parseDouble(WireReply.text(items.get(i + 1))))));
    return rows;
  }

  private static double number(WireReply pairs, String name) {
    return Double.parseDouble(WireReply.text(SearchWire.field(pairs, name)));
  }

  /** Why the reply to {@link #command} is wrong, if it is. */
  Optional<String> violation(DocumentVersion sought, WireReply reply, WriteLedger ledger, long began, long ended) {
    try {
      return check(sought).violation(rows(reply), ledger, began, ended);
    } catch (IllegalStateException | NumberFormatException malformed) {
      return Optional.of("has a wrong reply: " + malformed.getMessage());
    }
  }
}
