package io.vertikv.resp.admin;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.admin.copy.MasterOffset;
import io.vertikv.resp.replication.ReplicationMarker;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.resp.session.output.ReplyPromise;
import io.vertikv.store.loop.LoopPromise;
import io.vertikv.txn.Tx;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;

/** INFO: collects what the wanted sections need, some of it from the data and from other loops, then writes them. */
final class InfoCommand implements SessionCommand {
  private static final Set<InfoSection> AFTER_EARLIER_COMMANDS = EnumSet.of(InfoSection.MEMORY, InfoSection.REPLICATION,
      InfoSection.KEYSPACE);

  private final ServerFacts facts;
  private final InfoDeadline librariesDeadline = new InfoDeadline();
  private final InfoDeadline keysDeadline = new InfoDeadline();

  InfoCommand(ServerFacts facts) { this.facts = facts; }

  /** A database with keys in it. */
  record Database(int number, long keys, long expires, long averageTtlMillis) {}

  /** @param estimated some region has not answered in time */
  record KeyTotals(List<Database> databases, boolean estimated) {
    static final KeyTotals NONE = new KeyTotals(List.of(), false);
  }

  /** Everything that sections are written from. */
  record Findings(FrontEnd frontEnd, ServerFacts facts, long nowMillis, Port port, KeyTotals keys,
      SortedMap<String, Histogram> latencies, Optional<ReplicationMarker.Progress> feeds) {}

  /** The port on which the question came. */
  record Port(String number, boolean forClusterClients, boolean forReplicaClients) {
    static Port of(Session session) {
      if (session.unixSocket() != null)
        return new Port(Integer.toString(session.frontEnd().config().port()), false, false);
      String address = session.localAddress();
      return new Port(address.substring(address.lastIndexOf(':') + 1), session.isClusterClient(),
          session.isReplicaClient());
    }
  }

  @Override
  public RespReply run(Session session, Args args) {
    Set<InfoSection> wanted = wanted(args);
    if (wanted.isEmpty()) return RespReply.verbatim("");
    ReplyPromise answer = session.later();
    Runnable collect = new Collector(session, wanted, answer)::start;
    if (Collections.disjoint(wanted, AFTER_EARLIER_COMMANDS)) collect.run();
    else session.whenAnswered(collect);
    return LATER;
  }

  @Override
  public InScript inScript() { return this::runInScript; }

  private RespReply runInScript(FrontEnd frontEnd, Tx tx, Args args) {
    Set<InfoSection> wanted = wanted(args);
    Port port = new Port(Integer.toString(facts.cluster().own().port(false)), false, false);
    return write(wanted, new Findings(frontEnd, facts, tx.nowMillis(), port,
        wanted.contains(InfoSection.KEYSPACE)
            ? new KeyTotals(KeyspaceFigures.of(frontEnd, tx, args), false)
            : KeyTotals.NONE,
        wanted.contains(InfoSection.LATENCYSTATS) ? frontEnd.latencies() : Collections.emptySortedMap(),
        Optional.empty()));
  }

  private static RespReply write(Set<InfoSection> wanted, Findings findings) {
    StringBuilder text = new StringBuilder();
    for (InfoSection section : wanted) {
      if (!text.isEmpty()) text.append("\r\n");
      section.write(findings, text);
    }
    return RespReply.verbatim(text.toString());
  }

  private static Set<InfoSection> wanted(Args args) {
    EnumSet<InfoSection> wanted = EnumSet.noneOf(InfoSection.class);
    if (args.count() == 1) wanted.addAll(InfoSection.DEFAULT);
    for (int i = 1; i < args.count(); i++) {
      if (args.is(i, "DEFAULT")) wanted.addAll(InfoSection.DEFAULT);
      else if (args.is(i, "ALL") || args.is(i, "EVERYTHING")) wanted.addAll(EnumSet.allOf(InfoSection.class));
      else if (args.is(i, "MODULE_LIST")) wanted.add(InfoSection.MODULES);
      else for (InfoSection section : InfoSection.values()) if (args.is(i, section.name())) wanted.add(section);
    }
    return wanted;
  }

  /** Collects the parts of one INFO at the same time, so that their waits do not add up. */
  private final class Collector {
    private final Session session;
    private final Set<InfoSection> wanted;
    private final ReplyPromise answer;
    /** A block is how a program asks for exact figures or an error. */
    private final boolean mayEstimate;
    private KeyTotals keys = KeyTotals.NONE;
    private SortedMap<String, Histogram> latencies = Collections.emptySortedMap();
    private Optional<ReplicationMarker.Progress> feeds = Optional.empty();
    /** Null: the keys were counted or estimated. */
    private RespReply failure;
    private int missing = 1;

    Collector(Session session, Set<InfoSection> wanted, ReplyPromise answer) {
      this.session = session;
      this.wanted = wanted;
      this.answer = answer;
      mayEstimate = !session.isInExec();
    }

    void start() {
      if (wanted.contains(InfoSection.MEMORY)) lookAtLibraries();
      if (wanted.contains(InfoSection.KEYSPACE) && !session.seesNoKeys()) countKeys(part(found -> keys = found));
      if (wanted.contains(InfoSection.LATENCYSTATS))
        session.frontEnd().latencies(session.loop(), part(found -> latencies = found));
      if (wanted.contains(InfoSection.REPLICATION)) MasterOffset.findNow(session, part(found -> feeds = found));
      arrived();
    }

    /** The reply waits for the result. */
    private <T> Consumer<T> part(Consumer<T> keep) {
      missing++;
      return found -> {
        keep.accept(found);
        arrived();
      };
    }

    /** Where the data cannot be asked, the libraries count that were known last. */
    private void lookAtLibraries() {
      LoopPromise<RespReply, Void> look = (looked, _) -> session.lookOutOfTurn(tx -> {
        session.frontEnd().scripts().look(tx);
        return RespReply.OK;
      }, looked);
      librariesDeadline.await(session.loop(), look, part(_ -> {}));
    }

    private void countKeys(Consumer<KeyTotals> then) {
      if (mayEstimate) {
        keysDeadline.await(session.loop(), KeyspaceFigures.count(session),
            counted -> counted.ifPresentOrElse(databases -> then.accept(new KeyTotals(databases, false)),
                () -> KeyspaceFigures.estimate(session, databases -> then.accept(new KeyTotals(databases, true)))));
        return;
      }
      KeyspaceFigures.count(session).start(databases -> then.accept(new KeyTotals(databases, false)), error -> {
        failure = error;
        then.accept(KeyTotals.NONE);
      });
    }

    private void arrived() {
      if (--missing > 0) return;
      Findings findings = new Findings(session.frontEnd(), facts, session.loop().wallMillis(), Port.of(session), keys,
          latencies, feeds);
      answer.reply(failure == null ? write(wanted, findings) : failure);
    }
  }
}
