package io.vertikv.proof.differential;

import java.net.InetSocketAddress;
import java.util.List;

/**
 * One that takes part.
 *
 * @param doors addresses that lead to the same data
 * @param redis it has only the commands of Redis
 */
public record Server(String name, List<InetSocketAddress> doors, boolean redis) {
  public Server {
    doors = List.copyOf(doors);
  }
}
