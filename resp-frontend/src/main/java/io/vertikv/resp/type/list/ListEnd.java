package io.vertikv.resp.type.list;

/** The two ends of a list. */
public enum ListEnd {
  HEAD, TAIL
}
