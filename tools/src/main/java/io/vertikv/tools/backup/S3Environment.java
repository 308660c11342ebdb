package io.vertikv.tools.backup;

import java.io.IOException;
import java.net.URI;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import software.amazon.awssdk.awscore.endpoint.AwsClientEndpointProvider;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileFileSystemSetting;
import software.amazon.awssdk.profiles.ProfileProperty;
import software.amazon.awssdk.regions.Region;

/**
 * The server and the region that this process's variables and profile name, as Amazon's own tools find them.
 *
 * @param endpoint empty: Amazon's
 */
record S3Environment(Optional<URI> endpoint, Optional<String> region) {
  /** For another server than Amazon's, if no region is named. */
  static final String REGION_ELSEWHERE = Region.US_EAST_1.id();

  /** Reads files, but asks no server. */
  static S3Environment read() throws IOException {
    try {
      ProfileFile profiles = ProfileFile.defaultProfileFile();
      String profile = ProfileFileSystemSetting.AWS_PROFILE.getStringValueOrThrow();
      Optional<URI> endpoint = AwsClientEndpointProvider.builder()
          .serviceEndpointOverrideEnvironmentVariable("AWS_ENDPOINT_URL_S3")
          .serviceEndpointOverrideSystemProperty("aws.endpointUrlS3").serviceProfileProperty("s3")
          .profileFile(() -> profiles).profileName(profile).resolveFromOverrides();
      Optional<String> region = Stream
          .of(SdkSystemSetting.AWS_REGION.getStringValue().orElse(null), System.getenv("AWS_DEFAULT_REGION"))
          .filter(Objects::nonNull).filter(name -> !name.isBlank()).findFirst()
          .or(() -> profiles.profile(profile).flatMap(found -> found.property(ProfileProperty.REGION)));
      return new S3Environment(endpoint, region);
    } catch (SdkException | IllegalArgumentException wrong) {
      throw new IOException("the AWS variables or profile: " + wrong.getMessage(), wrong);
    }
  }
}
