/** What the front end knows of the cluster's jobs: the port of their command, and the claim that fences their writes. */
package io.vertikv.resp.job;
