/** {@code vertikv support}: one archive with the state of all nodes, without secrets or data. */
package io.vertikv.tools.support;
