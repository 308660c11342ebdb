package io.vertikv.resp.session.handler;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.session.FrontLoop;
import io.vertikv.resp.session.Invalidations;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.resp.session.SessionTracking;
import io.vertikv.resp.session.SessionTracking.Choice;
import io.vertikv.resp.session.output.ReplyPromise;
import io.vertikv.store.bytes.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** CLIENT TRACKING, CACHING, GETREDIR and TRACKINGINFO. */
public final class TrackingHandlers {
  /** Each is compared with all others, and looked for with each key that is changed. */
  private static final int PREFIXES_MAX = 1000;
  private static final CommandError TOO_MANY_PREFIXES = new CommandError(
      "ERR a client can not have more than " + PREFIXES_MAX + " prefixes");
  private static final CommandError ONE_REDIRECT = new CommandError(
      "ERR A client can only redirect to a single other client.");
  private static final CommandError NO_SUCH_CLIENT = new CommandError(
      "ERR The client ID you want redirect to does not exist");
  private static final CommandError PREFIX_ALONE = new CommandError(
      "ERR PREFIX option requires BCAST mode to be enabled");
  private static final CommandError OTHER_BCAST = new CommandError("ERR You can't switch BCAST mode on/off before "
      + "disabling tracking for this client, and then re-enabling it with a different mode.");
  private static final CommandError OTHER_OPT = new CommandError("ERR You can't switch OPTIN/OPTOUT mode before "
      + "disabling tracking for this client, and then re-enabling it with a different mode.");
  private static final CommandError BCAST_OPT = new CommandError(
      "ERR OPTIN and OPTOUT are not compatible with BCAST");
  private static final CommandError BOTH_OPT = new CommandError(
      "ERR You can't specify both OPTIN mode and OPTOUT mode");
  private static final CommandError CACHING_ALONE = new CommandError("ERR CLIENT CACHING can be called only when the "
      + "client is in tracking mode with OPTIN or OPTOUT mode enabled");
  private static final CommandError NOT_OPTIN = new CommandError(
      "ERR CLIENT CACHING YES is only valid when tracking is enabled in OPTIN mode.");
  private static final CommandError NOT_OPTOUT = new CommandError(
      "ERR CLIENT CACHING NO is only valid when tracking is enabled in OPTOUT mode.");

  private TrackingHandlers() {}

  /** All subcommands of CLIENT: what CACHING says outlasts the others. */
  public static Map<String, SessionCommand> with(Map<String, SessionCommand> others) {
    Map<String, SessionCommand> all = new HashMap<>(others);
    all.put("CLIENT|GETREDIR", (session, args) -> redirect(session));
    all.put("CLIENT|TRACKING", TrackingHandlers::tracking);
    all.put("CLIENT|TRACKINGINFO", (session, args) -> info(session));
    all.replaceAll((name, command) -> SessionCommand.of((session, args) -> {
      RespReply reply = command.run(session, args);
      if (session.state().tracking() != null) session.state().tracking().keepCaching();
      return reply;
    }, command.inScript()));
    all.put("CLIENT|CACHING", TrackingHandlers::caching);
    return all;
  }

  private static RespReply redirect(Session session) {
    SessionTracking tracking = session.state().tracking();
    return RespReply.integer(tracking == null ? -1 : tracking.to().redirect());
  }

  private static RespReply caching(Session session, Args args) {
    SessionTracking tracking = session.state().tracking();
    if (tracking == null) throw CACHING_ALONE;
    boolean yes = args.is(2, "YES");
    if (!yes && !args.is(2, "NO")) throw CommandError.SYNTAX;
    if (yes && tracking.choice() != Choice.OPTIN) throw NOT_OPTIN;
    if (!yes && tracking.choice() != Choice.OPTOUT) throw NOT_OPTOUT;
    tracking.caching();
    return RespReply.OK;
  }

  /** @param redirect null: to nobody */
  private record Options(Long redirect, boolean bcast, boolean optIn, boolean optOut, boolean noLoop,
      List<Bytes> prefixes) {
    Choice choice() { return bcast ? Choice.BCAST : optIn ? Choice.OPTIN : optOut ? Choice.OPTOUT : Choice.ALL; }

    /** BCAST without a prefix hears of all keys. */
    List<Bytes> heardPrefixes() {
      return bcast && prefixes.isEmpty() ? List.of(Bytes.EMPTY) : prefixes;
    }
  }

  /** Whether there is the client to redirect to is found out behind this. */
  private static Options options(Args args) {
    Long redirect = null;
    boolean bcast = false;
    boolean optIn = false;
    boolean optOut = false;
    boolean noLoop = false;
    List<Bytes> prefixes = new ArrayList<>();
    for (int i = 3; i < args.count(); i++) {
      boolean more = i + 1 < args.count();
      if (args.is(i, "REDIRECT") && more) {
        if (redirect != null) throw ONE_REDIRECT;
        redirect = args.integer(++i);
      } else if (args.is(i, "PREFIX") && more) {
        prefixes.add(Bytes.of(args.bytes(++i)));
      } else if (args.is(i, "BCAST")) {
        bcast = true;
      } else if (args.is(i, "OPTIN")) {
        optIn = true;
      } else if (args.is(i, "OPTOUT")) {
        optOut = true;
      } else if (args.is(i, "NOLOOP")) {
        noLoop = true;
      } else {
        throw CommandError.SYNTAX;
      }
    }
    return new Options(redirect, bcast, optIn, optOut, noLoop, prefixes);
  }

  private static RespReply tracking(Session session, Args args) {
    Options options = options(args);
    if (options.redirect == null) return switched(session, args, options, null);
    ReplyPromise answer = session.later();
    session.frontEnd().clients().find(session.loop(), options.redirect, there -> {
      RespReply reply;
      try {
        if (there == null) throw NO_SUCH_CLIENT;
        reply = switched(session, args, options, there);
      } catch (CommandError error) {
        reply = RespReply.error(error.text());
      }
      if (reply == SessionCommand.LATER) session.takeAnswer().then(answer::reply);
      else answer.reply(reply);
    });
    return SessionCommand.LATER;
  }

  /** @param there where the client is to whom he redirects; null: to nobody */
  private static RespReply switched(Session session, Args args, Options options, FrontLoop there) {
    if (args.is(2, "OFF")) {
      session.stopTracking();
      return RespReply.OK;
    }
    if (!args.is(2, "ON")) throw CommandError.SYNTAX;
    if (!session.hearsMessages()) throw Errors.noMessages(args);
    SessionTracking present = session.state().tracking();
    check(options, present);
    if (!session.intake().mayKeep(SessionTracking.bytesOf(options.prefixes))) throw Errors.OVERLOADED;
    if (!session.frontEnd().tracking().isKnown()) throw Errors.UNKNOWN_TO_SOME;
    Invalidations to = new Invalidations(session, there == null ? 0 : options.redirect, there);
    if (present != null && !options.bcast) {
      turnOn(present, options, to);
      return RespReply.OK;
    }
    ReplyPromise answer = session.later();
    if (present != null) {
      session.frontLoop().tracking().announce(options.heardPrefixes(), () -> {
        // The connection may have ended meanwhile.
        if (session.state().tracking() == present) turnOn(present, options, to);
        answer.reply(RespReply.OK);
      });
      return SessionCommand.LATER;
    }
    session.frontLoop().tracking().join(options.heardPrefixes(), () -> {
      SessionTracking tracking = new SessionTracking(session);
      turnOn(tracking, options, to);
      // The connection may have ended meanwhile.
      if (session.isClosing()) tracking.end();
      else session.state().tracking(tracking);
      answer.reply(RespReply.OK);
    });
    return SessionCommand.LATER;
  }

  private static void turnOn(SessionTracking tracking, Options options, Invalidations to) {
    tracking.turnOn(options.choice(), options.noLoop, to, options.heardPrefixes());
  }

  private static void check(Options options, SessionTracking present) {
    if (!options.bcast && !options.prefixes.isEmpty()) throw PREFIX_ALONE;
    if (present != null && present.hearsPrefixes() != options.bcast) throw OTHER_BCAST;
    if (options.bcast && (options.optIn || options.optOut)) throw BCAST_OPT;
    if (options.optIn && options.optOut) throw BOTH_OPT;
    if (present != null && (options.optIn && present.choice() == Choice.OPTOUT
        || options.optOut && present.choice() == Choice.OPTIN))
      throw OTHER_OPT;
    requireApart(options.prefixes, present == null ? List.of() : present.prefixes());
  }

  private static void requireApart(List<Bytes> prefixes, Collection<Bytes> present) {
    if (prefixes.size() + present.size() > PREFIXES_MAX) throw TOO_MANY_PREFIXES;
    for (int i = 0; i < prefixes.size(); i++) {
      for (Bytes each : present) requireApart(prefixes.get(i), each, "an existing prefix");
      for (Bytes each : prefixes.subList(i + 1, prefixes.size()))
        requireApart(prefixes.get(i), each, "another provided prefix");
    }
  }

  private static void requireApart(Bytes one, Bytes other, String which) {
    if (!one.startsWith(other) && !other.startsWith(one)) return;
    throw new CommandError("ERR Prefix '" + text(one) + "' overlaps with " + which + " '" + text(other)
        + "'. Prefixes for a single client must not overlap.");
  }

  private static String text(Bytes bytes) { return new String(bytes.array(), StandardCharsets.UTF_8); }

  private static RespReply info(Session session) {
    SessionTracking tracking = session.state().tracking();
    List<RespReply> flags = new ArrayList<>();
    flags.add(RespReply.bulk(tracking == null ? "off" : "on"));
    if (tracking != null) {
      Choice choice = tracking.choice();
      if (choice != Choice.ALL) flags.add(RespReply.bulk(choice.name().toLowerCase(Locale.ROOT)));
      if (choice == Choice.OPTIN && tracking.isCachingGiven()) flags.add(RespReply.bulk("caching-yes"));
      if (choice == Choice.OPTOUT && tracking.isCachingGiven()) flags.add(RespReply.bulk("caching-no"));
      if (tracking.knowsOwn()) flags.add(RespReply.bulk("noloop"));
      if (tracking.to().isBroken()) flags.add(RespReply.bulk("broken_redirect"));
    }
    Collection<Bytes> prefixes = tracking == null ? List.of() : tracking.prefixes();
    return RespReply.map(List.of(
        RespReply.bulk("flags"), RespReply.set(flags),
        RespReply.bulk("redirect"), redirect(session),
        RespReply.bulk("prefixes"),
        RespReply.array(prefixes.stream().map(each -> RespReply.bulk(each.array())).toList())));
  }
}
