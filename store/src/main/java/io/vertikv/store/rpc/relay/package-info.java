/**
 * Requests through a third store while a direct link is down. The <em>origin</em> finds a relay ({@code RelayRoutes}) and
 * sends there ({@code RelayedTransport}). The <em>relay</em> forwards the request over a direct link ({@code RelayServer}), and
 * the <em>target</em> handles it as one of the origin ({@code RelayTarget}). Raft messages are never relayed.
 */
package io.vertikv.store.rpc.relay;
