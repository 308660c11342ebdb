package io.vertikv.proof.sim.copy;

import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.redis.replay.ReplayCommand;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.backup.RisingVersion;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyJob;
import io.vertikv.transfer.copy.ReplyParts;
import java.io.IOException;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * A client that writes one key into a new site, at a random point of a restore into that site. The site must refuse the write,
 * never with READONLY, or the restore must fail, or {@code --replace} must delete the key. Blocks.
 */
final class RestoreRival {
  private static final String KEY = "rival";
  /** The delay is below a random power of two, because the steps of a restore differ much in length. */
  private static final int DELAY_BITS_MAX = 9;

  private final CopyWorld world;
  private final SimProcess process;
  private final Site target;
  private final ClusterLink link;
  private final String prefix;
  private final CopyJob writing;
  private boolean mayHaveWritten;
  private boolean isAcknowledged;
  private boolean precedesEndOfRestore;
  private boolean wasTakenForStandby;

  RestoreRival(CopyWorld world, RandomGenerator random, SimProcess process, Site target) {
    this.world = world;
    this.process = process;
    this.target = target;
    link = new ClusterLink(process.to(target));
    prefix = random.nextBoolean() ? "" : "RAW.";
    long delayMillis = random.nextInt(1 << random.nextInt(DELAY_BITS_MAX + 1));
    WriteCommand set = WriteCommand.of(0, prefix + "SET", KEY, 1);
    // A transaction stays open during the delay.
    writing = random.nextBoolean()
        ? new CopyJob(process, "rival", () -> write(List.of(), delayMillis, set))
        : new CopyJob(process, "rival",
            () -> write(List.of(WriteCommand.of(0, "BEGIN", "OPTIMISTIC"), set), delayMillis,
                WriteCommand.of(0, "COMMIT")));
  }

  private String restoreState() throws IOException {
    return ReplyParts.text(link.call("STANDBY", "CHECKPOINT", ReplayCommand.RESTORE_STATE));
  }

  private void write(List<WriteCommand> first, long delayMillis, WriteCommand last) throws IOException {
    // The restore also waits until the site serves, and until its version has risen.
    restoreState();
    RisingVersion.await(link);
    try (ClusterLink own = new ClusterLink(process.to(target))) {
      for (WriteCommand command : first) if (!isAccepted(own, command)) return;
      world.pass(delayMillis);
      mayHaveWritten = true;
      isAcknowledged = isAccepted(own, last);
    } catch (IOException broken) {
      world.trace.remark("the write beside a restore has no reply: " + broken.getMessage());
    }
    precedesEndOfRestore = isAcknowledged && !restoreState().startsWith("finished");
  }

  private boolean isAccepted(ClusterLink own, WriteCommand command) throws IOException {
    RespReply reply = own.once(List.of(command)).getFirst();
    wasTakenForStandby |= reply.is(ErrorKind.READ_ONLY);
    if (reply.is(ErrorKind.INCOMPLETE_COPY)) world.note("a restore refuses a client's write", 0);
    return !(reply instanceof RespReply.Failure);
  }

  private boolean keyExists() throws IOException {
    return !(link.call(prefix + "GET", KEY) instanceof RespReply.Nil);
  }

  private void await() throws IOException {
    writing.await();
    SimViolation.check(!wasTakenForStandby, "a write beside a restore got READONLY");
  }

  /** After the restore has reported success. */
  void checkAfterSuccess(boolean replaces) throws IOException {
    await();
    SimViolation.check(!precedesEndOfRestore || (replaces && !keyExists()),
        "a restore has succeeded, though a client has written a key that the backup lacks");
  }

  /** @throws IOException the failure, unless this client's write explains it */
  void checkAfter(IOException failure) throws IOException {
    await();
    if (!mayHaveWritten || !failure.getMessage().contains("the cluster has keys")) throw failure;
    SimViolation.check(keyExists() || !isAcknowledged, "a restore that was refused has removed a client's key");
    world.note("a restore fails because a client has written", 0);
  }
}
