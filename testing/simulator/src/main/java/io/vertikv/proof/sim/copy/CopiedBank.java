package io.vertikv.proof.sim.copy;

import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.copy.RespLink;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.random.RandomGenerator;

/** The clients of the primary, and the reading of their data at any site. All accounts begin at 0. */
final class CopiedBank {
  private static final String ACCOUNT = "account:";
  static final String FIRST_ACCOUNT = ACCOUNT + 0;
  private static final String RECORD = "transfer:";
  /** In a run with search, each transfer also writes a hash with this prefix, and creates the index of them if there is none. */
  private static final String DOCUMENT = "document:";
  /** A node with little work memory refuses a query for all documents of a long run. */
  private static final int IDS_PER_QUERY = 128;
  private static final String INDEX = "documents";
  private static final int CLIENTS = 2;
  private static final int AMOUNT_MAX = 30;
  /** On the fast clock of a process. */
  private static final int REST_MILLIS_MAX = 800;
  private static final int SILENCE_MILLIS = 3_000;
  /** One transfer in so many only writes its record, and so commits in one region. */
  private static final int TRANSFERS_PER_NOTE = 4;
  /** A read also asks for the records of so many transfers that may be sent before it is answered. */
  private static final int RECORDS_AHEAD = 16;

  private final CopyWorld world;
  private final Histories histories;
  private final RandomGenerator random;
  /** Reads, and writes the last transfer before a comparison. */
  private final SimProcess auditor;
  /** Null: no client runs. */
  private SimProcess clients;
  private long reads;
  /** A loss may have left only a part of a transfer with a lower id. */
  private int firstWholeTransfer;

  CopiedBank(CopyWorld world, Histories histories) {
    this.world = world;
    this.histories = histories;
    random = world.random.of("bank");
    auditor = new SimProcess(world, random.nextLong());
  }

  /** The id of the transfer whose record the command of a change feed writes. */
  static OptionalInt recordIn(WriteCommand command) {
    String key = command.words().size() < 2 ? "" : new String(command.words().get(1), StandardCharsets.UTF_8);
    return key.startsWith(RECORD)
        ? OptionalInt.of(Integer.parseInt(key.substring(RECORD.length())))
        : OptionalInt.empty();
  }

  long reads() { return reads; }

  void start(Site primary) {
    if (clients != null) return;
    SimProcess process = new SimProcess(world, random.nextLong());
    clients = process;
    for (int i = 0; i < CLIENTS; i++) process.start("client", () -> keepTransferring(process, primary));
  }

  /** Transfers that are under way may still commit. */
  void stop() {
    if (clients != null) clients.kill();
    clients = null;
  }

  private void keepTransferring(SimProcess process, Site primary) {
    try {
      while (true) {
        process.pause(random.nextInt(REST_MILLIS_MAX));
        transfer(process.to(primary, SILENCE_MILLIS));
      }
    } catch (IOException interrupted) {
      throw new UncheckedIOException(interrupted);
    }
  }

  /** Returns when one more transfer is acknowledged. */
  void transferAt(Site primary) {
    SimViolation.check(world.poll(10, () -> transfer(auditor.to(primary))), "site %s acknowledges nothing",
        primary.name());
  }

  /** One try. False: the transfer is not acknowledged, and may have happened or not. */
  private boolean transfer(RespLink.Opener site) {
    long amount = random.nextInt(TRANSFERS_PER_NOTE) == 0 ? 0 : 1 + random.nextInt(AMOUNT_MAX);
    try (RespLink link = site.open()) {
      Histories.Transfer transfer = histories.send(random.nextInt(Histories.ACCOUNTS),
          random.nextInt(Histories.ACCOUNTS),
          amount);
      List<WriteCommand> block = commands(transfer);
      link.send(block.stream().map(WriteCommand::words).toList());
      for (int i = 1; i < block.size(); i++) link.in().reply();
      if (!(link.in().reply() instanceof RespReply.Array)) return false;
      histories.acknowledge(transfer);
      return true;
    } catch (IOException unknown) {
      return false;
    }
  }

  private List<WriteCommand> commands(Histories.Transfer transfer) {
    List<WriteCommand> block = new ArrayList<>(List.of(WriteCommand.of(0, "MULTI")));
    if (transfer.amount() != 0) {
      block.add(WriteCommand.of(0, "DECRBY", ACCOUNT + transfer.from(), transfer.amount()));
      block.add(WriteCommand.of(0, "INCRBY", ACCOUNT + transfer.to(), transfer.amount()));
    }
    block.add(WriteCommand.of(0, "SET", RECORD + transfer.id(), transfer.amount()));
    if (world.swarm.has(SimFeature.SEARCH)) {
      block.add(WriteCommand.of(0, "FT._CREATEIFNX", INDEX, "PREFIX", 1, DOCUMENT, "SCHEMA", "id", "NUMERIC"));
      block.add(WriteCommand.of(0, "HSET", DOCUMENT + transfer.id(), "id", transfer.id()));
    }
    if (hasSeries()) block.addAll(CopiedSeries.commands(transfer));
    block.add(WriteCommand.of(0, "EXEC"));
    return block;
  }

  /** Reads all data in one command, as soon as the site answers. */
  BankState read(Site site) {
    List<BankState> found = new ArrayList<>();
    SimViolation.check(world.poll(10, () -> tryRead(site).map(found::add).isPresent()), "site %s answers no read",
        site.name());
    return found.getFirst();
  }

  /** The same, when the regions may have lost different commits. No transfer may have been sent since the loss. */
  BankState readAfterUnevenLoss(Site site) {
    firstWholeTransfer = histories.transfers();
    return read(site);
  }

  /** Empty: the site has refused the read, or has not answered in time. */
  Optional<BankState> tryRead(Site site) {
    int records = histories.transfers() + RECORDS_AHEAD;
    List<String> keys = new ArrayList<>();
    for (int i = 0; i < Histories.ACCOUNTS; i++) keys.add(ACCOUNT + i);
    for (int i = 0; i < records; i++) keys.add(RECORD + i);
    try (ClusterLink link = new ClusterLink(auditor.to(site, SILENCE_MILLIS), Duration.ZERO)) {
      List<RespReply> values = ReplyParts.items(link.call("MGET", keys));
      if (world.swarm.has(SimFeature.SEARCH)) search(site, link, state(values), keys);
      if (hasSeries()) readSeries(site, link, state(values), keys);
      return histories.transfers() > records ? Optional.empty() : Optional.of(state(values));
    } catch (IOException failure) {
      world.trace.remark("site " + site.name() + " answers no read: " + failure.getMessage());
      return Optional.empty();
    }
  }

  /**
   * The index must have the transfers that were read before the query, and no others than are read after it. Where a loss has left only
   * the record or only the document of a transfer, the index must follow the document.
   */
  private void search(Site site, ClusterLink link, BankState before, List<String> keys) throws IOException {
    if (before.records().isEmpty()) return;
    BitSet found = new BitSet();
    int hits = 0;
    for (int from = 0; from < keys.size(); from += IDS_PER_QUERY) {
      String ids = "@id:[" + from + " (" + (from + IDS_PER_QUERY) + "]";
      List<RespReply> reply = ReplyParts
          .items(link.call("FT.SEARCH", INDEX, ids, "NOCONTENT", "LIMIT", 0, IDS_PER_QUERY));
      for (RespReply key : reply.subList(1, reply.size()))
        found.set(Integer.parseInt(ReplyParts.text(key).substring(DOCUMENT.length())));
      hits += reply.size() - 1;
    }
    BankState after = state(ReplyParts.items(link.call("MGET", keys)));
    boolean agrees = found.cardinality() == hits;
    for (int id = 0; agrees && id < keys.size() - Histories.ACCOUNTS; id++) {
      boolean fitsRecord = found.get(id) ? after.records().get(id) : !before.records().get(id);
      agrees = fitsRecord || id < firstWholeTransfer && found.get(id) == hasDocument(link, id);
    }
    SimViolation.check(agrees,
        "site %s finds %s keys for the transfers %s, between reads of %s and of %s", site.name(), hits, found,
        before.records(), after.records());
    world.note("a site's index has its transfers", found.cardinality());
  }

  private static boolean hasDocument(ClusterLink link, int id) throws IOException {
    return ReplyParts.integer(link.call("EXISTS", DOCUMENT + id)) == 1;
  }

  /** The loss of a majority may leave parts of a transfer, and so of a rule's work. */
  private boolean hasSeries() {
    return world.swarm.has(SimFeature.SERIES_RULES) && !world.swarm.has(SimFeature.LOST_MAJORITY);
  }

  /** The series must have the transfers that were read before it, and no others than are read after it. */
  private void readSeries(Site site, ClusterLink link, BankState before, List<String> keys) throws IOException {
    BankState sampled = new BankState(List.of(),
        CopiedSeries.read(site, link).get(0, keys.size() - Histories.ACCOUNTS));
    BankState after = state(ReplyParts.items(link.call("MGET", keys)));
    SimViolation.check(sampled.hasAllOf(before) && after.hasAllOf(sampled),
        "site %s has samples of the transfers %s, between reads of %s and of %s", site.name(), sampled.records(),
        before.records(), after.records());
    world.note("a site's series has its transfers", sampled.records().cardinality());
  }

  private BankState state(List<RespReply> values) throws IOException {
    List<Long> balances = new ArrayList<>();
    BitSet records = new BitSet();
    for (int i = 0; i < values.size(); i++) {
      boolean exists = !(values.get(i) instanceof RespReply.Nil);
      if (i < Histories.ACCOUNTS) balances.add(exists ? Long.parseLong(ReplyParts.text(values.get(i))) : 0);
      else records.set(i - Histories.ACCOUNTS, exists);
    }
    reads++;
    return new BankState(balances, records);
  }
}
