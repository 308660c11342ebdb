package io.vertikv.resp.admin.copy;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.DatabaseNumbers;
import io.vertikv.resp.change.LeaseTask;
import io.vertikv.resp.change.RegionTask;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.LoopPromise;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.retention.ClusterLeases;
import io.vertikv.txn.retention.LeaseAnswer;
import io.vertikv.txn.retention.LeaseCommand;
import java.util.Optional;

/**
 * The steps of RETENTION CREATE, RENEW, DROP and LIST. From cluster version 25 on they go to the cluster's record, and the first of
 * them has the record adopt the regions' own leases. Below that version they visit every region.
 */
final class LeaseSteps {
  private static final byte[] FIRST_KEY = KeyRange.ALL.start();

  private final RegionTour tour;
  private final Optional<ClusterLeases> record;

  LeaseSteps(RegionTour tour) {
    this.tour = tour;
    record = tour.session().frontEnd().clusterLeases();
  }

  /** Afterwards every leader heeds the lease, and the batches that have run without it have their timestamps. */
  LoopPromise<Void, RespReply> create(RetentionLease lease) {
    return inRecordOr(tour.all(new RegionTask.Grant(lease)),
        run(new LeaseCommand.Create(lease)).then(LeaseSteps::requireDone).then(created -> announce(lease, created)));
  }

  /**
   * A leader that begins later learns of the lease with its first timestamp. So the regions need a visit only if a store that may lead
   * some has not answered. Otherwise one region is asked whether the cluster takes new leases.
   */
  private LoopPromise<Void, RespReply> announce(RetentionLease lease, ClusterLeases.Answered created) {
    RegionTask announce = new LeaseTask.Announce(created.answer().leases().record().toStored().notice());
    LoopPromise<Void, RespReply> visits = created.allStoresKnow()
        ? tour.one(DatabaseNumbers.place(), 0, announce).map(_ -> null)
        : tour.all(announce);
    // A lease that the client cannot use must not take disk space. If the drop fails too, the client has to repeat it.
    return (succeeded, failed) -> visits.start(succeeded,
        refusal -> drop(lease.name()).start(_ -> failed.accept(refusal), _ -> failed.accept(refusal)));
  }

  LoopPromise<Void, RespReply> renew(Bytes name, long ts) {
    return inRecordOr(tour.all(new RegionTask.Renew(name, ts)),
        run(new LeaseCommand.Renew(name, ts)).then(LeaseSteps::requireDone).map(_ -> null));
  }

  /** Gives false if there was no such lease. */
  LoopPromise<Boolean, RespReply> drop(Bytes name) {
    return inRecordOr(tour.changesAny(new RegionTask.Drop(name)),
        tour.now().then(ts -> run(new LeaseCommand.Drop(name, ts)))
            .map(dropped -> dropped.answer().verdict() == LeaseAnswer.Verdict.DONE));
  }

  LoopPromise<RespReply, RespReply> list() {
    return inRecordOr(LeaseListing.answer(tour), run(LeaseCommand.Read.LATEST).map(read -> {
      long nowMillis = read.answer().nowMillis();
      return RegionTask.ListLeases.replyOf(read.answer().leases().record().leases().at(nowMillis), nowMillis);
    }));
  }

  /** Sealed leases show that the cluster's version has risen, although this node may not know that yet. */
  private <T> LoopPromise<T, RespReply> inRecordOr(LoopPromise<T, RespReply> inRegions,
      LoopPromise<T, RespReply> inRecord) {
    if (record.isEmpty()) return inRegions;
    if (record.get().isSupported()) return inRecord;
    return (succeeded, failed) -> inRegions.start(succeeded, refusal -> {
      if (refusal.equals(RespReply.error(RegionTask.SEALED.text()))) inRecord.start(succeeded, failed);
      else failed.accept(refusal);
    });
  }

  private LoopPromise<ClusterLeases.Answered, RespReply> run(LeaseCommand command) {
    return send(command).then(first -> lacksRecord(first) ? adopt().then(_ -> send(command)) : LoopPromise.of(first))
        .then(last -> lacksRecord(last) ? requireDone(last) : LoopPromise.of(last));
  }

  private static boolean lacksRecord(ClusterLeases.Answered answered) {
    return answered.answer().verdict() == LeaseAnswer.Verdict.NO_RECORD;
  }

  private LoopPromise<ClusterLeases.Answered, RespReply> adopt() {
    return tour.one(FIRST_KEY, 0, new LeaseTask.Seal())
        .then(sealed -> send(new LeaseCommand.Adopt(LeaseTask.Seal.leasesOf(sealed.reply()))));
  }

  private LoopPromise<ClusterLeases.Answered, RespReply> send(LeaseCommand command) {
    boolean mayBeRepeated = !(command instanceof LeaseCommand.Create || command instanceof LeaseCommand.Drop);
    ErrorKind unanswered = mayBeRepeated ? ErrorKind.TRY_AGAIN : ErrorKind.UNKNOWN;
    return (succeeded, failed) -> record.orElseThrow().run(command, outcome -> tour.session().loop().execute(() -> {
      switch (outcome) {
        case ClusterLeases.Answered answered -> succeeded.accept(answered);
        case ClusterLeases.Unanswered(String reason) -> failed.accept(RespReply.error(unanswered.text(reason)));
      }
    }));
  }

  private static LoopPromise<ClusterLeases.Answered, RespReply> requireDone(ClusterLeases.Answered answered) {
    return switch (answered.answer().verdict()) {
      case DONE -> LoopPromise.of(answered);
      case NO_SUCH_LEASE -> refusal(RegionTask.NO_LEASE.text());
      case NAME_TAKEN -> refusal(RegionTask.NAME_TAKEN.text());
      case TOO_MANY -> refusal(RegionTask.TOO_MANY_LEASES.text());
      case NO_RECORD -> refusal(ErrorKind.TRY_AGAIN.text("the placement group has no record of the leases yet"));
    };
  }

  private static <T> LoopPromise<T, RespReply> refusal(String text) {
    return LoopPromise.failure(RespReply.error(text));
  }
}
