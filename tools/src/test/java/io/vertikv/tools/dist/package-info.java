/** Tests of what the build puts into the distribution. */
package io.vertikv.tools.dist;
