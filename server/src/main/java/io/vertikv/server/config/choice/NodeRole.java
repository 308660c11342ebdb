package io.vertikv.server.config.choice;

/** What a node does in its cluster; ALL is every other one. */
public enum NodeRole {
  ALL, PLACEMENT, STORE, FRONTEND
}
