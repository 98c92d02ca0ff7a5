package dev.covey.master.cluster.backups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.Sha256Digests;
import java.net.URI;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The examples of "Signature Calculations for the Authorization Header" in Amazon S3's reference. */
class AwsRequestSignerTest {

    private static final S3Credentials EXAMPLE = new S3Credentials(
            URI.create("https://examplebucket.s3.amazonaws.com"),
            "us-east-1",
            "AKIAIOSFODNN7EXAMPLE",
            "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY");

    @ParameterizedTest
    @CsvSource({
        "lifecycle=, fea454ca298b7da1c68078a5d1bdbfbbe0d65c699e0f91ac7a200a0136783543",
        "max-keys=2&prefix=J, 34b48302e7b5fa45bde8084f4b7868a86f0a534bc59db6670ed5711ef69dc6f7"
    })
    void signaturesMatchTheAwsExamples(String query, String signature) {
        URI uri = URI.create(EXAMPLE.endpoint() + "/?" + query);
        var headers = new AwsRequestSigner(EXAMPLE, Instant.parse("2013-05-24T00:00:00Z"))
                .headers("GET", uri, Sha256Digests.hex(""));
        assertThat(headers.get("Authorization")).endsWith("Signature=" + signature);
        assertThat(EXAMPLE.toString()).doesNotContain("wJalr");
    }
}
