package io.vertikv.redis.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SecretsTest {
  @Test
  void theLoginAtAMasterIsHiddenInEachCommandThatCarriesIt() {
    assertEquals(3, firstSecret("config store masterauth sesame"));
    assertEquals(2, firstSecret("standby yield a:6379 default sesame"));
    assertEquals(2, firstSecret("standby setusers hashes"));
    assertEquals(2, firstSecret("job backup s3://b s3-secret-access-key sesame"));
  }

  private static int firstSecret(String command) {
    return Secrets.from(Args.of(0,
        Stream.of(command.split(" ", -1)).map(word -> word.getBytes(StandardCharsets.UTF_8)).toArray(byte[][]::new)));
  }
}
