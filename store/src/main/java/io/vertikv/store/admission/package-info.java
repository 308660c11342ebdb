/** How much work a loop lets in, and which connection goes next when more is asked. */
package io.vertikv.store.admission;
