package io.vertikv.resp.session;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec.Flag;
import io.vertikv.redis.command.Secrets;
import io.vertikv.resp.pubsub.Message;
import io.vertikv.resp.table.BoundCommand;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * MONITOR: clients that see each command that this node has run. What the clients of a loop have done in one turn goes together to
 * all loops where somebody watches. Should those not keep up, commands are left out, and the next line says how many. Only for its loop.
 */
public final class Monitors {
  private static final long UNDER_WAY_BYTES_MAX = 64 << 20;
  /** Of one byte of an argument. */
  private static final long QUOTED_BYTES_MAX = 4;
  private static final byte[] EXEC = "EXEC".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] HEX = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);

  private final FrontLoop home;
  private final Set<Session> here = new LinkedHashSet<>();
  /** What was done in this turn; null: nothing yet. */
  private ByteBuf lines;
  private int underWayBytes;
  private long leftOut;

  public Monitors(FrontLoop home) { this.home = home; }

  public void add(Session session) {
    if (!here.add(session)) return;
    session.state().monitors(true);
    home.frontEnd().clients().monitors(1);
  }

  /** RESET, or the end. */
  public void remove(Session session) {
    if (!here.remove(session)) return;
    session.state().monitors(false);
    home.frontEnd().clients().monitors(-1);
  }

  /** A block has run, and its commands were shown. */
  public void ranBlock(Session session, BoundCommand exec) {
    ran(session, exec, Args.of(session.db(), EXEC));
  }

  /** A command has run, and somebody watches. */
  public void ran(Session session, BoundCommand route, Args args) {
    if (route.is(Flag.ADMIN)) return;
    // Redis shows a command when it has run: SELECT with the database that it has chosen.
    int db = route.name.equals("select") ? session.frontEnd().databases().selectedBy(args, args.db()) : args.db();
    show(db, session.unixSocket() == null ? session.peerAddress() : "unix:" + session.unixSocket(), args);
  }

  /** The script that was shown last has called a command. */
  public void calledByScript(Args args) {
    show(args.db(), "lua", args);
  }

  /** It has called so many more, which were too long to keep. */
  public void leaveOut(long commands) {
    leftOut += commands;
    if (commands > 0 && hasRoom(0)) beginLine();
  }

  private boolean hasRoom(long argumentBytes) {
    return underWayBytes + (lines == null ? 0 : lines.readableBytes()) + QUOTED_BYTES_MAX * argumentBytes <= bytesMax();
  }

  private void beginLine() {
    if (lines == null) {
      lines = Unpooled.buffer();
      home.loop().execute(this::leave);
    }
    if (leftOut > 0) text(time() + " " + leftOut + " commands are not shown: there were too many\r\n");
    leftOut = 0;
  }

  private void show(int db, String client, Args args) {
    if (!hasRoom(args.totalBytes())) {
      leftOut++;
      return;
    }
    beginLine();
    text(time() + " [" + db + " " + client + "]");
    int secretFrom = Secrets.from(args);
    for (int i = 0; i < args.count(); i++) {
      lines.writeByte(' ');
      if (i >= secretFrom) text("\"(redacted)\"");
      else quote(args, i);
    }
    text("\r\n");
  }

  /** Lines are messages, and are copied once on their way. */
  private long bytesMax() {
    return Math.min(UNDER_WAY_BYTES_MAX, home.frontEnd().config().limits().subscribers().totalBytes() / 2);
  }

  private String time() {
    long millis = home.loop().wallMillis();
    return String.format(Locale.ROOT, "+%d.%03d000", millis / 1000, millis % 1000);
  }

  private void text(String text) { lines.writeCharSequence(text, StandardCharsets.UTF_8); }

  /** As C writes texts, whatever the bytes are. */
  private void quote(Args args, int argument) {
    lines.writeByte('"');
    for (int i = args.offset(argument), end = i + args.length(argument); i < end; i++) {
      byte each = args.buffer()[i];
      int letter = "\\\"\n\r\t\u0007\b".indexOf((char) (each & 0xff));
      if (letter >= 0) lines.writeByte('\\').writeByte("\\\"nrtab".charAt(letter));
      else if (each >= ' ' && each < 127) lines.writeByte(each);
      else lines.writeByte('\\').writeByte('x').writeByte(HEX[each >> 4 & 15]).writeByte(HEX[each & 15]);
    }
    lines.writeByte('"');
  }

  private void leave() {
    byte[] all = ByteBufUtil.getBytes(lines);
    lines = null;
    for (FrontLoop loop : List.copyOf(home.frontEnd().clients().loops())) {
      if (loop == home) {
        hear(all);
        continue;
      }
      underWayBytes += all.length;
      loop.loop().execute(() -> {
        loop.monitors().hear(all);
        home.loop().execute(() -> underWayBytes -= all.length);
      });
    }
  }

  private void hear(byte[] all) {
    if (here.isEmpty()) return;
    Message message = Message.plain(Unpooled.wrappedBuffer(all));
    for (Session each : List.copyOf(here)) if (!each.delivery().wish().isOff()) each.delivery().hear(message);
  }
}
