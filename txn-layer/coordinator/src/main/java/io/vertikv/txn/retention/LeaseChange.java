package io.vertikv.txn.retention;

import io.vertikv.txn.lease.LeaseRecord;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.lease.RetentionLeases;
import java.util.Optional;

/** What a command makes of the record. The leases that have lapsed go with any command but a read. */
record LeaseChange(LeaseAnswer.Verdict verdict, LeaseRecord record) {
  /** @param ts a fresh timestamp, which numbers the change */
  static LeaseChange of(LeaseCommand command, LeaseRecord before, long ts, long nowMillis) {
    if (!before.exists() && !(command instanceof LeaseCommand.Adopt))
      return new LeaseChange(LeaseAnswer.Verdict.NO_RECORD, before);
    LeaseRecord live = before.lapsed(nowMillis, ts);
    return switch (command) {
      case LeaseCommand.Read _ -> done(before);
      case LeaseCommand.Adopt(RetentionLeases own) ->
        done(before.exists() ? live : LeaseRecord.adopting(own.at(nowMillis), ts));
      case LeaseCommand.Create(RetentionLease lease) -> create(lease.renewed(0, nowMillis), live, ts);
      case LeaseCommand.Renew renew -> renew(renew, live, ts, nowMillis);
      case LeaseCommand.Drop drop -> drop(drop, live, ts);
    };
  }

  private static LeaseChange done(LeaseRecord record) { return new LeaseChange(LeaseAnswer.Verdict.DONE, record); }

  private static LeaseChange create(RetentionLease lease, LeaseRecord live, long ts) {
    Optional<LeaseRecord.Registered> namesake = live.find(lease.name());
    if (live.lastCommands().contains(lease.fromTs())
        || namesake.filter(its -> its.createdTs() == lease.fromTs()).isPresent())
      return done(live);
    if (namesake.isPresent()) return new LeaseChange(LeaseAnswer.Verdict.NAME_TAKEN, live);
    if (live.registered().size() >= RetentionLeases.COUNT_MAX)
      return new LeaseChange(LeaseAnswer.Verdict.TOO_MANY, live);
    return done(live.created(lease, ts));
  }

  private static LeaseChange renew(LeaseCommand.Renew renew, LeaseRecord live, long ts, long nowMillis) {
    return live.find(renew.name())
        .map(found -> new LeaseRecord.Registered(found.createdTs(), found.lease().renewed(renew.ts(), nowMillis)))
        .map(renewed -> done(live.renewed(renewed, ts)))
        .orElseGet(() -> new LeaseChange(LeaseAnswer.Verdict.NO_SUCH_LEASE, live));
  }

  private static LeaseChange drop(LeaseCommand.Drop drop, LeaseRecord live, long ts) {
    if (live.lastCommands().contains(drop.issuedTs())) return done(live);
    if (live.find(drop.name()).filter(found -> found.createdTs() < drop.issuedTs()).isEmpty())
      return new LeaseChange(LeaseAnswer.Verdict.NO_SUCH_LEASE, live);
    return done(live.dropped(drop.name(), drop.issuedTs(), ts));
  }
}
