package io.vertikv.server.config;

/** How sockets are served: AUTO takes epoll where it loads. */
public enum TransportChoice {
  AUTO, EPOLL, NIO
}
