package dev.covey.cli.command.elastic;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.TextFile;
import dev.covey.cli.command.ApiField;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of a new domain. */
final class DomainOptions {

    /** The options that can be changed later. */
    static final class Changeable {

        @ApiField("certificate")
        @Option(names = "--cert", paramLabel = "FILE", description = "Certificate chain in PEM format.")
        @Nullable
        Path certificate;

        @Option(names = "--key", paramLabel = "FILE", description = "File with the certificate's private key.")
        @Nullable
        Path key;

        @Option(names = "--allow-http", negatable = true, description = "Serve plain HTTP instead of redirecting it.")
        @Nullable
        Boolean allowHttp;

        @Option(
                names = "--redirect-to",
                paramLabel = "HOST",
                description = "Redirect all requests to this host; '' serves them again.")
        @Nullable
        String redirectTo;

        Api.UpdateDomainRequest body() {
            return new Api.UpdateDomainRequest()
                    .certificate(certificate == null ? null : TextFile.read(certificate))
                    .key(key == null ? null : TextFile.read(key))
                    .allowHttp(allowHttp)
                    .redirectTo(redirectTo);
        }
    }

    @Mixin
    Changeable changeable = new Changeable();

    @Option(names = "--passthrough", description = "Pass TLS on by name; the application has the certificate.")
    @Nullable
    Boolean passthrough;

    @Option(names = "--agree", description = "Accept the ACME server's terms of service. Implied without --cert.")
    @Nullable
    Boolean agree;

    @Option(names = "--email", paramLabel = "ADDRESS", description = "Contact email address for the ACME account.")
    @Nullable
    String email;

    @Option(
            names = "--directory",
            paramLabel = "URL",
            description = "ACME directory URL. Defaults to that of 'covey cert acme', or to Let's Encrypt.")
    @Nullable
    String directory;

    Api.AddDomainRequest body(String name) {
        return Api.AddDomainRequest.of(changeable.body())
                .name(name)
                .passthrough(passthrough)
                .agree(agree)
                .email(email)
                .directory(directory);
    }
}
