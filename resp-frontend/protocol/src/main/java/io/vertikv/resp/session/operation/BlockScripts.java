package io.vertikv.resp.session.operation;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.table.BoundCommands;
import io.vertikv.resp.table.MultiBlock.Queued;
import io.vertikv.store.bytes.Digest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Gives each EVALSHA of a block the effect of the SCRIPT LOAD and FLUSH before it. Those change the cache only after the block's scripts have run,
 * since a block that is aborted must change nothing. SCRIPT EXISTS runs that late too, and must not find the texts of the EVALs behind it.
 */
final class BlockScripts {
  private static final RespReply NOT_KNOWN = RespReply.error(Errors.NO_SCRIPT.text());
  /** As long as a hash, and that of no script. */
  private static final byte[] NO_HASH = "-".repeat(40).getBytes(StandardCharsets.US_ASCII);

  private final List<Queued> toRun;
  /** By the position of an EVALSHA, that of the SCRIPT LOAD whose text it runs. */
  private final Map<Integer, Integer> loads = new HashMap<>();
  /** The positions of the EVALs behind a flush. */
  private final BitSet flushedEvals = new BitSet();
  /** Of the EVALs' texts that the cache lacks: by hash, the position of the first command that has the text. */
  private final Map<String, Integer> newTexts = new HashMap<>();

  private BlockScripts(List<Queued> commands) { toRun = new ArrayList<>(commands); }

  /**
   * Null: the block neither loads, flushes nor asks for scripts.
   *
   * @param refusals     by position; null where the command runs
   * @param textBytesMax of all copies of loaded texts; further calls depend on the cache
   */
  static BlockScripts of(List<Queued> commands, RespReply[] refusals, BoundCommands routes, long textBytesMax) {
    for (Queued each : commands)
      if (isLoad(each) || isFlush(each) || isExists(each))
        return new BlockScripts(commands).resolve(refusals, routes, textBytesMax);
    return null;
  }

  private static boolean isLoad(Queued command) { return command.route().name.equals("script|load"); }

  private static boolean isExists(Queued command) { return command.route().name.equals("script|exists"); }

  private static boolean isFlush(Queued command) {
    Args args = command.args();
    return command.route().name.equals("script|flush")
        && (args.count() == 2 || args.count() == 3 && (args.is(2, "SYNC") || args.is(2, "ASYNC")));
  }

  private BlockScripts resolve(RespReply[] refusals, BoundCommands routes, long textBytesMax) {
    Map<String, Integer> loaded = new HashMap<>();
    Map<String, Integer> firstLoads = new HashMap<>();
    // The hashes of the EVALs since the last flush; null: there was no flush.
    Set<String> evaluated = null;
    long bytesLeft = textBytesMax;
    for (int at = 0; at < toRun.size(); at++) {
      if (refusals[at] != null) continue;
      Queued command = toRun.get(at);
      Args args = command.args();
      String name = command.route().name;
      if (isLoad(command)) {
        String hash = Digest.SHA_1.hex(args.bytes(2));
        loaded.put(hash, at);
        firstLoads.putIfAbsent(hash, at);
      } else if (isFlush(command)) {
        loaded.clear();
        evaluated = new HashSet<>();
      } else if (name.equals("eval") || name.equals("eval_ro")) {
        String hash = Digest.SHA_1.hex(args.bytes(1));
        if (!command.route().departure.hasText(hash)) newTexts.putIfAbsent(hash, firstLoads.getOrDefault(hash, at));
        if (evaluated == null) continue;
        evaluated.add(hash);
        flushedEvals.set(at);
      } else if (name.equals("evalsha") || name.equals("evalsha_ro")) {
        String hash = args.text(1).toLowerCase(Locale.ROOT);
        Integer load = loaded.get(hash);
        if (load == null) {
          if (evaluated != null && !evaluated.contains(hash))
            toRun.set(at, new Queued(command.route(), replaced(args, name, NO_HASH)));
        } else if ((bytesLeft -= toRun.get(load).args().length(2)) >= 0) {
          Args byText = replaced(args, name.equals("evalsha") ? "EVAL" : "EVAL_RO", toRun.get(load).args().bytes(2));
          toRun.set(at, new Queued(routes.find(byText), byText));
          loads.put(at, load);
        }
      }
    }
    return this;
  }

  private static Args replaced(Args args, String name, byte[] script) {
    byte[][] all = new byte[args.count()][];
    all[0] = name.getBytes(StandardCharsets.US_ASCII);
    all[1] = script;
    for (int i = 2; i < all.length; i++) all[i] = args.bytes(i);
    return Args.of(args.db(), all).by(args.caller());
  }

  /** What runs for the command at this position. */
  Queued toRun(int at) { return toRun.get(at); }

  /** Call it when the session commands before this position have run. A flush among them has dropped the text of an EVAL here. */
  void restoreText(int at, RespReply outcome) {
    // The text of one that has failed may not compile.
    if (flushedEvals.get(at) && !(outcome instanceof RespReply.Failure))
      toRun.get(at).route().departure.cacheText(toRun.get(at).args());
  }

  /** Corrects the outcomes that the order of the commands has changed. Call it when all commands have theirs. */
  void correct(RespReply[] outcomes) {
    hideUnloaded(outcomes);
    for (int at = 0; at < outcomes.length; at++)
      if (isExists(toRun.get(at)) && outcomes[at] instanceof RespReply.Array(List<RespReply> found))
        outcomes[at] = withoutLaterTexts(at, found);
  }

  private RespReply withoutLaterTexts(int at, List<RespReply> found) {
    List<RespReply> before = new ArrayList<>(found);
    for (int i = 0; i < before.size(); i++) {
      String hash = toRun.get(at).args().text(2 + i).toLowerCase(Locale.ROOT);
      if (newTexts.getOrDefault(hash, at) > at) before.set(i, RespReply.integer(0));
    }
    return RespReply.array(before);
  }

  /** A text that does not compile was not loaded, so its hash is unknown. */
  private void hideUnloaded(RespReply[] outcomes) {
    loads.forEach((call, load) -> {
      if (outcomes[load] instanceof RespReply.Failure && outcomes[load].equals(outcomes[call]))
        outcomes[call] = NOT_KNOWN;
    });
  }
}
