/** Small files that must survive a crash. */
package io.vertikv.store.file;
