package io.vertikv.proof.scale.load;

import io.vertikv.proof.chaos.load.LoadSession;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.wire.WireReply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A client that checks each reply. An error or a broken connection is counted, and the request is reported as not served. A wrong
 * reply is a {@link TrialFailed}. For one thread; all methods block.
 */
public final class CheckedClient implements AutoCloseable {
  private static final String BROKEN = "broken connection";
  private static final WireReply OK = new WireReply.Text("OK");
  /** Stands for the replies of a broken connection, whose writes may have taken effect. */
  private static final WireReply NO_REPLY = new WireReply.Failure("UNKNOWN " + BROKEN);

  private final LoadSession.Opener opener;
  private final WrittenKeys written;
  private final ErrorTally errors;
  private final Map<Integer, LoadSession> sessions = new HashMap<>();

  public CheckedClient(LoadSession.Opener opener, WrittenKeys written, ErrorTally errors) {
    this.opener = opener;
    this.written = written;
    this.errors = errors;
  }

  /** Sends a GET for each key, in one pipeline. Returns the keys that were not served. */
  public List<Integer> get(int port, List<Integer> keys) {
    List<WireReply> replies = ask(port, keys.stream().map(key -> List.of("GET", WrittenKeys.name(key))).toList());
    List<Integer> unserved = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      if (replies.get(i) instanceof WireReply.Failure) unserved.add(keys.get(i));
      else written.check(keys.get(i), replies.get(i));
    }
    return unserved;
  }

  /** Sends a SET of a new value for each key, in one pipeline. Returns the keys that were not served. */
  public List<Integer> set(int port, List<Integer> keys) {
    List<List<String>> commands = keys.stream().map(key -> List.of("SET", WrittenKeys.name(key), written.newValue()))
        .toList();
    List<WireReply> replies = ask(port, commands);
    List<Integer> unserved = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      String value = commands.get(i).getLast();
      if (replies.get(i) instanceof WireReply.Failure failure) {
        unserved.add(keys.get(i));
        if (code(failure).equals("UNKNOWN")) written.markUncertain(keys.get(i), value);
      } else {
        require(replies.get(i).equals(OK), "SET", replies.get(i));
        written.acknowledge(keys.get(i), value);
      }
    }
    return unserved;
  }

  boolean setNewKey(int port) {
    return serves(port, List.of("SET", written.newName(), written.newValue()), OK::equals);
  }

  boolean mget(int port, List<Integer> keys) {
    return serves(port, Stream.concat(Stream.of("MGET"), keys.stream().map(WrittenKeys::name)).toList(), reply -> {
      if (!(reply instanceof WireReply.Items(List<WireReply> values)) || values.size() != keys.size()) return false;
      for (int i = 0; i < keys.size(); i++) written.check(keys.get(i), values.get(i));
      return true;
    });
  }

  /** Sends INFO without a section. @param expected a part of the right reply */
  public boolean info(int port, String expected) {
    return serves(port, List.of("INFO"),
        reply -> reply instanceof WireReply.Text(String text) && text.contains(expected));
  }

  boolean dbsize(int port) { return serves(port, List.of("DBSIZE"), new WireReply.Number(written.count())::equals); }

  /** False after the connection to this port has broken. */
  boolean isConnected(int port) {
    return sessions.containsKey(port);
  }

  private boolean serves(int port, List<String> command, Predicate<WireReply> isRight) {
    WireReply reply = ask(port, List.of(command)).getFirst();
    if (reply instanceof WireReply.Failure) return false;
    require(isRight.test(reply), command.getFirst(), reply);
    return true;
  }

  private static void require(boolean right, String command, WireReply reply) {
    if (!right) throw new TrialFailed("a wrong reply to %s: %.300s".formatted(command, reply));
  }

  private List<WireReply> ask(int port, List<List<String>> commands) {
    try {
      if (!isConnected(port)) sessions.put(port, opener.open(port));
      List<WireReply> replies = sessions.get(port).ask(commands);
      for (WireReply reply : replies) if (reply instanceof WireReply.Failure failure) errors.add(code(failure), 1);
      return replies;
    } catch (IOException broken) {
      if (sessions.remove(port) instanceof LoadSession session) session.close();
      errors.add(BROKEN, commands.size());
      return Collections.nCopies(commands.size(), NO_REPLY);
    }
  }

  private static String code(WireReply.Failure failure) { return failure.message().split(" ", 2)[0]; }

  @Override
  public void close() { sessions.values().forEach(LoadSession::close); }
}
