package io.vertikv.resp.session;

import io.vertikv.resp.acl.Access;
import io.vertikv.resp.acl.ScramExchange;
import io.vertikv.resp.acl.ScramKeys;
import io.vertikv.resp.acl.SqlTickets;
import io.vertikv.resp.acl.User;
import io.vertikv.resp.signal.CancelKey;
import io.vertikv.resp.signal.SqlProcesses;
import io.vertikv.store.bytes.Bytes;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The client of a SQL server that a session stands for, in CLIENT LIST and towards changes of its user. On the session's loop. */
public final class SqlClient implements SqlProcesses.Target {
  private final Session session;
  private boolean hasAskedForId;
  private final Access access;
  private final String name;
  private final String peerAddress;
  private final String localAddress;
  private final Consumer<String> roleListener = this::send;
  private ScramExchange exchange;
  private boolean proven;
  /** Null unless it is open. */
  private String token;
  private volatile String rights;
  /** Null unless the session has a process id. */
  private Runnable unlist;

  /** @param name of the user that it claims to be */
  public SqlClient(Session session, String name, String peerAddress, String localAddress) {
    this.session = session;
    this.access = session.frontEnd().access();
    this.name = name;
    this.peerAddress = peerAddress;
    this.localAddress = localAddress;
  }

  public static String rights(Access access, User user) {
    if (!user.usesSql()) return "none";
    if (user.isConfinedToSql()) return "confined";
    return access.mayChangeUsers(user) ? "administrator" : "ordinary";
  }

  public String rights() { return rights; }

  String peerAddress() { return peerAddress; }

  String localAddress() { return localAddress; }

  /** True only once, so that no connection uses up the cluster's process ids. */
  public boolean asksForFirstId() {
    boolean isFirst = !hasAskedForId;
    hasAskedForId = true;
    return isFirst;
  }

  public boolean isOpen() { return token != null; }

  public String challenge(String first, byte[] randomBytes) {
    exchange = new ScramExchange(name, first, randomBytes);
    return exchange.challenge();
  }

  /** A challenge is answered once. @throws CommandError WRONGPASS */
  public ScramKeys.Proven answer(String last) {
    ScramExchange asked = exchange;
    exchange = null;
    authenticate(user -> asked != null && asked.verify(user, last) != null);
    return asked.verify(session.login().user(), last);
  }

  /** @throws CommandError WRONGPASS */
  public void authenticate(Predicate<User> proof) {
    session.login().authenticate(name, proof);
    session.login().standFor(this);
    proven = true;
  }

  /** False if it has not logged in, or the token cannot be used. */
  public boolean open(String wanted) {
    User user = session.login().user();
    if (!proven || isOpen() || !user.usesSql()
        || !access.sqlTickets().add(wanted,
            new SqlTickets.Holder(name, user.since(), session.isOfSqlLayer(),
                session.isOfSqlLayer() && user.isConfinedToSql())))
      return false;
    token = wanted;
    rights = rights(access, user);
    session.client().libraryName("sql");
    return true;
  }

  /** Returns "primary" or "standby". From here on the SQL server is told of each change, unasked. */
  public String watchRole() {
    return session.frontLoop().roleWatch().add(roleListener);
  }

  /** Lets requests for the key's process id find the session. @param listed runs later, on the session's loop */
  public void listIn(SqlProcesses processes, CancelKey key, Runnable listed) {
    unlist();
    if (isOpen()) unlist = processes.add(key, this, () -> session.loop().execute(listed));
    else session.loop().execute(listed);
  }

  private void unlist() {
    if (unlist != null) unlist.run();
    unlist = null;
  }

  @Override
  public String user() { return name; }

  @Override
  public boolean isAdministrator() { return rights.equals("administrator"); }

  @Override
  public void cancel() { sendFromAnyThread("cancel"); }

  /** The session stays listed until the SQL server has released its locks and closed the connection. */
  @Override
  public void terminate() { sendFromAnyThread("ended"); }

  private void sendFromAnyThread(String news) {
    session.loop().execute(() -> {
      if (isOpen()) send(news);
    });
  }

  void follow(User user) { tell(rights(access, user)); }

  /** Tells the SQL server that the session is over. After any other loss of the connection, that server goes on at another node. */
  void dismiss() {
    tell("ended");
    close();
  }

  private void tell(String news) {
    if (!isOpen() || news.equals(rights)) return;
    rights = news;
    send(news);
  }

  private void send(String news) { session.sendUnasked(Bytes.utf8("+!" + news + "\r\n").array()); }

  void close() {
    if (isOpen()) access.sqlTickets().remove(token);
    session.frontLoop().roleWatch().remove(roleListener);
    unlist();
    token = null;
  }
}
