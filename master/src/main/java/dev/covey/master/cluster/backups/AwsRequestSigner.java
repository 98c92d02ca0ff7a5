package dev.covey.master.cluster.backups;

import dev.covey.model.Sha256Digests;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Signs S3 requests with AWS Signature Version 4, covering the host, date and body hash. See "Authenticating Requests:
 * Using the Authorization Header" in the S3 API reference.
 *
 * @param at local time; services reject a skew of more than 15 minutes
 */
record AwsRequestSigner(S3Credentials access, Instant at) {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final String SIGNED = "host;x-amz-content-sha256;x-amz-date";
    private static final String METHOD = "AWS4-HMAC-SHA256";

    /**
     * The headers that sign a request.
     *
     * @param uri whose path and query are encoded already, the query's parameters in order
     * @param bodyHash SHA-256 of the body, hex
     */
    Map<String, String> headers(String method, URI uri, String bodyHash) {
        String time = TIME.format(at);
        String query = uri.getRawQuery() == null ? "" : uri.getRawQuery();
        String request = String.join(
                "\n",
                method,
                uri.getRawPath(),
                query,
                "host:" + host(uri),
                "x-amz-content-sha256:" + bodyHash,
                "x-amz-date:" + time,
                "",
                SIGNED,
                bodyHash);
        String day = time.substring(0, 8);
        String scope = day + "/" + access.region() + "/s3/aws4_request";
        String text = String.join("\n", METHOD, time, scope, Sha256Digests.hex(request));
        String signature = HexFormat.of().formatHex(sign(key(day), text));
        return Map.of(
                "x-amz-content-sha256",
                bodyHash,
                "x-amz-date",
                time,
                "Authorization",
                "%s Credential=%s/%s,SignedHeaders=%s,Signature=%s"
                        .formatted(METHOD, access.accessKey(), scope, SIGNED, signature));
    }

    /** Returns the Host header that is signed, without a default port. */
    static String host(URI uri) {
        int usual = uri.getScheme().equals("https") ? 443 : 80;
        boolean plain = uri.getPort() == -1 || uri.getPort() == usual;
        return plain ? uri.getHost() : uri.getHost() + ":" + uri.getPort();
    }

    private byte[] key(String day) {
        byte[] first = ("AWS4" + access.secretKey()).getBytes(StandardCharsets.UTF_8);
        return sign(sign(sign(sign(first, day), access.region()), "s3"), "aws4_request");
    }

    private static byte[] sign(byte[] key, String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has HmacSHA256", e);
        }
    }
}
