package io.vertikv.proof.differential;

import io.vertikv.proof.generate.CommandWords;
import io.vertikv.proof.generate.TestCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What a client sends at once, and then waits for all replies.
 *
 * @param client its number; a client whose connection has ended comes back with a new one
 * @param pieces into how many it is cut on its way
 * @param ends the client then sends no more, and reads on until the server closes, too
 * @param unfinished the beginning of a command that never becomes whole; empty unless the client ends
 */
public record Pipeline(int client, List<TestCommand> requests, int pieces, boolean ends, String unfinished) {
  public Pipeline {
    requests = List.copyOf(requests);
  }

  Pipeline with(List<TestCommand> others) { return new Pipeline(client, others, pieces, ends, unfinished); }

  boolean isEmpty() { return requests.isEmpty() && !ends; }

  boolean has(String command) { return requests.stream().anyMatch(each -> each.word(0).equals(command)); }

  /** A pipeline for each command. The last pipeline ends as this one does. */
  List<Pipeline> oneByOne() {
    if (requests.isEmpty()) return List.of(this);
    List<Pipeline> singles = new ArrayList<>();
    for (TestCommand each : requests.subList(0, requests.size() - 1))
      singles.add(new Pipeline(client, List.of(each), 1, false, ""));
    singles.add(with(List.of(requests.getLast())));
    return singles;
  }

  String encoded() {
    return requests.stream().map(TestCommand::encoded).collect(Collectors.joining()) + unfinished;
  }

  /** A line for each command. */
  @Override
  public String toString() {
    String prefix = client + "> ";
    String all = requests.stream().map(each -> prefix + each + "\n").collect(Collectors.joining());
    String end = !ends
        ? ""
        : prefix + "(ends" + (unfinished.isEmpty() ? "" : " after " + CommandWords.quoted(unfinished)) + ")\n";
    return all + end;
  }
}
