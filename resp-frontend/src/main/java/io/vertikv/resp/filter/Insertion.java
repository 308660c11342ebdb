package io.vertikv.resp.filter;

/** The outcome of adding an item. Only {@link #ADDED} changes the filter. */
enum Insertion {
  ADDED, PRESENT, FULL
}
