package io.vertikv.server.admin;

import io.vertikv.resp.acl.Access;
import io.vertikv.resp.acl.User;
import io.vertikv.server.config.Variables;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;

/** Passes a request on to the routes behind it only if its user has the right. Reading needs CONFIG GET, and a POST needs CONFIG SET. */
final class AdminGuard implements Handler<RoutingContext> {
  private static final String USER = "vertikv.user";
  private static final String LOGIN = ". For vertikv ctl, put the password into " + Variables.CTL_PASSWORD
      + " and name a user other than default with --user; for curl, use -u default";
  private static final String PROTECTED = "protected mode: while the default user has no password, only this machine is served. "
      + "Set server.requirepass, or acl.protected-mode = false in a trusted network";

  private final AdminBackend backend;

  AdminGuard(AdminBackend backend) { this.backend = backend; }

  @Override
  public void handle(RoutingContext context) {
    AdminPage refusal = admit(context);
    if (refusal == null) {
      context.next();
      return;
    }
    if (refusal.status() == 401)
      context.response().putHeader("www-authenticate", "Basic realm=\"VertiKV\", charset=\"UTF-8\"");
    refusal.send(context);
  }

  /** The user of a request that has passed. */
  static User user(RoutingContext context) { return context.get(USER); }

  /** Returns the refusal; null: the request may be answered. */
  private AdminPage admit(RoutingContext context) {
    HttpServerRequest request = context.request();
    boolean change = request.method() == HttpMethod.POST;
    // Browsers add this header to every POST, and a cached password too.
    if (change && request.getHeader("origin") != null)
      return AdminPage.text(403, "changes from web pages are not allowed");
    AdminCaller client = AdminCaller.of(request);
    Access.Admission admission = backend.guard().admit(client.name(), client.password(),
        change ? Access.Right.CHANGE : Access.Right.READ, client.address(), client.isLocal(),
        System.currentTimeMillis());
    context.put(USER, admission.user());
    return switch (admission.verdict()) {
      case ALLOWED -> null;
      case NOT_YET -> AdminPage.NOT_STARTED;
      case UNKNOWN_USER ->
        AdminPage.text(401, (client.name() == null ? "a password is needed" : "wrong user or password") + LOGIN);
      case PROTECTED -> AdminPage.text(403, PROTECTED);
      case NOT_ALLOWED -> AdminPage.text(403, "this needs a user who may run CONFIG " + (change ? "SET" : "GET"));
    };
  }
}
