package io.vertikv.tools.bench;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.vertikv.tools.bench.etcd.EtcdRpc;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpConnectOptions;
import io.vertx.core.internal.VertxInternal;
import java.util.concurrent.TimeUnit;

/** The client's own event loops, with epoll where there is one. */
final class Loops implements AutoCloseable {
  private static final int CONNECT_TIMEOUT_MILLIS = 10_000;
  private static final int CLOSE_SECONDS = 10;

  private final int threads;
  private final EventLoopGroup group;
  /** Null until a test needs HTTP/2. Its loops then serve in place of the group, which starts no thread while it is unused. */
  private VertxInternal vertx;
  private HttpClientAgent http;

  Loops(int threads) {
    this.threads = threads;
    group = new MultiThreadIoEventLoopGroup(threads,
        Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
  }

  ChannelFuture connect(Target target, ChannelHandler handler) {
    return new Bootstrap().group(group).channel(Epoll.isAvailable() ? EpollSocketChannel.class : NioSocketChannel.class)
        .option(ChannelOption.TCP_NODELAY, true).option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
        .handler(handler).connect(target.host(), target.port());
  }

  /** Completes on the connection's context, when the server has sent its settings. */
  Future<HttpClientConnection> connectHttp2(Target target) {
    if (vertx == null) {
      vertx = (VertxInternal) Vertx
          .vertx(new VertxOptions().setEventLoopPoolSize(threads).setPreferNativeTransport(true));
      http = vertx.createHttpClient(EtcdRpc.options().setConnectTimeout(CONNECT_TIMEOUT_MILLIS));
    }
    // A connection stays on the context that opens it, and new contexts take the loops in turn.
    return vertx.createEventLoopContext().succeededFuture()
        .compose(_ -> http.connect(new HttpConnectOptions().setHost(target.host()).setPort(target.port())));
  }

  @Override
  public void close() {
    if (vertx != null) vertx.close().await();
    group.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}
