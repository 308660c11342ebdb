package io.vertikv.server.cluster;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryContext;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.impl.EventBusImpl;
import io.vertx.core.eventbus.impl.MessageImpl;
import io.vertx.core.internal.ContextInternal;
import java.lang.reflect.Method;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the messages of a clustered event bus that expect no reply, with a promise that may fail. The promise of Vert.x 5.2.5 may not:
 * {@code SendContext.tryFail} always returns false, so each failed write to a socket throws "Promise already completed" on the event loop.
 * A write fails whenever a node or a client has ended and the loop has not read the end of its connection yet.
 *
 * <p>Only a protected method takes another promise. An interceptor is not told a message's options, so no message on this bus can be local only.
 */
final class UnconfirmedSends {
  private static final Logger LOG = LoggerFactory.getLogger(UnconfirmedSends.class);

  /** Completed once for each receiver of a message. */
  private static final class WriteOutcome implements Promise<Void> {
    @Override
    public boolean tryComplete(Void written) { return true; }

    @Override
    public boolean tryFail(Throwable cause) {
      LOG.debug("a message of the event bus was not delivered", cause);
      return true;
    }

    @Override
    public Future<Void> future() {
      throw new UnsupportedOperationException("no sender waits for the write of a message");
    }
  }

  private final Vertx vertx;
  private final Method sendOrPublish;
  private final DeliveryOptions options = new DeliveryOptions();
  private final WriteOutcome outcome = new WriteOutcome();

  private UnconfirmedSends(Vertx vertx) {
    this.vertx = vertx;
    try {
      sendOrPublish = EventBusImpl.class.getDeclaredMethod("sendOrPub", ContextInternal.class, MessageImpl.class,
          DeliveryOptions.class, Promise.class);
    } catch (NoSuchMethodException missing) {
      throw new IllegalStateException("this version of Vert.x is not supported", missing);
    }
    sendOrPublish.setAccessible(true);
  }

  /** Before the first message is sent. */
  static void install(Vertx vertx) {
    vertx.eventBus().addOutboundInterceptor(new UnconfirmedSends(vertx)::send);
  }

  private void send(DeliveryContext<Object> delivery) {
    // Only the promise of Vert.x can fail a request that finds no consumer.
    if (delivery.message().replyAddress() != null) {
      delivery.next();
      return;
    }
    try {
      sendOrPublish.invoke(vertx.eventBus(), vertx.getOrCreateContext(), delivery.message(), options, outcome);
    } catch (ReflectiveOperationException failed) {
      throw new IllegalStateException("the event bus has failed to send a message", failed);
    }
  }
}
