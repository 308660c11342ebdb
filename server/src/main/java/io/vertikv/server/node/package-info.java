/**
 * The process around a node. {@code NodeShell} takes a configuration and a list of {@code Service}s, locks the data
 * folder, starts Vert.x, the admin HTTP server and the services in order, and stops them in reverse when it is told to.
 * {@code NodeServices} is the seam: whoever assembles the database implements it and finds all it needs in a
 * {@code NodeContext}. Nothing here decides anything about data.
 */
package io.vertikv.server.node;
