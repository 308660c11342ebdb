package io.vertikv.proof.sim.workload;

import io.vertikv.proof.generate.IsolatedCommands;
import io.vertikv.proof.generate.TestCommand;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.profile.FaultProfile;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.proof.sim.work.SimTraffic;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.proof.workload.RequestOutcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/**
 * One client sends pipelines from the differential test's generator. A {@link PlainServer} repeats each command that the
 * cluster has not refused, and must give the same reply. Now and then, and at the end, the client reads all its keys in the
 * same way. A write of unknown outcome may take effect at any time, so the client then goes on with other keys.
 */
final class GeneratedCommands extends ConnectedClient implements SimTraffic {
  /** Its keys have a prefix, so it can share the first database, in which most regions lie. */
  private static final List<Integer> DATABASES = List.of(0, FaultProfile.DATABASES - 2, FaultProfile.DATABASES - 1);
  private static final int PIPELINE_MAX = 16;
  private static final int PIPELINES_PER_AUDIT = 12;
  private static final int TTL_MILLIS_MAX = 300;
  /** Its TTLs end during the run, at moments that the reference cannot know. {@link WholeCopy} checks the result. */
  private static final String FADING = "fading:";
  /** Refusals that faults and other clients cause. The reference must give any other error too. */
  private static final Pattern REFUSED = Pattern.compile("(TRYAGAIN|BUSY|LOCKTIMEOUT|MISCONF|LOADING)\\b");
  private static final String EXEC_REFUSED = "EXECABORT Transaction discarded because of: ";
  /** These two limits are lower in the cluster than in the reference. */
  private static final String TOO_LONG = "ERR the reply would be too long";
  private static final String NOT_STREAMED = "must fit into limits.output-buffer";
  private static final String TOO_LONG_BETWEEN_NODES = "too long to send between nodes";
  private static final String TOO_LARGE = "ERR the command would write or hold";
  /** At most, in RESP or between nodes. */
  private static final int FRAMING_BYTES = 16;
  private static final TestCommand DISCARD = TestCommand.of("DISCARD");

  private record Read(int database, TestCommand command) {}

  private final SimCluster cluster;
  private final RandomGenerator random;
  private final IsolatedCommands commands;
  private final PlainServer reference = new PlainServer(0);
  private final Queue<TestCommand> open = new ArrayDeque<>();
  /** The commands of the open block. */
  private final List<TestCommand> queued = new ArrayList<>();
  private int prefixes;
  /** During an audit. */
  private int selected;
  private boolean outcomeUnknown;
  private boolean inBlock;
  /** The cluster has refused a command of the open block, which the reference has not seen. */
  private boolean spoiled;
  /** What the audit has yet to read; the client writes nothing meanwhile. */
  private final List<Read> unread = new ArrayList<>();
  private boolean auditsLast;
  private boolean stopped;
  private boolean over;

  GeneratedCommands(SimCluster cluster, RandomGenerator random) {
    this.cluster = cluster;
    this.random = random;
    commands = new IsolatedCommands(random.nextLong(), DATABASES, !cluster.has(SimFeature.EVICTION));
    commands.usePrefix(prefix());
    later();
  }

  private String prefix() { return "gen" + prefixes + ":"; }

  private void later() {
    cluster.time().after(random.nextLong(cluster.profile().restMillis * SimScheduler.MILLI / 2), this::begin);
  }

  private void begin() {
    if (connection == null && !connect()) {
      later();
      return;
    }
    if (unread.isEmpty() && (stopped || random.nextInt(PIPELINES_PER_AUDIT) == 0)) audit();
    if (unread.isEmpty()) draw();
    for (Read read : unread.subList(0, Math.min(unread.size(), PIPELINE_MAX)))
      Collections.addAll(open, select(read.database()), read.command());
    send(open.stream().map(TestCommand::words).toList());
  }

  private void draw() {
    for (int length = 1 + random.nextInt(PIPELINE_MAX); open.size() < length;) open.addAll(commands.next());
    if (random.nextInt(4) == 0) open.add(fading());
  }

  private static TestCommand select(int database) { return TestCommand.of("SELECT", Integer.toString(database)); }

  private boolean connect() {
    if (!tryConnect(cluster, 1 + random.nextInt(cluster.nodes().size()))) return false;
    reference.reconnect();
    return true;
  }

  private TestCommand fading() {
    String key = FADING + random.nextInt(3);
    String millis = Integer.toString(1 + random.nextInt(TTL_MILLIS_MAX));
    String field = "f" + random.nextInt(4);
    return switch (random.nextInt(4)) {
      case 0 -> TestCommand.of("PEXPIRE", key, millis);
      case 1 -> TestCommand.of("HSET", key, field, millis);
      default -> TestCommand.of("HSETEX", key, "PX", millis, "FIELDS", "1", field, millis);
    };
  }

  /** Lists the reads of all that the reference has; the first database comes last, so that the client goes on there. */
  private void audit() {
    auditsLast = stopped;
    for (int database : DATABASES.reversed()) {
      TestCommand keys = TestCommand.of("KEYS", prefix() + "*");
      unread.add(new Read(database, keys));
      reference.ask(select(database).words());
      for (WireReply key : ((WireReply.Items) reference.ask(keys.words())).values())
        readsOf(((WireReply.Text) key).value()).forEach(read -> unread.add(new Read(database, read)));
    }
    unread.add(new Read(0, TestCommand.of("RAW.SCAN", prefix(), prefix() + "\u00ff\u00ff")));
  }

  private List<TestCommand> readsOf(String key) {
    TestCommand deadline = TestCommand.of("PEXPIRETIME", key);
    return switch (((WireReply.Text) reference.ask(List.of("TYPE", key))).value()) {
      case "hash" -> List.of(deadline, TestCommand.of("HGETALL", key),
          TestCommand.of("HPEXPIRETIME", key, "FIELDS", "5", "f1", "f2", "f3", "1", "2"));
      case "stream" -> List.of(deadline, TestCommand.of("XINFO", "STREAM", key, "FULL", "COUNT", "0"));
      default -> List.of(deadline, TestCommand.of("DUMP", key));
    };
  }

  @Override
  public void heard(WireReply reply) {
    SimViolation.check(!open.isEmpty(), "generated commands were answered more than was asked: %.300s", reply);
    TestCommand command = open.remove();
    if (command.word(0).equals("SELECT") && !unread.isEmpty()) selected = Integer.parseInt(command.word(1));
    if (!outcomeUnknown) follow(command, reply);
    if (!open.isEmpty()) return;
    if (outcomeUnknown) hangUp();
    over = auditsLast && unread.isEmpty();
    if (!over) later();
  }

  private void follow(TestCommand command, WireReply reply) {
    String error = reply instanceof WireReply.Failure(String message) ? message : "";
    boolean ends = command.word(0).equals("EXEC");
    boolean unknown = error.startsWith(RequestOutcome.UNKNOWN);
    boolean audits = !unread.isEmpty();
    // A sketch is one part, which the simulator's small messages may never hold.
    boolean tooLong = error.startsWith(TOO_LONG) || (audits && error.endsWith(TOO_LONG_BETWEEN_NODES));
    boolean refused = (!tooLong && isRefusal(error)) || (ends && spoiled && error.startsWith("EXECABORT"));
    if (!unknown && !refused) unread.removeIf(read -> read.command().equals(command) && read.database() == selected);
    SimViolation.check(!(ends && spoiled) || refused, "a block with a refused command was answered %.300s", reply);
    if (unknown) {
      outcomeUnknown = true;
    } else if (refused || !audits && error.startsWith(TOO_LARGE)) {
      spoiled |= inBlock;
      if (ends) reference.ask(DISCARD.words());
    } else if (tooLong) {
      WireReply expected = reference.ask(command.words());
      // The reference has a server's limit, which is above the cluster's.
      boolean exceedsReference = expected instanceof WireReply.Failure(String why) && why.contains(NOT_STREAMED);
      SimViolation.check(exceedsReference || bytesAtMost(expected) > cluster.profile().replyBytesMax(),
          "%.500s was answered %s, and by a plain server %.1500s", command, error, expected);
      // The reference may have written what the cluster has refused, so the client goes on with other keys.
      outcomeUnknown = !audits;
    } else if (command.word(1).startsWith(FADING.toUpperCase(Locale.ROOT))) {
      SimViolation.check(error.isEmpty(), "%s was answered: %s", command, error);
    } else if (!inBlock && RawPage.of(command, reply) instanceof RawPage page) {
      comparePage(page, audits);
    } else {
      compare(command, ends ? withoutRefusedScripts(reply) : reply);
    }
    inBlock |= command.word(0).equals("MULTI") && error.isEmpty();
    if (ends || command.equals(DISCARD)) endBlock();
  }

  /**
   * As in Redis, a script of a block is refused alone when its first write finds no room. It has done nothing, so the
   * reference queues the block again without it.
   */
  private WireReply withoutRefusedScripts(WireReply reply) {
    if (!(reply instanceof WireReply.Items(List<WireReply> all)) || all.size() != queued.size()) return reply;
    List<WireReply> replies = new ArrayList<>(all);
    for (int i = all.size() - 1; i >= 0; i--) {
      if (queued.get(i).word(0).equals("EVAL") && all.get(i) instanceof WireReply.Failure(String error)
          && (error.startsWith("MISCONF ") || error.startsWith("OOM ") && cluster.has(SimFeature.EVICTION))) {
        queued.remove(i);
        replies.remove(i);
      }
    }
    if (replies.size() == all.size()) return reply;
    reference.ask(DISCARD.words());
    reference.ask(List.of("MULTI"));
    for (TestCommand each : queued) reference.ask(each.words());
    return new WireReply.Items(replies);
  }

  private boolean isRefusal(String error) {
    if (error.startsWith(EXEC_REFUSED)) {
      String cause = error.substring(EXEC_REFUSED.length());
      return isRefusal(cause) || isRefusal("ERR " + cause)
          || cause.startsWith("OOM ") && cluster.has(SimFeature.EVICTION);
    }
    return REFUSED.matcher(error).lookingAt() || RequestOutcome.REFUSING_TEXTS.stream().anyMatch(error::startsWith);
  }

  private static long bytesAtMost(WireReply reply) {
    return FRAMING_BYTES + switch (reply) {
      case WireReply.Items(List<WireReply> items) -> items.stream().mapToLong(GeneratedCommands::bytesAtMost).sum();
      case WireReply.Text(String text) -> text.length();
      case WireReply.Failure(String message) -> message.length();
      case WireReply.Number _, WireReply.Nil _ -> Long.BYTES;
    };
  }

  private void endBlock() {
    queued.clear();
    inBlock = false;
    spoiled = false;
  }

  private void compare(TestCommand command, WireReply reply) {
    boolean pops = command.word(0).equals("SPOP") && !(reply instanceof WireReply.Failure);
    WireReply expected = pops ? pop(command, reply) : reference.ask(command.words());
    if (expected.equals(new WireReply.Text("QUEUED"))) queued.add(command);
    if (command.word(0).equals("EXEC") && SameReplies.size(reply) == queued.size()
        && expected instanceof WireReply.Items(List<WireReply> replies)) {
      for (int i = 0; i < queued.size(); i++)
        expectAlike(queued.get(i), ((WireReply.Items) reply).values().get(i), replies.get(i));
    } else {
      expectAlike(command, reply, expected);
      if (!inBlock && command.word(0).matches("[SZ]RANDMEMBER|HRANDFIELD")) expectMembers(command, reply);
    }
  }

  /** The reference has no regions, so it gets only the part of the range that the page covers. An audit goes on behind that part. */
  private void comparePage(RawPage page, boolean audits) {
    SimViolation.check(page.advances(), "%.500s goes on at %.300s", page.command(), page.next());
    expectAlike(page.command(), page.asLastPage(), reference.ask(page.covered().words()));
    if (audits) unread.add(new Read(0, page.rest()));
  }

  /** What the cluster has drawn must exist with the value that it gave, and only a negative count allows repeats. */
  private void expectMembers(TestCommand command, WireReply reply) {
    if (reply instanceof WireReply.Failure || reply instanceof WireReply.Nil) return;
    List<WireReply> drawn = reply instanceof WireReply.Items(List<WireReply> items) ? items : List.of(reply);
    String lookup = command.word(0).startsWith("S") ? "SISMEMBER" : command.word(0).startsWith("H") ? "HGET" : "ZSCORE";
    boolean withValues = command.word(3).startsWith("WITH");
    Set<String> seen = new HashSet<>();
    for (int i = 0; i < drawn.size(); i += withValues ? 2 : 1) {
      String member = WireReply.text(drawn.get(i));
      boolean repeated = !seen.add(member);
      SimViolation.check(!repeated || command.word(2).startsWith("-"), "%.500s has drawn %.300s twice", command,
          member);
      if (repeated && !withValues) continue;
      WireReply found = reference.ask(List.of(lookup, command.words().get(1), member));
      boolean right = withValues
          ? found.equals(drawn.get(i + 1))
          : found instanceof WireReply.Text || found.equals(new WireReply.Number(1));
      SimViolation.check(right, "%.500s was answered %.1500s, but %s of %.300s is %.300s", command, reply, lookup,
          member, found);
    }
  }

  private void expectAlike(TestCommand command, WireReply reply, WireReply expected) {
    SimViolation.check(SameReplies.alike(command, reply, expected),
        "%.500s was answered %.1500s, and by a plain server %.1500s; queued: %.1500s", command, reply, expected,
        queued);
    cluster.acts(SimFeature.GENERATED_COMMANDS);
    cluster.trace().note(0, "compares a generated command", prefixes, 0);
  }

  /** The reference removes what the cluster has chosen. Returns the cluster's reply if that was right. */
  private WireReply pop(TestCommand command, WireReply reply) {
    List<String> draw = new ArrayList<>(command.words());
    draw.set(0, "SRANDMEMBER");
    WireReply drawn = reference.ask(draw);
    if (drawn instanceof WireReply.Failure || SameReplies.size(drawn) != SameReplies.size(reply)) return drawn;
    for (WireReply member : reply instanceof WireReply.Items(List<WireReply> members) ? members : List.of(reply)) {
      if (!(member instanceof WireReply.Text(String name))) continue;
      WireReply removed = reference.ask(List.of("SREM", draw.get(1), name));
      if (!removed.equals(new WireReply.Number(1))) return removed;
    }
    return reply;
  }

  @Override
  public void ended() { throw new SimViolation("the server has closed the connection of generated commands"); }

  @Override
  public void lost() {
    boolean waited = !open.isEmpty();
    if (unread.isEmpty() && (outcomeUnknown || waited)) {
      prefixes++;
      commands.usePrefix(prefix());
    }
    connection = null;
    outcomeUnknown = false;
    open.clear();
    endBlock();
    if (waited) later();
  }

  @Override
  public void stop() { stopped = true; }

  @Override
  public boolean idle() { return over; }

  @Override
  public String complaint() { return "the client waits for " + open.peek(); }

  @Override
  public void close() { reference.close(); }
}
