package io.vertikv.server.node;

import io.vertikv.server.config.NodeConfig;
import io.vertikv.server.config.TransportChoice;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.transport.Transport;
import java.util.concurrent.TimeUnit;

/** Makes the Vert.x instance of the process: its loops, their transport and the watch over blocked ones. */
final class EventLoops {
  /** When a name is asked for and the file was read longer ago. */
  private static final int HOSTS_NANOS = 1_000_000_000;
  /** Whatever name servers say: an address that is wrong for an hour is an hour without that node. */
  private static final int NAMES_SECONDS = 30;

  private EventLoops() {}

  static Vertx open(NodeConfig config) {
    long blockedMillis = config.watch().blockedLoopMillis();
    VertxOptions options = new VertxOptions().setEventLoopPoolSize(config.server().eventLoops())
        .setBlockedThreadCheckInterval(blockedMillis).setBlockedThreadCheckIntervalUnit(TimeUnit.MILLISECONDS)
        .setMaxEventLoopExecuteTime(blockedMillis).setMaxEventLoopExecuteTimeUnit(TimeUnit.MILLISECONDS)
        .setWarningExceptionTime(blockedMillis).setWarningExceptionTimeUnit(TimeUnit.MILLISECONDS).setDisableTCCL(true)
        .setAddressResolverOptions(addresses())
        .setFileSystemOptions(new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false));
    return Vertx.builder().with(options).withTransport(transport(config.server().transport())).build();
  }

  /** Nodes move: what /etc/hosts and name servers say is asked for again, where Vert.x reads the file once in a process's life. */
  static AddressResolverOptions addresses() {
    return new AddressResolverOptions().setHostsRefreshPeriod(HOSTS_NANOS).setCacheMaxTimeToLive(NAMES_SECONDS);
  }

  static Transport transport(TransportChoice choice) {
    Transport epoll = Transport.EPOLL; // null when its classes are not there
    return switch (choice) {
      case NIO -> Transport.NIO;
      case AUTO -> epoll != null && epoll.available() ? epoll : Transport.NIO;
      case EPOLL -> {
        if (epoll == null || !epoll.available())
          throw new StartRefused("server.transport = epoll cannot be used here ("
              + (epoll == null ? "not part of this build" : epoll.unavailabilityCause()) + "): choose auto or nio");
        yield epoll;
      }
    };
  }
}
