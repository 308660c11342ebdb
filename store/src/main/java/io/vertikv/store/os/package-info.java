/** What the C library does by the locale that Java has set from the environment. A node may be embedded, so the process' locale is not the node's to change. */
package io.vertikv.store.os;
