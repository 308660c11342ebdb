/** Tests of the backup commands that need no cluster. */
package io.vertikv.tools.backup;
