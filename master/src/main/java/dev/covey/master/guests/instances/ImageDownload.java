package dev.covey.master.guests.instances;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import java.io.EOFException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Set;
import javax.net.ssl.SSLException;

/**
 * The body of an image that a web server is sending. Throws a {@link ProblemException} that names only the server when
 * the transfer fails. For one thread; blocks.
 */
final class ImageDownload implements AutoCloseable {

    private static final int MAX_REDIRECTS = 5;
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);
    private static final Duration MAX_SILENCE = Duration.ofSeconds(30);

    private final String host;
    private final HttpURLConnection connection;
    private long received;

    /** Unlike HttpClient, HttpURLConnection has a timeout for each read of the body. */
    private ImageDownload(ImageUrl url) throws IOException {
        host = url.uri().getHost();
        connection = (HttpURLConnection) url.uri().toURL().openConnection();
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout((int) MAX_SILENCE.toMillis());
        connection.setReadTimeout((int) MAX_SILENCE.toMillis());
        connection.setRequestProperty("Accept", "*/*");
        // Otherwise the JDK would go on reading after a cancellation, to reuse the connection.
        connection.setRequestProperty("Connection", "close");
    }

    /** Follows redirects, also from https to http: the checksum vouches for the content. */
    static ImageDownload open(ImageUrl first) throws IOException {
        ImageUrl url = first;
        for (int redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
            ImageDownload download = new ImageDownload(url);
            int status = download.status();
            if (status == HttpURLConnection.HTTP_OK) {
                return download;
            }
            String location = download.connection.getHeaderField("Location");
            download.close();
            if (!REDIRECTS.contains(status) || location == null) {
                throw download.failed("it answered with status " + status);
            }
            url = url.resolve(location).orElseThrow(() -> download.failed("it redirects to no http or https URL"));
        }
        throw failed(first.uri().getHost(), "it redirects more than " + MAX_REDIRECTS + " times");
    }

    private int status() {
        try {
            return connection.getResponseCode();
        } catch (IOException e) {
            close();
            throw failed(reason(e));
        }
    }

    /** Returns the size that the server has announced; negative if it has not. */
    long announcedBytes() {
        return connection.getContentLengthLong();
    }

    long receivedBytes() {
        return received;
    }

    /** Reads the next piece and returns its length; negative at the end. */
    int read(byte[] buffer) {
        try {
            int count = connection.getInputStream().read(buffer);
            if (count < 0 && received < announcedBytes()) {
                throw new EOFException();
            }
            received += Math.max(count, 0);
            return count;
        } catch (IOException e) {
            throw failed("the transfer broke off after %d bytes".formatted(received));
        }
    }

    /** The messages of other exceptions may contain the whole URL. */
    private static String reason(IOException failure) {
        return switch (failure) {
            case UnknownHostException _ -> "the active master cannot resolve that name";
            case SocketTimeoutException _ -> "it did not answer in time";
            case SSLException _, SocketException _ -> "the connection failed (%s)".formatted(failure.getMessage());
            default -> "its answer is not valid HTTP";
        };
    }

    ProblemException failed(String why) {
        return failed(host, why);
    }

    private static ProblemException failed(String host, String why) {
        return new ProblemException(
                new Problem.Failed("image_download", "Cannot download the image from %s: %s.".formatted(host, why)));
    }

    @Override
    public void close() {
        connection.disconnect();
    }
}
