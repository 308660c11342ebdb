package io.vertikv.proof.chaos.search;

import io.vertikv.proof.chaos.load.Endpoints;
import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.search.SearchWire;
import io.vertikv.proof.wire.WireReply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/** After the last write, reads the rows without an index, and requires every node's answers to equal them. */
final class FinalAnswers {
  /** Neighbouring documents at one version have all tags and all words. */
  private static final int QUERIES_PER_FORM = Math.max(DocumentVersion.TAGS.size(), DocumentVersion.WORDS.size());
  private static final int ROWS_AT_ONCE = 200;

  private FinalAnswers() {}

  /** Returns a line for the trial's output. */
  static String compare(Endpoints endpoints, SearchedData data, WriteLedger writes, Consumer<String> problem)
      throws IOException, InterruptedException {
    List<DocumentVersion> rows = readRows(endpoints, data, writes, problem);
    long existing = rows.stream().filter(DocumentVersion::exists).count();
    WriteLedger exact = new WriteLedger(rows);
    for (int node = 0; node < endpoints.nodes(); node++) {
      String where = data.title() + " at node " + (node + 1) + ", at the end: ";
      try (RespWire wire = Credentials.APP.connect(endpoints.port(node))) {
        for (QueryForm form : QueryForm.of(data)) {
          for (int i = 0; i < QUERIES_PER_FORM; i++) {
            DocumentVersion sought = DocumentVersion.written(i, 0);
            WireReply reply = SearchWire.askPatiently(wire, form.command(data, sought));
            form.violation(sought, reply, exact, exact.now(), exact.now())
                .ifPresent(violation -> problem.accept(where + form.title() + " " + violation));
          }
        }
        long counted = count(wire, data);
        if (counted != existing)
          problem.accept(where + "the count is " + counted + ", and " + existing + " rows exist");
      }
    }
    return String.format(Locale.ROOT, "%s: the answers of %d nodes were compared with %,d rows", data.title(),
        endpoints.nodes(), existing);
  }

  private static List<DocumentVersion> readRows(Endpoints endpoints, SearchedData data, WriteLedger writes,
      Consumer<String> problem) throws IOException, InterruptedException {
    List<DocumentVersion> rows = new ArrayList<>();
    try (RespWire wire = Credentials.APP.connect(endpoints.port(0))) {
      List<WireReply> replies = readVersions(wire, data, writes.documents());
      for (int document = 0; document < writes.documents(); document++) {
        WireReply reply = replies.get(document);
        if (SearchWire.isRefusal(reply)) reply = SearchWire.askPatiently(wire, data.readVersion(document));
        else if (reply instanceof WireReply.Failure(String message))
          throw new TrialFailed(data.title() + ": " + message);
        DocumentVersion row = reply instanceof WireReply.Nil
            ? DocumentVersion.written(document, 0).deleted()
            : DocumentVersion.written(document, SearchedData.versionIn(reply));
        List<DocumentVersion> possible = writes.possible(document, writes.now(), writes.now());
        if (possible.stream()
            .noneMatch(state -> row.exists() ? state.exists() && state.version() == row.version() : !state.exists()))
          problem.accept(data.title() + ": the row of document " + document + " is " + row + ", not " + possible);
        rows.add(row);
      }
    }
    return rows;
  }

  private static List<WireReply> readVersions(RespWire wire, SearchedData data, int documents) throws IOException {
    List<WireReply> replies = new ArrayList<>();
    for (int from = 0; from < documents; from += ROWS_AT_ONCE) {
      int to = Math.min(documents, from + ROWS_AT_ONCE);
      for (int document = from; document < to; document++) wire.write(data.readVersion(document));
      wire.flush();
      while (replies.size() < to) replies.add(wire.read());
    }
    return replies;
  }

  /** A vector set is asked for all its elements, since VCARD does not use the index. */
  private static long count(RespWire wire, SearchedData data) throws IOException, InterruptedException {
    if (data != SearchedData.VECTOR_SET)
      return WireReply
          .number(SearchWire.field(SearchWire.askPatiently(wire, List.of("FT.INFO", data.title())), "num_docs"));
    return SearchWire.names(SearchWire.askPatiently(wire, List.of("VSIM", data.title(), "FP32",
        DocumentVersion.written(0, 0).blob(), "COUNT", Integer.toString(data.documents())))).size();
  }
}
