/** etcd's gRPC interface, as far as the load generator and the benchmarks of the module proof use it. */
package io.vertikv.tools.bench.etcd;
